package io.flotilla.etcd.gateway;

import java.time.Duration;
import java.util.Optional;

/**
 * What a client sends beside its requests.
 *
 * @param address that of the client, for the audit log
 * @param certificateName the common name in the client's certificate
 * @param requiresLeader whether the call must fail if the node has lost the group's leader
 */
public record Metadata(String address, Optional<String> token, Optional<String> certificateName, boolean requiresLeader,
    Optional<Duration> timeout) {
  public static final Metadata NONE = new Metadata("", Optional.empty(), Optional.empty(), false, Optional.empty());
}
