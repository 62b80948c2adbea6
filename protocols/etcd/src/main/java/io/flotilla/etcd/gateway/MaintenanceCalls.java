package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.store.EtcdCommand.SweepNow;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.wire.ClusterMessages.HashKvRequest;
import io.flotilla.etcd.wire.ClusterMessages.MoveLeaderRequest;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.raft.Effect;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The operators' calls: snapshots, hashes, defragmentation, and the transfer of the leadership. */
final class MaintenanceCalls {
  private static final EtcdError BUSY =
      EtcdError.ofFlotilla(Code.UNAVAILABLE, "this node is already sending a snapshot; try again later, or use another node");

  private final GatewayContext context;
  private final Path spoolFolder;
  private Optional<SnapshotTransfer> snapshot = Optional.empty();
  private CompletionStage<?> latestHash = completedFuture(null);

  MaintenanceCalls(GatewayContext context, Path spoolFolder) {
    this.context = context;
    this.spoolFolder = spoolFolder;
  }

  /** Goes on in the background, so that the request's memory is free. */
  CompletionStage<Void> snapshot(Call call) {
    context.access.admitOperator(call, Permissions::admin);
    BUSY.unless(snapshot.isEmpty());
    SnapshotTransfer transfer = new SnapshotTransfer(context, call, spoolFolder);
    snapshot = Optional.of(transfer);
    var _ = transfer.run().thenRun(() -> snapshot = Optional.empty());
    return completedFuture(null);
  }

  void onTick(long nowNanos) {
    snapshot.ifPresent(transfer -> transfer.onTick(nowNanos));
  }

  /** One hash runs at a time, so all of them together hold one page. */
  CompletionStage<Body> hash(Call call, HashKvRequest request) {
    context.access.admitOperator(call, permissions -> permissions.admin() || (permissions.operate() && Access.Rights.of(permissions).mayReadAll()));
    CompletionStage<Body> response = latestHash.thenCompose(_ -> new KeyHash(context, call).upTo(request.revision()));
    latestHash = context.self.adopt(response.handle((_, _) -> null));
    return response;
  }

  /** Finishes the latest compaction, and frees its space. As in etcd, that concerns only this node's disk. */
  CompletionStage<Body> defragment(Call call) {
    context.access.admitOperator(call, permissions -> permissions.operate() || Access.Rights.of(permissions).mayWriteAll());
    return sweepNow(call).thenCompose(state -> reclaim().thenApply(reply -> switch (reply) {
      case AdminReply.Done _ -> context.done(state.revision());
      case AdminReply.Conflict(String detail) -> throw EtcdError.ofFlotilla(Code.RESOURCE_EXHAUSTED, detail).exception();
      case AdminReply.Unavailable(String detail) -> throw EtcdError.ofFlotilla(Code.UNAVAILABLE, detail).exception();
      case AdminReply.InProgress _, AdminReply.NotFound _, AdminReply.Invalid _, AdminReply.OutcomeUnknown _ ->
          throw new IllegalStateException("unexpected reply: " + reply);
    }));
  }

  private CompletionStage<State> sweepNow(Call call) {
    return context.self.adopt(context.group.send(new SweepNow(), false))
        .thenCompose(reply -> context.pages.awaitSweep(call, ((State) reply).floor()));
  }

  private CompletionStage<AdminReply> reclaim() {
    return context.self.adopt(context.node.reclaimer().map(reclaimer -> reclaimer.reclaim(EtcdGroup.ID::equals))
        .orElseGet(new AdminReply.Done()::now));
  }

  /** Unlike in etcd, any node takes the call, because the leader may have no port. */
  CompletionStage<Body> moveLeader(Call call, MoveLeaderRequest request) {
    context.access.admitOperator(call, permissions -> permissions.admin() || permissions.operate());
    return context.leadership.refresh(context.self).thenCompose(status -> {
      PeerId leader = status.flatMap(ReplicaStatus::leaderId).orElseThrow(EtcdError.NO_LEADER::exception);
      PeerId target = status.get().membership().voters().stream()
          .filter(voter -> Replicas.memberIdOf(voter.node()) == request.targetId() && !voter.isWitness())
          .findFirst().orElseThrow(EtcdError.BAD_TRANSFEREE::exception);
      return context.self.adopt(transfer(leader, target));
    }).thenAccept(outcome -> throwUnlessDone(outcome.orElseGet(Effect.ChangeOutcome.OutcomeUnknown::new)))
        .thenCompose(_ -> context.pages.state(GroupRequest.Kind.QUERY))
        .thenCompose(state -> context.leadership.refresh(context.self).thenApply(_ -> context.done(state.revision())));
  }

  private CompletionStage<Optional<Effect.ChangeOutcome>> transfer(PeerId leader, PeerId target) {
    return context.node.health().obstacleToLead(EtcdGroup.ID, target.node()).thenCompose(obstacle -> obstacle.isPresent()
        ? completedFuture(obstacle.<Effect.ChangeOutcome>map(Effect.ChangeOutcome.Rejected::new))
        : context.replicas.<Effect.ChangeOutcome>ask(leader.node(),
            replyTo -> new RaftPeer.TransferLeadership(target, replyTo), context.settings.requestTimeout()));
  }

  private static void throwUnlessDone(Effect.ChangeOutcome outcome) {
    switch (outcome) {
      case Effect.ChangeOutcome.Done _ -> { }
      case Effect.ChangeOutcome.NotLeader _ -> throw EtcdError.ofFlotilla(Code.UNAVAILABLE, "the leader has just changed").exception();
      case Effect.ChangeOutcome.Rejected(String reason) -> throw EtcdError.ofFlotilla(Code.FAILED_PRECONDITION, reason).exception();
      case Effect.ChangeOutcome.OutcomeUnknown _ -> throw EtcdError.TIMED_OUT.exception();
    }
  }
}
