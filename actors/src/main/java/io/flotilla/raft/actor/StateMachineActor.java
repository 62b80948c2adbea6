package io.flotilla.raft.actor;

import static io.flotilla.raft.Checks.check;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns a replica's {@link StateMachine}. It applies committed entries, answers queries, and replies directly to the clients. A reply through the
 * peer would cost another hop.
 *
 * <p>If the state machine throws an exception at a command, the command has no effect, and its client gets an error. So no client can stop a
 * group. Only an {@link UnknownEntryException} stops the replica.
 */
final class StateMachineActor {
  sealed interface Command {}

  /**
   * Replaces the state. This is the first command, and it is sent again after each installation of a leader's snapshot. The work happens on
   * another thread, and other commands wait until it is done.
   *
   * @param lastIndex the last entry that the new state includes
   */
  record Restore(long lastIndex, StateSource source) implements Command {}

  /**
   * Applies the next entries of the log, and replies to the clients that wait for them.
   *
   * @param waiting sorted by index; each index is in {@code entries}
   */
  record Apply(List<LogEntry> entries, List<WaitingProposal> waiting) implements Command {}

  /** Answers queries from the state after all earlier {@link Apply} commands. */
  record Query(List<WaitingQuery> queries) implements Command {}

  /** Answered by {@link SnapshotTaken}. */
  enum TakeSnapshot implements Command { INSTANCE }

  private record Restored(long lastIncludedIndex) implements Command {}

  private record RestoreFailed(Throwable cause) implements Command {}

  private enum ReportProgress implements Command { INSTANCE }

  private record WaitEnded(WaitingQuery parked) implements Command {}

  record WaitingProposal(long index, long requestId, ActorRef<Replies> replyTo) {}

  /** A query that is allowed to see the state now. */
  record WaitingQuery(Request.Read read, ActorRef<Replies> replyTo) {}

  /** Messages to this replica's own {@link RaftPeer}. */
  sealed interface Report extends RaftPeer.Command {}

  /** One report may cover many commands. {@code answeredReads} counts the reads answered since the previous report. */
  record Progressed(long lastApplied, long stateSizeBytes, long answeredReads, Optional<StateMachine.Alarm> alarm, CommandCheck check)
      implements Report {}

  record SnapshotTaken(long lastIncludedIndex, SnapshotContent content) implements Report {}

  /** The state machine has the state as of {@code lastIncludedIndex}. */
  record StateRestored(long lastIncludedIndex, CommandCheck check) implements Report {}

  private static final Logger LOG = LoggerFactory.getLogger(StateMachineActor.class);

  private final ActorContext<Command> context;
  private final StashBuffer<Command> stash;
  private final ReplicaSpec replica;

  /** On a node, {@code NodeParts} in the module http-api chooses the machine of each group. */
  private final StateMachine machine;

  private final ActorRef<? super Report> peer;
  private final Executor blocking;
  private final TimerScheduler<Command> timers;
  private final Set<WaitingQuery> parked = new LinkedHashSet<>();

  private StateMachineActor(ActorContext<Command> context, TimerScheduler<Command> timers, StashBuffer<Command> stash,
      ReplicaSpec replica, ActorRef<? super Report> peer) {
    this.context = context;
    this.timers = timers;
    this.stash = stash;
    this.replica = replica;
    this.machine = replica.stateMachines().get();
    this.peer = peer;
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
  }

  /** Creates the actor. Its first command must be {@link Restore}. */
  static Behavior<Command> create(ReplicaSpec replica, ActorRef<? super Report> peer) {
    // The stash needs no limit: the peer limits the commands in flight and the waiting reads.
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> Behaviors.withStash(Integer.MAX_VALUE, stash ->
        new StateMachineActor(context, timers, stash, replica, peer).running(new Progress(0, 0, false)))));
  }

  /**
   * The progress of this actor.
   *
   * @param answeredReads reads answered since the last report
   * @param reportDue whether a {@link ReportProgress} is in the mailbox, behind the commands that already wait there
   */
  private record Progress(long lastApplied, long answeredReads, boolean reportDue) {}

  private Behavior<Command> running(Progress progress) {
    return Behaviors.receiveMessage(command -> switch (command) {
      case Restore restore     -> onRestore(restore, progress);
      case Apply apply         -> onApply(apply, progress);
      case Query query         -> onQuery(query, progress);
      case TakeSnapshot _      -> onTakeSnapshot(progress);
      case ReportProgress _    -> onReportProgress(progress);
      case WaitEnded ended     -> onWaitEnded(ended);
      case Restored _          -> Behaviors.unhandled();
      case RestoreFailed _     -> Behaviors.unhandled();
    });
  }

  private Behavior<Command> restoring(Progress progress) {
    return Behaviors.receiveMessage(command -> switch (command) {
      case Restored(var lastIncludedIndex) -> onRestored(lastIncludedIndex, progress);
      case RestoreFailed(var cause) ->
          throw new IllegalStateException("%s: the state machine cannot be restored from its snapshot".formatted(replica), cause);
      case Restore _, Apply _, Query _, TakeSnapshot _, ReportProgress _, WaitEnded _ -> {
        stash.stash(command);
        yield Behaviors.same();
      }
    });
  }

  private Behavior<Command> onRestore(Restore restore, Progress progress) {
    // Only one thread at a time may use the state machine. So this actor does not touch it until it receives Restored.
    context.pipeToSelf(CompletableFuture.runAsync(() -> restoreFrom(restore.source()), blocking),
        (_, failure) -> failure == null ? new Restored(restore.lastIndex()) : new RestoreFailed(failure));
    return restoring(progress);
  }

  private void restoreFrom(StateSource source) {
    source.snapshot().ifPresent(content -> {
      try (InputStream in = content.open(0)) {
        machine.restore(in);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    });
    source.replay(entry -> {
      if (entry instanceof LogEntry.Command command) {
        Optional<byte[]> _ = apply(command);
      }
    });
  }

  private Behavior<Command> onRestored(long lastIncludedIndex, Progress progress) {
    peer.tell(new StateRestored(lastIncludedIndex, machine.commandCheck()));
    answerParked();
    return stash.unstashAll(running(reportLater(new Progress(lastIncludedIndex, progress.answeredReads(), progress.reportDue()))));
  }

  private Behavior<Command> onApply(Apply apply, Progress progress) {
    ReplyBatches replies = new ReplyBatches();
    Deque<WaitingProposal> waiting = new ArrayDeque<>(apply.waiting());
    long lastApplied = progress.lastApplied();
    for (LogEntry entry : apply.entries()) {
      check(entry.index() == lastApplied + 1, "index %d is applied after %d", entry.index(), lastApplied);
      lastApplied = entry.index();
      if (entry instanceof LogEntry.Command command) {
        Optional<byte[]> result = apply(command);
        if (!waiting.isEmpty() && waiting.getFirst().index() == lastApplied) {
          WaitingProposal proposal = waiting.removeFirst();
          replies.add(proposal.replyTo(), result.isPresent()
              ? new Reply.Applied(proposal.requestId(), lastApplied, result.get()) : new Reply.Failed(proposal.requestId()));
        }
      }
    }
    check(waiting.isEmpty(), "each waiting proposal has a reply: %s", waiting);
    replies.send();
    answerParked();
    return running(reportLater(new Progress(lastApplied, progress.answeredReads(), progress.reportDue())));
  }

  /** The result, or empty if the state machine threw an exception, so that the command has no effect. */
  private Optional<byte[]> apply(LogEntry.Command command) {
    try {
      return Optional.of(machine.apply(command.index(), command.timeMillis(), command.payload()));
    } catch (UnknownEntryException unknown) {
      throw unknown;
    } catch (RuntimeException | AssertionError | StackOverflowError bug) { // Other errors, such as a full heap, are local. They end the process.
      LOG.error("{} t{}: the command at index {} failed and has no effect", replica, command.term(), command.index(), bug);
      return Optional.empty();
    }
  }

  private Behavior<Command> onQuery(Query query, Progress progress) {
    ReplyBatches replies = new ReplyBatches();
    for (WaitingQuery waiting : query.queries()) {
      answer(waiting).or(() -> park(waiting)).ifPresent(reply -> replies.add(waiting.replyTo(), reply));
    }
    replies.send();
    return running(reportLater(new Progress(progress.lastApplied(), progress.answeredReads() + query.queries().size(),
        progress.reportDue())));
  }

  /** A query changes nothing, so a failure affects only its client. If it stopped this replica, a retry would stop the next one. */
  private Optional<Reply> answer(WaitingQuery waiting) {
    try {
      return machine.query(waiting.read().query()).map(result -> new Reply.Answered(waiting.read().requestId(), result));
    } catch (RuntimeException | AssertionError | StackOverflowError bug) {
      context.getLog().error("{}: a query failed", replica, bug);
      return Optional.of(new Reply.Failed(waiting.read().requestId()));
    }
  }

  /** Keeps a query for which the answer is "not yet". If that is impossible, returns the reply. */
  private Optional<Reply> park(WaitingQuery waiting) {
    if (waiting.read().waitMillis() == 0) {
      return Optional.of(new Reply.NotYet(waiting.read().requestId()));
    }
    if (parked.size() >= replica.settings().maxParkedQueries()) {
      return Optional.of(new Reply.Overloaded(waiting.read().requestId(), false));
    }
    parked.add(waiting);
    timers.startSingleTimer(waiting, new WaitEnded(waiting), Duration.ofMillis(waiting.read().waitMillis()));
    return Optional.empty();
  }

  /** The state has changed, so a parked query may have its answer now. */
  private void answerParked() {
    if (parked.isEmpty()) {
      return;
    }
    ReplyBatches replies = new ReplyBatches();
    parked.removeIf(waiting -> {
      Optional<Reply> reply = answer(waiting);
      reply.ifPresent(found -> replies.add(waiting.replyTo(), found));
      reply.ifPresent(_ -> timers.cancel(waiting));
      return reply.isPresent();
    });
    replies.send();
  }

  private Behavior<Command> onWaitEnded(WaitEnded ended) {
    WaitingQuery waiting = ended.parked();
    if (parked.remove(waiting)) {
      waiting.replyTo().tell(new Replies(List.of(new Reply.NotYet(waiting.read().requestId()))));
    }
    return Behaviors.same();
  }

  private Behavior<Command> onTakeSnapshot(Progress progress) {
    peer.tell(new SnapshotTaken(progress.lastApplied(), machine.snapshot()));
    return Behaviors.same();
  }

  /** Sends a request for a report to this actor. Under load, one report then covers all batches that were waiting in the mailbox. */
  private Progress reportLater(Progress progress) {
    if (!progress.reportDue()) {
      context.getSelf().tell(ReportProgress.INSTANCE);
    }
    return new Progress(progress.lastApplied(), progress.answeredReads(), true);
  }

  private Behavior<Command> onReportProgress(Progress progress) {
    peer.tell(new Progressed(progress.lastApplied(), machine.sizeBytes(), progress.answeredReads(), machine.alarm(), machine.commandCheck()));
    return running(new Progress(progress.lastApplied(), 0, false));
  }
}
