package io.flotilla.cluster.node;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.DiskSpace;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReclaimBackoff;
import io.flotilla.raft.actor.Reclamation.Reclaim;
import io.flotilla.raft.actor.Reclamation.Status;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space that deleted data takes on this node's disk: by itself while the disk is full, or for an operator. It
 * drives each replica's {@link io.flotilla.raft.actor.Reclamation}, and then compacts the journal. Thread-safe.
 */
public final class SpaceReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
  /** How long a replica may take to apply an entry. */
  private static final Duration ENTRY_LIMIT = Duration.ofSeconds(20);
  private static final AdminReply DONE = new AdminReply.Done();

  private final NodeContext node;
  private final DiskSpace disk;
  private final LevelClient levels;
  /** Only for the rounds, which never overlap. */
  private final ReclaimBackoff journalBackoff;
  /** The operators' requests in progress, by their groups. */
  private final Map<List<String>, CompletableFuture<AdminReply>> running = new HashMap<>();
  /** Its result is whether a pass is unfinished. */
  private volatile CompletableFuture<Boolean> round = completedFuture(false);

  SpaceReclaimer(NodeContext node, DiskSpace disk) {
    this.node = node;
    this.disk = disk;
    this.levels = new LevelClient(node.groups());
    this.journalBackoff = new ReclaimBackoff(node.time().clock());
  }

  /** From now on, reclaims space whenever the disk has no room. */
  public void start() {
    node.system().scheduler().scheduleWithFixedDelay(LOOK_EVERY, LOOK_EVERY, this::maybeBeginRound,
        node.system().executionContext());
  }

  private void maybeBeginRound() {
    if (round.isDone() && (round.join() || !node.hasRoom())) {
      round = runRound().toCompletableFuture().exceptionally(failure -> {
        LOG.warn("{} could not reclaim disk space: {}", node.self().id(), failure.toString());
        return false;
      });
    }
  }

  /** Each replica takes one step in a round. Otherwise a large one would delay the others for hours. */
  private CompletionStage<Boolean> runRound() {
    return Asks.gather(localGroups(_ -> true).stream().map(groupId -> step(groupId, OptionalLong.empty())))
        .thenCompose(replicas -> pacedStepOfJournal().thenApply(journal -> journal == CompactionStep.UNFINISHED
            || replicas.contains(Status.WORKING) || replicas.contains(Status.NEEDS_ENTRY)));
  }

  private CompletionStage<CompactionStep> pacedStepOfJournal() {
    if (journalBackoff.isPaused()) {
      return completedFuture(CompactionStep.LACKED_ROOM);
    }
    return stepOfJournal().thenApply(step -> {
      switch (step) {
        case FINISHED -> journalBackoff.reset();
        case LACKED_ROOM -> journalBackoff.pause();
        case UNFINISHED -> { }
      }
      return step;
    });
  }

  /**
   * Reclaims the space of all that this node's replicas of these groups have deleted. A repeated request joins the one
   * in progress. If a replica fails, the others still get their turn.
   */
  public synchronized CompletionStage<AdminReply> reclaim(Predicate<String> isWanted) {
    running.values().removeIf(CompletableFuture::isDone);
    return running.computeIfAbsent(localGroups(isWanted), this::reclaimInTurn).copy();
  }

  private CompletableFuture<AdminReply> reclaimInTurn(List<String> groupIds) {
    CompletableFuture<AdminReply> result = completedFuture(DONE);
    for (String groupId : groupIds) {
      result = result.thenCompose(earlier -> reclaimReplica(groupId).thenApply(own -> firstFailure(earlier, own)));
    }
    return result.thenCompose(earlier -> finishJournal().thenApply(own -> firstFailure(earlier, own)));
  }

  private static AdminReply firstFailure(AdminReply first, AdminReply second) {
    return first.equals(DONE) ? second : first;
  }

  private CompletionStage<AdminReply> reclaimReplica(String groupId) {
    return this.<ReplicaStatus>ask(groupId, RaftPeer.GetStatus::new).thenCompose(reply -> reply.filter(ReplicaStatus::isRunning)
        .map(status -> finishReplica(groupId, status.lastIndex()))
        .orElseGet(() -> unavailable(groupId, "does not run")));
  }

  /** {@code workedNanos} is when the replica last had work. */
  private record Progress(Status status, long workedNanos) {}

  private CompletionStage<AdminReply> finishReplica(String groupId, long upToIndex) {
    Function<Progress, CompletionStage<Progress>> next = before -> step(groupId, OptionalLong.of(upToIndex))
        .thenApply(status -> new Progress(status, status == Status.WORKING ? node.time().nanos() : before.workedNanos));
    return next.apply(new Progress(Status.WORKING, node.time().nanos()))
        .thenCompose(first -> node.time().repeatFrom(first, next, ClientTime.RETRY_PAUSE, this::isUnfinished))
        .thenCompose(last -> switch (last.status) {
          case DONE -> DONE.now();
          case NO_ROOM -> noRoom(groupId);
          case SNAPSHOTS_OFF -> new AdminReply.Conflict(
              "%s keeps its whole log, because flotilla.raft.snapshot-after-entries is 0".formatted(node.self().id())).now();
          case NOT_RUNNING -> unavailable(groupId, "does not run");
          case WORKING, NEEDS_ENTRY -> unavailable(groupId, "gets no new entry from a leader");
        });
  }

  private boolean isUnfinished(Progress progress) {
    return progress.status == Status.WORKING
        || (progress.status == Status.NEEDS_ENTRY && node.time().nanos() - progress.workedNanos <= ENTRY_LIMIT.toNanos());
  }

  private CompletionStage<AdminReply> finishJournal() {
    return node.time().repeat(this::stepOfJournal, Duration.ZERO, CompactionStep.UNFINISHED::equals)
        .thenCompose(last -> last == CompactionStep.FINISHED ? DONE.now() : noRoom("its logs"));
  }

  /** Asks the replica for a step, and provides what the replica lacks for the next request. */
  private CompletionStage<Status> step(String groupId, OptionalLong upToIndex) {
    return CompletableFuture.supplyAsync(disk::spareBytes, blocking())
        .thenCompose(spareBytes -> this.<Status>ask(groupId, replyTo -> new Reclaim(upToIndex, spareBytes, replyTo)))
        .thenApply(reply -> reply.orElse(Status.NOT_RUNNING))
        .thenCompose(status -> switch (status) {
          case NEEDS_ENTRY -> levels.touch(groupId).thenApply(_ -> status);
          case NO_ROOM -> CompletableFuture.runAsync(disk::releaseReserve, blocking()).thenApply(_ -> status);
          case DONE, WORKING, SNAPSHOTS_OFF, NOT_RUNNING -> completedFuture(status);
        });
  }

  /** A replica deletes its log just after it has saved a snapshot, hence the pause. */
  private CompletionStage<CompactionStep> stepOfJournal() {
    return node.time().after(ClientTime.RETRY_PAUSE).thenApplyAsync(_ -> {
      CompactionStep step = disk.compactJournal();
      if (step == CompactionStep.LACKED_ROOM) {
        disk.releaseReserve();
      }
      return step;
    }, blocking());
  }

  private List<String> localGroups(Predicate<String> isWanted) {
    return node.directory().latest().members().entrySet().stream()
        .filter(group -> group.getValue().contains(node.self().id())).map(Map.Entry::getKey).filter(isWanted).toList();
  }

  private <A> CompletionStage<Optional<A>> ask(String groupId, Function<ActorRef<A>, RaftPeer.Command> question) {
    return Asks.maybeAsk(node.system(), node.actors().replica(node.self().address(), groupId), question, ANSWER_LIMIT);
  }

  private CompletionStage<AdminReply> unavailable(String groupId, String reason) {
    return new AdminReply.Unavailable("the replica of %s on %s %s".formatted(groupId, node.self().id(), reason)).now();
  }

  private CompletionStage<AdminReply> noRoom(String subject) {
    return new AdminReply.Conflict("%s has too little disk space to rewrite %s; delete more data or other files, and try again"
        .formatted(node.self().id(), subject)).now();
  }

  private Executor blocking() {
    return node.system().dispatchers().lookup(DispatcherSelector.blocking());
  }
}
