package io.flotilla.etcd.gateway;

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
import io.flotilla.etcd.wire.HealthMessages.HealthCheckRequest;
import io.flotilla.etcd.wire.HealthMessages.HealthCheckResponse;
import io.flotilla.etcd.wire.HealthMessages.ServingStatus;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.ResponseHeader;
import io.flotilla.raft.actor.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** The services Cluster, Maintenance, Auth and Health. As in etcd, most of their calls are answered even without a majority. */
final class ClusterCalls {
  private static final EtcdError UNKNOWN_SERVICE = new EtcdError(Code.NOT_FOUND, "unknown service");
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
      SortedMap<String, String> addresses = node.directory().latest().addresses();
      List<Member> members = known.in(addresses.keySet()).entrySet().stream()
          .map(member -> memberOf(member.getKey(), member.getValue(), addresses.get(member.getKey()))).toList();
      return Body.of(new MemberListResponse(context.header(known.revision()), members));
    });
  }

  /** The nodes speak no HTTP with each other, but etcd's tools refuse a peer's URL with another scheme. */
  private static Member memberOf(String id, String clientUrl, String address) {
    String peerUrl = (clientUrl.startsWith("https:") ? "https://" : "http://") + address;
    return new Member(Replicas.memberIdOf(id), id, List.of(peerUrl), List.of(clientUrl));
  }

  CompletionStage<Body> status(Call call) {
    Access.Rights _ = context.rightsOf(call);
    return context.pages.state(Kind.STALE_QUERY).thenCombine(context.leadership.refresh(context.self), (state, replica) -> {
      long leader = replica.flatMap(ReplicaStatus::leaderId).map(peer -> Replicas.memberIdOf(peer.node())).orElse(0L);
      long sizeBytes = Math.max(1, state.usage().storedBytes()); // etcdctl 3.6 divides by it.
      return Body.of(new StatusResponse(context.header(state.revision()), ClusterMessages.VERSION, sizeBytes, leader,
          replica.map(ReplicaStatus::commitIndex).orElse(0L), replica.map(ReplicaStatus::term).orElse(0L),
          replica.map(ReplicaStatus::lastApplied).orElse(0L),
          leader == 0 ? List.of(EtcdError.NO_LEADER.message()) : List.of(), sizeBytes, sizeBytes + node.roomBytes()));
    });
  }

  CompletionStage<Body> alarm(Call call, AlarmRequest request) {
    NO_ALARMS.unless(request.action() == AlarmAction.GET || request.action() == AlarmAction.DEACTIVATE);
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

  /** As in etcd, a node that answers is serving, with or without a leader. A stream stays open until the node stops. */
  CompletionStage<Void> health(Call call, HealthCheckRequest request) {
    boolean isKnown = request.service().isEmpty();
    Body answer = Body.of(new HealthCheckResponse(isKnown ? ServingStatus.SERVING : ServingStatus.SERVICE_UNKNOWN));
    if (call.method == Method.HEALTH_WATCH) {
      return call.send(answer);
    }
    UNKNOWN_SERVICE.unless(isKnown);
    return call.finish(answer);
  }

  private CompletionStage<Optional<ResponseHeader>> header() {
    return context.pages.state(Kind.STALE_QUERY).thenApply(state -> context.header(state.revision()));
  }
}
