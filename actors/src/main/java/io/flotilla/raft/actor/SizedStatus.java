package io.flotilla.raft.actor;

import io.flotilla.codec.Since;
import io.flotilla.raft.Failover;
import java.util.Optional;

/**
 * A replica's status, with its size and its failover.
 *
 * @param diskBytes how much of {@link ReplicaStatus#stateSizeBytes} is in the files of its records
 * @param failover empty unless the replica leads a group with a witness
 * @param lastLogTerm the term of the entry at {@link ReplicaStatus#lastIndex}
 */
@Since(2)
public record SizedStatus(ReplicaStatus status, long diskBytes, Optional<Failover> failover, long lastLogTerm) {}
