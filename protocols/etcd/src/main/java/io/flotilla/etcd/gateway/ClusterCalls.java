package io.flotilla.etcd.gateway;

import io.flotilla.cluster.Contact;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.store.EtcdQuery.GetMembers;
import io.flotilla.etcd.store.EtcdReply.Members;
import io.flotilla.etcd.wire.ClusterMessages;
import io.flotilla.etcd.wire.ClusterMessages.AlarmAction;
import io.flotilla.etcd.wire.ClusterMessages.AlarmMember;
import io.flotilla.etcd.wire.ClusterMessages.AlarmRequest;
import io.flotilla.etcd.wire.ClusterMessages.AlarmResponse;
import io.flotilla.etcd.wire.ClusterMessages.AlarmType;
import io.flotilla.etcd.wire.ClusterMessages.AuthStatusResponse;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateResponse;
import io.flotilla.etcd.wire.ClusterMessages.Member;
import io.flotilla.etcd.wire.ClusterMessages.MemberListRequest;
import io.flotilla.etcd.wire.ClusterMessages.MemberListResponse;
import io.flotilla.etcd.wire.ClusterMessages.StatusResponse;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.HealthMessages.HealthCheckRequest;
import io.flotilla.etcd.wire.HealthMessages.HealthCheckResponse;
import io.flotilla.etcd.wire.HealthMessages.ServingStatus;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.ResponseHeader;
import io.flotilla.raft.actor.ReplicaStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** The services Cluster, Maintenance, Auth and Health. As in etcd, most of their calls are answered even without a majority. */
final class ClusterCalls {
  private static final EtcdError UNKNOWN_SERVICE = new EtcdError(Code.NOT_FOUND, "unknown service");
  private static final EtcdError CANNOT_RAISE = EtcdError.unsupported("a client cannot raise an alarm");
  private static final EtcdError STILL_FULL = EtcdError.ofFlotilla(Code.FAILED_PRECONDITION,
      "the member's disk or store is still full; the alarm ends by itself once there is room");
  private static final EtcdError STILL_CORRUPT = EtcdError.ofFlotilla(Code.FAILED_PRECONDITION,
      "the alarm ends by itself once the replica is repaired and a check has passed; see: flotilla status");

  private final GatewayContext context;
  private final NodeContext node;
  /** The streams that watch the health, with the status that each was last sent. */
  private final Map<Call, ServingStatus> healthWatches = new LinkedHashMap<>();

  ClusterCalls(GatewayContext context) {
    this.context = context;
    node = context.node;
  }

  /** It needs no name, because Patroni asks for the members before it logs in. */
  CompletionStage<Body> members(MemberListRequest request) {
    return context.pages.ask(new GetMembers(), request.linearizable() ? Kind.QUERY : Kind.STALE_QUERY).thenApply(reply -> {
      Members known = (Members) reply;
      SortedMap<String, String> addresses = new TreeMap<>(node.directory().latest().addresses());
      addresses.values().removeIf(Contact::isUnknown); // In a copy of a cluster, their URLs lead to the original.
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
    return context.self.adopt(context.alarms.own()).thenCompose(own -> statusWith(own.types()));
  }

  private CompletionStage<Body> statusWith(List<AlarmType> alarms) {
    return context.pages.serializableState().thenCombine(context.leadership.refresh(context.self), (state, replica) -> {
      long leader = replica.flatMap(ReplicaStatus::leaderId).map(peer -> Replicas.memberIdOf(peer.node())).orElse(0L);
      long sizeBytes = Math.max(1, state.usage().storedBytes()); // etcdctl 3.6 divides by it.
      return Body.of(new StatusResponse(context.header(state.revision()), ClusterMessages.VERSION, sizeBytes, leader,
          replica.map(ReplicaStatus::commitIndex).orElse(0L), replica.map(ReplicaStatus::term).orElse(0L),
          replica.map(ReplicaStatus::lastApplied).orElse(0L),
          errors(leader != 0, alarms), sizeBytes, sizeBytes + node.roomBytes()));
    });
  }

  private List<String> errors(boolean hasLeader, List<AlarmType> alarms) {
    List<String> errors = new ArrayList<>();
    if (!hasLeader) {
      errors.add(EtcdError.NO_LEADER.message());
    }
    for (AlarmType alarm : alarms) {
      errors.add("memberID:" + Replicas.memberIdOf(node.self().id()) + " alarm:" + alarm + " "); // etcd's text ends with a space.
    }
    context.replicas.ownStall().ifPresent(stall -> errors.add(stall.message()));
    return errors;
  }

  /** An alarm lasts as long as its cause, so it can be neither raised nor disarmed. */
  CompletionStage<Body> alarm(Call call, AlarmRequest request) {
    CANNOT_RAISE.unless(request.action() == AlarmAction.GET || request.action() == AlarmAction.DEACTIVATE);
    Access.Rights _ = context.rightsOf(call);
    return context.self.adopt(context.alarms.ofAll()).thenCombine(header(), (alarms, header) -> {
      if (request.action() == AlarmAction.DEACTIVATE) {
        EtcdError refusal = request.alarm() == AlarmType.CORRUPT ? STILL_CORRUPT : STILL_FULL;
        refusal.unless(!alarms.all().contains(new AlarmMember(request.memberId(), request.alarm())));
        return Body.of(new AlarmResponse(header, List.of()));
      }
      return Body.of(new AlarmResponse(header, alarms.listedAt(node.self().id()).stream()
          .filter(found -> request.alarm() == AlarmType.NONE || request.alarm() == found.alarm()).toList()));
    });
  }

  CompletionStage<Body> authenticate(AuthenticateRequest request) {
    String token = context.access.authenticate(request.name(), request.password());
    return header().thenApply(header -> Body.of(new AuthenticateResponse(header, token)));
  }

  CompletionStage<Body> authStatus() {
    return header().thenApply(header -> Body.of(new AuthStatusResponse(header, context.access.isOn())));
  }

  /** As in etcd, a node is serving even without a leader. A stalled one is not. A stream stays open until the node stops. */
  CompletionStage<Void> health(Call call, HealthCheckRequest request) {
    boolean isKnown = request.service().isEmpty();
    ServingStatus status = isKnown ? servingStatus() : ServingStatus.SERVICE_UNKNOWN;
    Body answer = Body.of(new HealthCheckResponse(status));
    if (call.method == Method.HEALTH_WATCH) {
      if (isKnown) {
        call.onEnd(_ -> healthWatches.remove(call));
        healthWatches.put(call, status);
      }
      return call.send(answer);
    }
    UNKNOWN_SERVICE.unless(isKnown);
    return call.finish(answer);
  }

  void onTick() {
    if (healthWatches.isEmpty()) {
      return;
    }
    ServingStatus status = servingStatus();
    List<Call> outdated = healthWatches.keySet().stream().filter(call -> healthWatches.get(call) != status).toList();
    healthWatches.replaceAll((_, _) -> status);
    outdated.forEach(call -> context.self.ignoreErrors(call.send(Body.of(new HealthCheckResponse(status)))));
  }

  private ServingStatus servingStatus() {
    return context.replicas.ownStall().isPresent() ? ServingStatus.NOT_SERVING : ServingStatus.SERVING;
  }

  private CompletionStage<Optional<ResponseHeader>> header() {
    return context.pages.serializableState().thenApply(state -> context.header(state.revision()));
  }
}
