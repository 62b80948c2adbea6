package io.flotilla.raft.actor;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.SlowWork;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.UnknownEntryException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Owns a replica's {@link StateMachine}. It applies committed entries, answers queries, and replies directly to the clients. A reply through the
 * peer would cost another hop. {@link MachineRunner} does this work, and this actor chooses the thread. Work that may block runs on another
 * one, and further work waits until it is done. That is each {@link Restore}, {@link SlowWork}, and the work of a machine with
 * records on disk, except for queries and small commands that need only memory.
 *
 * <p>If the state machine throws an exception at a command, the command has no effect, and its client gets an error. So no client can stop a
 * group. Only an {@link UnknownEntryException} or a failed read from the disk stops the replica.
 */
final class StateMachineActor {
  sealed interface Command {}

  /** Is done in the order of its arrival. */
  sealed interface Work extends Command {}

  /**
   * Replaces the state. This is the first command, and it is sent again after each installation of a leader's snapshot.
   *
   * @param lastIndex the last entry that the new state includes
   */
  record Restore(long lastIndex, StateSource source) implements Work {}

  /**
   * Applies the next entries of the log, and replies to the clients that wait for them.
   *
   * @param waiting sorted by index; each index is in {@code entries}
   */
  record Apply(List<LogEntry> entries, List<WaitingProposal> waiting) implements Work {}

  /** The first half of an {@link Apply}. */
  record ApplyOnly(Apply apply) implements Work {}

  /** The second half. The parked queries may need the disk, although the commands did not. */
  enum AnswerParked implements Work { INSTANCE }

  /** Answers queries from the state after all earlier {@link Apply} commands. */
  record Query(List<WaitingQuery> queries) implements Work {}

  /** Answered by {@link SnapshotTaken}. A machine with records on disk always spills. */
  record TakeSnapshot(boolean spills) implements Work {}

  /** Answered by {@link Progressed}. */
  enum ReportProgress implements Work { INSTANCE }

  /** One step follows each task while the cache has room. So it also grows under load, and a request waits for one step at most. */
  enum GrowCache implements Work { INSTANCE }

  record WaitEnded(WaitingQuery parked) implements Work {}

  private record TaskEnded(Optional<Throwable> failure) implements Command {}

  record WaitingProposal(long index, long requestId, ActorRef<Replies> replyTo) {}

  /** A query that is allowed to see the state now. {@code isIndexed}: it came as a {@link Request.IndexedRead}. */
  record WaitingQuery(Request.Read read, boolean isIndexed, ActorRef<Replies> replyTo) {
    Reply answer(long lastApplied, byte[] result) {
      return isIndexed ? new Reply.Applied(read.requestId(), lastApplied, result) : new Reply.Answered(read.requestId(), result);
    }
  }

  /** Messages to this replica's own {@link RaftPeer}. */
  sealed interface Report extends RaftPeer.Command {}

  /** One report may cover many commands. {@code answeredReads} counts the reads answered since the previous report. */
  record Progressed(long lastApplied, long stateSizeBytes, Spilling.Usage records, long cacheBytes, boolean isReplaySlow,
      long answeredReads, Optional<StateMachine.Alarm> alarm, CommandCheck check) implements Report {}

  record SnapshotTaken(long lastIncludedIndex, SnapshotContent content) implements Report {}

  /** The state machine has the state as of {@code lastIncludedIndex}. */
  record StateRestored(long lastIncludedIndex, CommandCheck check) implements Report {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ReplicaSpec replica;
  private final MachineRunner runner;
  private final WatchedPart watched;
  /** Needs no limit: the peer limits the commands in flight and the waiting reads. */
  private final Deque<Work> waiting = new ArrayDeque<>();
  /** While it is present, only its thread may use the runner. */
  private Optional<CompletableFuture<Void>> task = Optional.empty();
  private volatile boolean isStopped;

  private StateMachineActor(ActorContext<Command> context, TimerScheduler<Command> timers, ReplicaSpec replica,
      ActorRef<? super Report> peer, WatchedPart watched) {
    this.context = context;
    this.timers = timers;
    this.replica = replica;
    this.runner = new MachineRunner(replica, peer, executorOf(DispatcherSelector.fromConfig(RaftGroupSettings.CHECK_DISPATCHER)));
    this.watched = watched;
  }

  /** Creates the actor. Its first command must be {@link Restore}. */
  static Behavior<Command> create(ReplicaSpec replica, ActorRef<? super Report> peer, WatchedPart watched) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      StateMachineActor actor = new StateMachineActor(context, timers, replica, peer, watched);
      return Behaviors.receive((_, command) -> actor.onCommand(command), (_, signal) -> actor.onSignal(signal));
    }));
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Work work              -> waiting.add(work);
      case TaskEnded(var failure) -> onTaskEnded(failure);
    }
    while (task.isEmpty() && !waiting.isEmpty()) {
      doNext();
    }
    return Behaviors.same();
  }

  private void doNext() {
    if (waiting.getFirst() instanceof Restore) {
      startTask(List.of(waiting.removeFirst()), DispatcherSelector.blocking());
    } else if (runner.mayBlock() && !runner.needsNoDisk(waiting.getFirst())) {
      startTask(takeWaiting(), DispatcherSelector.fromConfig(RaftGroupSettings.DISK_DISPATCHER));
    } else if (runner.isSlow(waiting.getFirst())) {
      startTask(List.of(waiting.removeFirst()), DispatcherSelector.fromConfig(RaftGroupSettings.DISK_DISPATCHER));
    } else if (runner.mayBlock() && waiting.getFirst() instanceof Apply apply) {
      waiting.removeFirst();
      waiting.addFirst(AnswerParked.INSTANCE);
      doHere(new ApplyOnly(apply));
    } else {
      doHere(waiting.removeFirst());
    }
  }

  private void doHere(Work work) {
    try (WatchedPart.Operation operation = watched.begin()) {
      runner.run(work, operation);
      updateTimers();
      if (!(work instanceof ReportProgress || work instanceof WaitEnded || work instanceof AnswerParked)) {
        runner.run(ReportProgress.INSTANCE, operation);
      }
    }
  }

  /** One task takes all waiting work, because each change of threads costs more than most commands. */
  private List<Work> takeWaiting() {
    List<Work> batch = new ArrayList<>(waiting);
    waiting.clear();
    batch.removeIf(ReportProgress.class::isInstance);
    return batch;
  }

  private void startTask(List<Work> batch, DispatcherSelector dispatcher) {
    WatchedPart.Operation operation = watched.begin();
    if (batch.stream().anyMatch(Restore.class::isInstance)) {
      operation.close(); // A large state takes long, and the replica is not ready meanwhile anyway.
    }
    task = Optional.of(CompletableFuture.runAsync(() -> runUnlessStopped(batch, operation), executorOf(dispatcher)));
    context.pipeToSelf(task.get(), (_, failure) -> new TaskEnded(Optional.ofNullable(failure)));
  }

  private void runUnlessStopped(List<Work> batch, WatchedPart.Operation operation) {
    for (Work work : batch) {
      if (isStopped) {
        return;
      }
      runner.run(work, operation);
    }
    runner.run(ReportProgress.INSTANCE, operation);
    operation.close(); // After a failure, the replica stops, which ends the watch.
  }

  private void onTaskEnded(Optional<Throwable> failure) {
    if (failure.isPresent()) {
      throw new IllegalStateException("%s: the state machine cannot be restored, or cannot use its disk".formatted(replica), failure.get());
    }
    task = Optional.empty();
    updateTimers();
    if (runner.wantsToGrowCache() && !waiting.contains(GrowCache.INSTANCE)) {
      waiting.add(GrowCache.INSTANCE);
    }
  }

  private void updateTimers() {
    for (WaitingQuery query : runner.takeParkedOrAnswered()) {
      if (runner.isParked(query)) {
        timers.startSingleTimer(query, new WaitEnded(query), Duration.ofMillis(query.read().waitMillis()));
      } else {
        timers.cancel(query);
      }
    }
  }

  /** The next run of the replica need not wait for the database to close, because it opens a copy of its own. */
  private Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      isStopped = true;
      replica.checks().cancel(replica.groupId());
      if (task.isPresent() || runner.mayBlock()) {
        CompletableFuture<?> _ = task.orElseGet(() -> CompletableFuture.completedFuture(null))
            .whenCompleteAsync((_, _) -> runner.close(), executorOf(DispatcherSelector.blocking()));
      }
    }
    return Behaviors.same();
  }

  private Executor executorOf(DispatcherSelector dispatcher) {
    return context.getSystem().dispatchers().lookup(dispatcher);
  }
}
