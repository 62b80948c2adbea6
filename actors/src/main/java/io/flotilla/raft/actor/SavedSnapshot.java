package io.flotilla.raft.actor;

import io.flotilla.raft.Membership;

/** A durable snapshot of this replica. The snapshot store has it under {@code sequenceNr}. */
record SavedSnapshot(long lastIncludedIndex, long lastIncludedTerm, Membership membership, long sequenceNr, boolean hasFiles) {}
