package io.flotilla.etcd.wire;

/** A message that a client sends. Each {@link Method} has its own record. */
public sealed interface Request permits KvMessages.KeyRequest, KvMessages.CompactionRequest,
    WatchMessages.WatchRequest,
    LeaseMessages.LeaseGrantRequest, LeaseMessages.LeaseRevokeRequest, LeaseMessages.LeaseKeepAliveRequest,
    LeaseMessages.LeaseTimeToLiveRequest, LeaseMessages.LeaseLeasesRequest,
    LockMessages.LockRequest, LockMessages.UnlockRequest, LockMessages.CampaignRequest, LockMessages.ProclaimRequest,
    LockMessages.LeaderRequest, LockMessages.ObserveRequest, LockMessages.ResignRequest,
    ClusterMessages.MemberListRequest, ClusterMessages.StatusRequest, ClusterMessages.AlarmRequest,
    ClusterMessages.DefragmentRequest, ClusterMessages.AuthenticateRequest, ClusterMessages.AuthStatusRequest,
    ClusterMessages.SnapshotRequest, ClusterMessages.MoveLeaderRequest, ClusterMessages.HashKvRequest,
    HealthMessages.HealthCheckRequest {}
