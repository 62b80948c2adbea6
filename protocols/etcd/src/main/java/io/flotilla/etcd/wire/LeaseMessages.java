package io.flotilla.etcd.wire;

import java.util.List;
import java.util.Optional;

/** The messages of the service Lease. Times are in seconds. */
public final class LeaseMessages {
  private LeaseMessages() {}

  /** An entry in the list of leases. */
  public record LeaseReference(@Field(value = 1, name = "ID") long id) {}

  /** A lease in etcd's database. {@code remainingTtl} is 0 unless etcd has made a checkpoint. */
  public record StoredLease(@Field(1) long id, @Field(2) long ttl, @Field(3) long remainingTtl) {}

  public record LeaseGrantRequest(@Field(value = 1, name = "TTL") long ttl, @Field(value = 2, name = "ID") long id)
      implements Request {}

  public record LeaseRevokeRequest(@Field(value = 1, name = "ID") long id) implements Request {}

  public record LeaseKeepAliveRequest(@Field(value = 1, name = "ID") long id) implements Request {}

  /** The response to a grant and to a renewal. */
  public record LeaseResponse(@Field(1) Optional<ResponseHeader> header, @Field(value = 2, name = "ID") long id,
      @Field(value = 3, name = "TTL") long ttl) {}

  public record LeaseTimeToLiveRequest(@Field(value = 1, name = "ID") long id, @Field(2) boolean keys) implements Request {}

  public record LeaseTimeToLiveResponse(@Field(1) Optional<ResponseHeader> header, @Field(value = 2, name = "ID") long id,
      @Field(value = 3, name = "TTL") long ttl, @Field(value = 4, name = "grantedTTL") long grantedTtl,
      @Field(5) List<byte[]> keys) {}

  public record LeaseLeasesRequest() implements Request {}

  public record LeaseLeasesResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) List<LeaseReference> leases) {}
}
