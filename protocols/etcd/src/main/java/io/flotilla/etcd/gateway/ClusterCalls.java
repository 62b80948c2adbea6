package io.flotilla.etcd.gateway;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.store.EtcdQuery.GetMembers;
import io.flotilla.etcd.store.EtcdReply.Members;
import io.flotilla.etcd.wire.ClusterMessages;
import io.flotilla.etcd.wire.ClusterMessages.AlarmAction;
import io.flotilla.etcd.wire.ClusterMessages.AlarmRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthStatusResponse;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateResponse;
import io.flotilla.etcd.wire.ClusterMessages.Member;
import io.flotilla.etcd.wire.ClusterMessages.MemberListRequest;
import io.flotilla.etcd.wire.ClusterMessages.MemberListResponse;
import io.flotilla.etcd.wire.ClusterMessages.StatusResponse;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Done;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.ResponseHeader;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The services Cluster, Maintenance and Auth. As in etcd, most of their calls are answered even without a majority. */
final class ClusterCalls {
  private static final Duration STATUS_LIMIT = Duration.ofMillis(500);
  /** There is no quota, but health checks divide by it. 1 PiB is exact in a double, and its percentages fit a long. */
  private static final long UNREACHABLE_QUOTA_BYTES = 1L << 50;
  private static final EtcdError NO_ALARMS =
      EtcdError.ofFlotilla(Code.UNIMPLEMENTED, "there are no alarms that could be raised");

  private final GatewayContext context;
  private final NodeContext node;

  ClusterCalls(GatewayContext context) {
    this.context = context;
    node = context.node;
  }

  /** It needs no name, because Patroni asks for the members before it logs in. */
  CompletionStage<Body> members(MemberListRequest request) {
    return context.pages.ask(new GetMembers(), request.linearizable() ? Kind.QUERY : Kind.STALE_QUERY).thenApply(reply -> {
      Members known = (Members) reply;
      List<Member> members = known.in(node.directory().latest().addresses().keySet()).entrySet().stream()
          .map(member -> new Member(GatewayContext.memberIdOf(member.getKey()), member.getKey(),
              List.of(member.getValue()))).toList();
      return Body.of(new MemberListResponse(context.header(known.revision()), members));
    });
  }

  CompletionStage<Body> status(Call call) {
    Access.Rights _ = context.rightsOf(call);
    return context.pages.state(Kind.STALE_QUERY).thenCombine(replicaStatus(), (state, replica) -> {
      long leader = replica.flatMap(ReplicaStatus::leaderId).map(peer -> GatewayContext.memberIdOf(peer.node())).orElse(0L);
      long sizeBytes = Math.max(1, state.usage().storedBytes()); // etcdctl 3.6 divides by it.
      return Body.of(new StatusResponse(context.header(state.revision()), ClusterMessages.VERSION, sizeBytes, leader,
          replica.map(ReplicaStatus::commitIndex).orElse(0L), replica.map(ReplicaStatus::term).orElse(0L),
          replica.map(ReplicaStatus::lastApplied).orElse(0L),
          leader == 0 ? List.of(EtcdError.NO_LEADER.message()) : List.of(), sizeBytes, UNREACHABLE_QUOTA_BYTES));
    });
  }

  /** That of this node's replica. A node without one asks all members, and takes the highest term. */
  private CompletionStage<Optional<ReplicaStatus>> replicaStatus() {
    ClusterView view = node.directory().latest();
    SortedSet<String> members = view.members().getOrDefault(EtcdGroup.ID, new TreeSet<>());
    Stream<String> asked = members.contains(node.self().id()) ? Stream.of(node.self().id()) : members.stream();
    return context.self.adopt(Asks.gather(asked.flatMap(member -> view.addressOf(member).stream()).map(address ->
            Asks.<RaftPeer.Command, ReplicaStatus>maybeAsk(node.system(), node.actors().replica(address, EtcdGroup.ID),
                RaftPeer.GetStatus::new, STATUS_LIMIT))))
        .thenApply(answers ->
            answers.stream().flatMap(Optional::stream).max(Comparator.comparingLong(ReplicaStatus::term)));
  }

  CompletionStage<Body> alarm(Call call, AlarmRequest request) {
    NO_ALARMS.unless(request.action() == AlarmAction.GET || request.action() == AlarmAction.DEACTIVATE);
    return acknowledge(call);
  }

  /** For the calls that have nothing to do here. */
  CompletionStage<Body> acknowledge(Call call) {
    Access.Rights _ = context.rightsOf(call);
    return header().thenApply(header -> Body.of(new Done(header)));
  }

  CompletionStage<Body> authenticate(AuthenticateRequest request) {
    String token = context.access.authenticate(request.name(), request.password());
    return header().thenApply(header -> Body.of(new AuthenticateResponse(header, token)));
  }

  CompletionStage<Body> authStatus() {
    return header().thenApply(header -> Body.of(new AuthStatusResponse(header, context.access.isOn())));
  }

  private CompletionStage<Optional<ResponseHeader>> header() {
    return context.pages.state(Kind.STALE_QUERY).thenApply(state -> context.header(state.revision()));
  }
}
