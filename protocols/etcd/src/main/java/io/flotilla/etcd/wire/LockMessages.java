package io.flotilla.etcd.wire;

import java.util.Optional;

/** The messages of the services Lock and Election. */
public final class LockMessages {
  private LockMessages() {}

  public record LockRequest(@Field(1) byte[] name, @Field(2) long lease) implements Request {}

  public record LockResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) byte[] key) {}

  public record UnlockRequest(@Field(1) byte[] key) implements Request {}

  public record LeaderKey(@Field(1) byte[] name, @Field(2) byte[] key, @Field(3) long rev, @Field(4) long lease) {}

  public record CampaignRequest(@Field(1) byte[] name, @Field(2) long lease, @Field(3) byte[] value) implements Request {}

  public record CampaignResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) Optional<LeaderKey> leader) {}

  public record ProclaimRequest(@Field(1) Optional<LeaderKey> leader, @Field(2) byte[] value) implements Request {}

  public record ResignRequest(@Field(1) Optional<LeaderKey> leader) implements Request {}

  public record LeaderRequest(@Field(1) byte[] name) implements Request {}

  public record ObserveRequest(@Field(1) byte[] name) implements Request {}

  public record LeaderResponse(@Field(1) Optional<ResponseHeader> header, @Field(KV) Optional<KeyValue> kv) {
    public static final int KV = 2;
  }
}
