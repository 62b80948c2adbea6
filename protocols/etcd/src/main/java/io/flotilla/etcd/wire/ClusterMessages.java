package io.flotilla.etcd.wire;

import java.util.List;
import java.util.Optional;

/** The messages of the services Cluster, Maintenance and Auth. Fields that Flotilla never sets are left out. */
public final class ClusterMessages {
  /** Kubernetes trusts progress requests only from 3.5.13 on, and Patroni parses each part as a number. */
  public static final String VERSION = "3.6.0";

  private ClusterMessages() {}

  public enum AlarmAction { GET, ACTIVATE, DEACTIVATE, UNKNOWN }

  public enum AlarmType { NONE, NOSPACE, CORRUPT, UNKNOWN }

  public record MemberListRequest(@Field(1) boolean linearizable) implements Request {}

  public record Member(@Field(value = 1, name = "ID") long id, @Field(2) String name,
      @Field(value = 3, name = "peerURLs") List<String> peerUrls, @Field(value = 4, name = "clientURLs") List<String> clientUrls) {}

  public record MemberListResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) List<Member> members) {}

  public record AlarmRequest(@Field(1) AlarmAction action, @Field(value = 2, name = "memberID") long memberId,
      @Field(3) AlarmType alarm) implements Request {}

  public record AlarmMember(@Field(value = 1, name = "memberID") long memberId, @Field(2) AlarmType alarm) {}

  public record AlarmResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) List<AlarmMember> alarms) {}

  public record DefragmentRequest() implements Request {}

  public record StatusRequest() implements Request {}

  public record StatusResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) String version,
      @Field(value = 3, name = "dbSize") long dbSize, @Field(4) long leader,
      @Field(value = 5, name = "raftIndex") long raftIndex, @Field(value = 6, name = "raftTerm") long raftTerm,
      @Field(value = 7, name = "raftAppliedIndex") long raftAppliedIndex, @Field(8) List<String> errors,
      @Field(value = 9, name = "dbSizeInUse") long dbSizeInUse,
      @Field(value = 12, name = "dbSizeQuota") long dbSizeQuota) {}

  public record HashKvRequest(@Field(1) long revision) implements Request {}

  public record HashKvResponse(@Field(1) Optional<ResponseHeader> header, @Field(value = 2, has32Bits = true) long hash,
      @Field(3) long compactRevision, @Field(4) long hashRevision) {}

  public record SnapshotRequest() implements Request {}

  public record SnapshotResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) long remainingBytes, @Field(3) byte[] blob) {}

  public record MoveLeaderRequest(@Field(value = 1, name = "targetID") long targetId) implements Request {}

  public record AuthenticateRequest(@Field(1) String name, @Field(2) String password) implements Request {}

  public record AuthenticateResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) String token) {}

  public record AuthStatusRequest() implements Request {}

  public record AuthStatusResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) boolean enabled) {}
}
