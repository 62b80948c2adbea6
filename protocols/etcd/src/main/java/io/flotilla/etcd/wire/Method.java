package io.flotilla.etcd.wire;

import io.flotilla.etcd.wire.ClusterMessages.AlarmRequest;
import io.flotilla.etcd.wire.ClusterMessages.AlarmResponse;
import io.flotilla.etcd.wire.ClusterMessages.AuthStatusRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthStatusResponse;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateResponse;
import io.flotilla.etcd.wire.ClusterMessages.DefragmentRequest;
import io.flotilla.etcd.wire.ClusterMessages.HashKvRequest;
import io.flotilla.etcd.wire.ClusterMessages.HashKvResponse;
import io.flotilla.etcd.wire.ClusterMessages.MemberListRequest;
import io.flotilla.etcd.wire.ClusterMessages.MemberListResponse;
import io.flotilla.etcd.wire.ClusterMessages.MoveLeaderRequest;
import io.flotilla.etcd.wire.ClusterMessages.SnapshotRequest;
import io.flotilla.etcd.wire.ClusterMessages.SnapshotResponse;
import io.flotilla.etcd.wire.ClusterMessages.StatusRequest;
import io.flotilla.etcd.wire.ClusterMessages.StatusResponse;
import io.flotilla.etcd.wire.HealthMessages.HealthCheckRequest;
import io.flotilla.etcd.wire.HealthMessages.HealthCheckResponse;
import io.flotilla.etcd.wire.KvMessages.CompactionRequest;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeRequest;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeResponse;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.PutResponse;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.KvMessages.TxnResponse;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseKeepAliveRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseLeasesRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseLeasesResponse;
import io.flotilla.etcd.wire.LeaseMessages.LeaseResponse;
import io.flotilla.etcd.wire.LeaseMessages.LeaseRevokeRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseTimeToLiveRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseTimeToLiveResponse;
import io.flotilla.etcd.wire.LockMessages.CampaignRequest;
import io.flotilla.etcd.wire.LockMessages.CampaignResponse;
import io.flotilla.etcd.wire.LockMessages.LeaderRequest;
import io.flotilla.etcd.wire.LockMessages.LeaderResponse;
import io.flotilla.etcd.wire.LockMessages.LockRequest;
import io.flotilla.etcd.wire.LockMessages.LockResponse;
import io.flotilla.etcd.wire.LockMessages.ObserveRequest;
import io.flotilla.etcd.wire.LockMessages.ProclaimRequest;
import io.flotilla.etcd.wire.LockMessages.ResignRequest;
import io.flotilla.etcd.wire.LockMessages.UnlockRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls that the service offers, with their paths in gRPC and in the JSON gateway. */
public enum Method {
  RANGE("etcdserverpb.KV/Range", "kv/range", RangeRequest.class, RangeResponse.class),
  PUT("etcdserverpb.KV/Put", "kv/put", PutRequest.class, PutResponse.class),
  DELETE_RANGE("etcdserverpb.KV/DeleteRange", "kv/deleterange", DeleteRangeRequest.class, DeleteRangeResponse.class),
  TXN("etcdserverpb.KV/Txn", "kv/txn", TxnRequest.class, TxnResponse.class),
  COMPACT("etcdserverpb.KV/Compact", "kv/compaction", CompactionRequest.class, Done.class),
  WATCH("etcdserverpb.Watch/Watch", "watch", WatchRequest.class, WatchResponse.class),
  LEASE_GRANT("etcdserverpb.Lease/LeaseGrant", "lease/grant", LeaseGrantRequest.class, LeaseResponse.class),
  LEASE_REVOKE("etcdserverpb.Lease/LeaseRevoke", "lease/revoke", LeaseRevokeRequest.class, Done.class),
  LEASE_KEEP_ALIVE("etcdserverpb.Lease/LeaseKeepAlive", "lease/keepalive", LeaseKeepAliveRequest.class,
      LeaseResponse.class),
  LEASE_TIME_TO_LIVE("etcdserverpb.Lease/LeaseTimeToLive", "lease/timetolive", LeaseTimeToLiveRequest.class,
      LeaseTimeToLiveResponse.class),
  LEASE_LEASES("etcdserverpb.Lease/LeaseLeases", "lease/leases", LeaseLeasesRequest.class, LeaseLeasesResponse.class),
  LOCK("v3lockpb.Lock/Lock", "lock/lock", LockRequest.class, LockResponse.class),
  UNLOCK("v3lockpb.Lock/Unlock", "lock/unlock", UnlockRequest.class, Done.class),
  CAMPAIGN("v3electionpb.Election/Campaign", "election/campaign", CampaignRequest.class, CampaignResponse.class),
  PROCLAIM("v3electionpb.Election/Proclaim", "election/proclaim", ProclaimRequest.class, Done.class),
  LEADER("v3electionpb.Election/Leader", "election/leader", LeaderRequest.class, LeaderResponse.class),
  OBSERVE("v3electionpb.Election/Observe", "election/observe", ObserveRequest.class, LeaderResponse.class),
  RESIGN("v3electionpb.Election/Resign", "election/resign", ResignRequest.class, Done.class),
  MEMBER_LIST("etcdserverpb.Cluster/MemberList", "cluster/member/list", MemberListRequest.class, MemberListResponse.class),
  STATUS("etcdserverpb.Maintenance/Status", "maintenance/status", StatusRequest.class, StatusResponse.class),
  ALARM("etcdserverpb.Maintenance/Alarm", "maintenance/alarm", AlarmRequest.class, AlarmResponse.class),
  DEFRAGMENT("etcdserverpb.Maintenance/Defragment", "maintenance/defragment", DefragmentRequest.class, Done.class),
  HASH_KV("etcdserverpb.Maintenance/HashKV", "maintenance/hashkv", HashKvRequest.class, HashKvResponse.class),
  SNAPSHOT("etcdserverpb.Maintenance/Snapshot", "maintenance/snapshot", SnapshotRequest.class, SnapshotResponse.class),
  MOVE_LEADER("etcdserverpb.Maintenance/MoveLeader", "maintenance/transfer-leadership", MoveLeaderRequest.class, Done.class),
  AUTHENTICATE("etcdserverpb.Auth/Authenticate", "auth/authenticate", AuthenticateRequest.class,
      AuthenticateResponse.class),
  AUTH_STATUS("etcdserverpb.Auth/AuthStatus", "auth/status", AuthStatusRequest.class, AuthStatusResponse.class),
  HEALTH_CHECK("grpc.health.v1.Health/Check", "health/check", HealthCheckRequest.class, HealthCheckResponse.class),
  HEALTH_WATCH("grpc.health.v1.Health/Watch", "health/watch", HealthCheckRequest.class, HealthCheckResponse.class);

  private static final Map<String, Method> BY_GRPC_PATH = byPath(Method::grpcPath);
  private static final Map<String, Method> BY_JSON_PATH = byPath(Method::jsonPath);

  private final String title;
  private final String grpcPath;
  private final String jsonPath;
  private final Class<? extends Request> request;
  private final Class<? extends Record> response;

  Method(String grpcName, String jsonName, Class<? extends Request> request, Class<? extends Record> response) {
    this.title = grpcName.substring(grpcName.indexOf('/') + 1);
    this.grpcPath = "/" + grpcName;
    this.jsonPath = "/v3/" + jsonName;
    this.request = request;
    this.response = response;
  }

  private static Map<String, Method> byPath(Function<Method, String> path) {
    return Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(path, method -> method));
  }

  public static Optional<Method> ofGrpcPath(String path) {
    return Optional.ofNullable(BY_GRPC_PATH.get(path));
  }

  /** Also knows the older spellings of the paths. */
  public static Optional<Method> ofJsonPath(String path) {
    return Optional.ofNullable(BY_JSON_PATH.get(path.replace("/v3beta/", "/v3/").replace("/kv/lease/", "/lease/")));
  }

  /** The answer to any other path. It names Flotilla's command if there is one. */
  public static EtcdError refusalOf(String path) {
    String lower = path.toLowerCase(Locale.ROOT);
    String advice = Stream.of(Map.entry("auth", "access"), Map.entry("member", "nodes"), Map.entry("downgrade", "upgrade"))
        .filter(subject -> lower.contains(subject.getKey())).findFirst()
        .map(subject -> "; use 'flotilla %s'".formatted(subject.getValue())).orElse("");
    return EtcdError.unsupported("this call is not offered" + advice);
  }

  /** The name without the service, such as {@code Put}. */
  public String title() {
    return title;
  }

  public String grpcPath() {
    return grpcPath;
  }

  public String jsonPath() {
    return jsonPath;
  }

  public Class<? extends Request> request() {
    return request;
  }

  public Class<? extends Record> response() {
    return response;
  }

  public boolean hasManyRequests() {
    return this == WATCH || this == LEASE_KEEP_ALIVE;
  }

  public boolean hasManyResponses() {
    return hasManyRequests() || this == OBSERVE || this == SNAPSHOT || this == HEALTH_WATCH;
  }

  /** Whether a call may last for any time, even in a healthy cluster. */
  public boolean mayWait() {
    return hasManyResponses() || this == LOCK || this == CAMPAIGN;
  }
}
