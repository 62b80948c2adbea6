package io.flotilla.raft.actor;

import io.flotilla.codec.Since;

/** A replica's status, and how much of its {@link ReplicaStatus#stateSizeBytes} is in the files of its records. */
@Since(2)
public record SizedStatus(ReplicaStatus status, long diskBytes) {}
