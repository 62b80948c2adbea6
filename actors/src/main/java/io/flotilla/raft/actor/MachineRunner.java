package io.flotilla.raft.actor;

import static io.flotilla.raft.Checks.check;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.StoredContent;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.StateMachineActor.AnswerParked;
import io.flotilla.raft.actor.StateMachineActor.Apply;
import io.flotilla.raft.actor.StateMachineActor.ApplyOnly;
import io.flotilla.raft.actor.StateMachineActor.GrowCache;
import io.flotilla.raft.actor.StateMachineActor.Progressed;
import io.flotilla.raft.actor.StateMachineActor.Query;
import io.flotilla.raft.actor.StateMachineActor.Report;
import io.flotilla.raft.actor.StateMachineActor.ReportProgress;
import io.flotilla.raft.actor.StateMachineActor.Restore;
import io.flotilla.raft.actor.StateMachineActor.SnapshotTaken;
import io.flotilla.raft.actor.StateMachineActor.StateRestored;
import io.flotilla.raft.actor.StateMachineActor.TakeSnapshot;
import io.flotilla.raft.actor.StateMachineActor.WaitEnded;
import io.flotilla.raft.actor.StateMachineActor.WaitingProposal;
import io.flotilla.raft.actor.StateMachineActor.WaitingQuery;
import io.flotilla.raft.actor.StateMachineActor.Work;
import io.flotilla.raft.machine.CheckEntry;
import io.flotilla.raft.machine.IndexCache;
import io.flotilla.raft.machine.SlowWork;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the work of a {@link StateMachineActor}. It does not use the actor's context, so any thread may call it, but only
 * one at a time.
 */
final class MachineRunner {
  private static final Logger LOG = LoggerFactory.getLogger(StateMachineActor.class);
  private static final long MAX_UNFORESEEN_BYTES = 16 << 20;
  /** For more commands, the change of threads costs less than it would to decode them twice. */
  private static final int MAX_JUDGED_BYTES = 4 << 10;

  private final ReplicaSpec replica;
  /** On a node, the services choose the machine of each group. */
  private final StateMachine machine;
  private final Optional<Spilling> spilling;
  private final Optional<IndexCache> cache;
  private final ActorRef<? super Report> peer;
  private final Executor hashing;
  private final Set<WaitingQuery> parked = new LinkedHashSet<>();
  /** The queries that were parked or have got their answer since the actor last set its timers. */
  private final List<WaitingQuery> parkedOrAnswered = new ArrayList<>();
  private long lastApplied;
  private boolean hasReportedSmallCache;
  /** Since the last report. */
  private long answeredReads;
  /** How much more the tree has grown since the last report than the commands were long. */
  private long unforeseenBytes;

  MachineRunner(ReplicaSpec replica, ActorRef<? super Report> peer, Executor hashing) {
    this.replica = replica;
    this.machine = replica.self().isWitness() ? new WitnessMachine() : replica.stateMachines().get();
    this.spilling = machine.spilling();
    this.cache = spilling.filter(IndexCache.class::isInstance).map(IndexCache.class::cast);
    this.peer = peer;
    this.hashing = hashing;
  }

  /** Whether the state machine reads from the disk. Does not block. */
  boolean mayBlock() {
    return spilling.isPresent() && spilling.get().usage().isOnDisk();
  }

  /** Whether the work needs only records in memory. For an {@link Apply}, that does not include the parked queries. */
  boolean needsNoDisk(Work work) {
    return switch (work) {
      case Query(var queries) -> areInMemory(queries);
      case AnswerParked _     -> areInMemory(parked);
      case Apply apply        -> isSmallAndInMemory(apply);
      case Restore _, ApplyOnly _, TakeSnapshot _, ReportProgress _, GrowCache _, WaitEnded _ -> false;
    };
  }

  private boolean isSmallAndInMemory(Apply apply) {
    long bytes = 0;
    for (LogEntry entry : apply.entries()) {
      if (entry instanceof LogEntry.Command command) {
        bytes += command.payload().length;
        if (bytes > MAX_JUDGED_BYTES || !spilling.orElseThrow().appliesFromMemory(command.payload())) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean areInMemory(Collection<WaitingQuery> queries) {
    for (WaitingQuery waiting : queries) {
      if (!spilling.orElseThrow().answersFromMemory(waiting.read().query())) {
        return false;
      }
    }
    return true;
  }

  /** Whether the work would hold an event loop for too long. */
  boolean isSlow(Work work) {
    if (!(machine instanceof SlowWork judge)) {
      return false;
    }
    if (work instanceof Apply apply) {
      for (LogEntry entry : apply.entries()) {
        if (entry instanceof LogEntry.Command command && judge.isSlowCommand(command.payload())) {
          return true;
        }
      }
    } else if (work instanceof Query query) {
      for (WaitingQuery waiting : query.queries()) {
        if (judge.isSlowQuery(waiting.read().query())) {
          return true;
        }
      }
    }
    return false;
  }

  void run(Work work, WatchedPart.Operation operation) {
    switch (work) {
      case Restore restore           -> onRestore(restore, operation);
      case Apply apply               -> onApply(apply, operation);
      case ApplyOnly(var apply)      -> applyEntries(apply, operation);
      case AnswerParked _            -> answerParked(operation);
      case Query query               -> onQuery(query, operation);
      case TakeSnapshot(var spills)  -> onTakeSnapshot(spills);
      case ReportProgress _          -> onReportProgress();
      case GrowCache _               -> onGrowCache();
      case WaitEnded(var waiting)    -> onWaitEnded(waiting);
    }
  }

  /** The queries whose timers must change. */
  List<WaitingQuery> takeParkedOrAnswered() {
    List<WaitingQuery> taken = List.copyOf(parkedOrAnswered);
    parkedOrAnswered.clear();
    return taken;
  }

  boolean isParked(WaitingQuery query) {
    return parked.contains(query);
  }

  /** Blocks. */
  void close() {
    spilling.ifPresent(Spilling::close);
  }

  private void onRestore(Restore restore, WatchedPart.Operation operation) {
    replica.checks().cancel(replica.groupId());
    restore.source().snapshot().ifPresent(this::restoreFrom);
    restore.source().replay(entry -> {
      if (entry instanceof LogEntry.Command command) {
        Optional<byte[]> _ = applyWithinMemory(command);
      }
    });
    lastApplied = restore.lastIndex();
    peer.tell(new StateRestored(lastApplied, machine.commandCheck()));
    answerParked(operation);
  }

  private void restoreFrom(StoredContent snapshot) {
    try {
      Spilling.restore(machine, snapshot);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void onApply(Apply apply, WatchedPart.Operation operation) {
    applyEntries(apply, operation);
    answerParked(operation);
  }

  private void applyEntries(Apply apply, WatchedPart.Operation operation) {
    ReplyBatches replies = new ReplyBatches();
    Deque<WaitingProposal> waiting = new ArrayDeque<>(apply.waiting());
    for (LogEntry entry : apply.entries()) {
      check(entry.index() == lastApplied + 1, "index %d is applied after %d", entry.index(), lastApplied);
      operation.onProgress();
      lastApplied = entry.index();
      if (entry instanceof LogEntry.Command command) {
        Optional<byte[]> result = applyWithinMemory(command);
        maybeHash(command, result);
        if (!waiting.isEmpty() && waiting.getFirst().index() == lastApplied) {
          WaitingProposal proposal = waiting.removeFirst();
          replies.add(proposal.replyTo(), result.isPresent()
              ? new Reply.Applied(proposal.requestId(), lastApplied, result.get()) : new Reply.Failed(proposal.requestId()));
        }
      }
    }
    check(waiting.isEmpty(), "each waiting proposal has a reply: %s", waiting);
    replies.send();
  }

  private void maybeHash(LogEntry.Command command, Optional<byte[]> result) {
    if (CheckEntry.isCommand(command.payload()) && result.isPresent() && CheckEntry.indexIn(result.get()).isPresent()) {
      replica.checks().begin(replica, command.index(), machine::offerForCheck, hashing);
    }
  }

  /**
   * The node's limits count the bytes of commands. But a short append to a large value on disk brings all of that value into
   * the tree. A few hundred of them would fill the heap before the next report, and again in each replay of the log.
   */
  private Optional<byte[]> applyWithinMemory(LogEntry.Command command) {
    if (!mayBlock()) {
      return apply(command);
    }
    Spilling records = spilling.orElseThrow();
    long before = records.usage().treeBytes();
    Optional<byte[]> result = apply(command);
    unforeseenBytes += Math.max(0, records.usage().treeBytes() - before - command.sizeBytes());
    if (unforeseenBytes > MAX_UNFORESEEN_BYTES) {
      unforeseenBytes = 0;
      try {
        records.spillNow(replica.databases().orElseThrow());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return result;
  }

  /** The result, or empty if the state machine threw an exception, so that the command has no effect. */
  private Optional<byte[]> apply(LogEntry.Command command) {
    try {
      return Optional.of(machine.apply(command.index(), command.timeMillis(), command.payload()));
    } catch (UnknownEntryException unknown) {
      throw unknown;
    } catch (RuntimeException | AssertionError | StackOverflowError bug) { // Other errors, such as a failed read, are local.
      LOG.error("{} t{}: the command at index {} failed and has no effect", replica, command.term(), command.index(), bug);
      replica.checks().suspect(replica.groupId());
      return Optional.empty();
    }
  }

  private void onQuery(Query query, WatchedPart.Operation operation) {
    ReplyBatches replies = new ReplyBatches();
    for (WaitingQuery waiting : query.queries()) {
      operation.onProgress();
      Optional<Reply> answer = answer(waiting);
      Optional<Reply> reply = answer.isPresent() ? answer : park(waiting);
      if (reply.isPresent()) {
        replies.add(waiting.replyTo(), reply.get());
      }
    }
    replies.send();
    answeredReads += query.queries().size();
  }

  /** A query changes nothing, so a failure affects only its client. If it stopped this replica, a retry would stop the next one. */
  private Optional<Reply> answer(WaitingQuery waiting) {
    try {
      return machine.query(waiting.read().query()).map(result -> waiting.answer(lastApplied, result));
    } catch (RuntimeException | AssertionError | StackOverflowError bug) {
      LOG.error("{}: a query failed", replica, bug);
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
    parkedOrAnswered.add(waiting);
    return Optional.empty();
  }

  /** The state has changed, so a parked query may have its answer now. */
  private void answerParked(WatchedPart.Operation operation) {
    if (parked.isEmpty()) {
      return;
    }
    ReplyBatches replies = new ReplyBatches();
    parked.removeIf(waiting -> {
      operation.onProgress();
      Optional<Reply> reply = answer(waiting);
      reply.ifPresent(found -> replies.add(waiting.replyTo(), found));
      reply.ifPresent(_ -> parkedOrAnswered.add(waiting));
      return reply.isPresent();
    });
    replies.send();
  }

  private void onWaitEnded(WaitingQuery waiting) {
    if (parked.remove(waiting)) {
      waiting.replyTo().tell(new Replies(List.of(new Reply.NotYet(waiting.read().requestId()))));
    }
  }

  private void onTakeSnapshot(boolean spills) {
    Optional<Spilling.Spill> spill = spilling.filter(_ -> spills || mayBlock())
        .map(records -> records.freeze(replica.databases().orElseThrow()));
    SnapshotContent content = machine.snapshot();
    peer.tell(new SnapshotTaken(lastApplied, spill.isPresent() ? new SpilledContent(content, spill.get()) : content));
  }

  boolean wantsToGrowCache() {
    return cache.isPresent() && cache.get().wantsToGrowCache(replica.budget().cacheRoomBytes());
  }

  /** The room may have shrunk since this work was planned. */
  private void onGrowCache() {
    long roomBytes = replica.budget().cacheRoomBytes();
    cache.filter(it -> it.wantsToGrowCache(roomBytes)).ifPresent(it -> it.growCache(roomBytes));
  }

  /** Returns its size. */
  private long fit(IndexCache index) {
    long roomBytes = replica.budget().cacheRoomBytes();
    long sizeBytes = index.shrinkCacheTo(roomBytes);
    if (!hasReportedSmallCache && index.isCacheTooSmall(roomBytes)) {
      hasReportedSmallCache = true;
      LOG.info("{} has more keys than fit into its cache of {} KiB. The others are slower. A larger heap gives it more room", replica,
          roomBytes >> 10);
    }
    return sizeBytes;
  }

  private void onReportProgress() {
    long cacheBytes = cache.isPresent() ? fit(cache.get()) : 0;
    peer.tell(new Progressed(lastApplied, machine.sizeBytes(), spilling.map(Spilling::usage).orElse(Spilling.Usage.NONE),
        cacheBytes, machine instanceof SlowWork judge && judge.isReplaySlow(), answeredReads, machine.alarm(), machine.commandCheck()));
    answeredReads = 0;
    unforeseenBytes = 0;
  }
}
