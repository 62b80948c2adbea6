package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A query that concerns transactions. */
public sealed interface VoteQuery extends KvQuery {
  /** Reads a part of a batch without locking it. The reply is a {@link Vote.Reply}: no, if a key is locked or has changed after the revision. */
  record ReadPart(KvRequest.ReadingBatch read, Findings.Positions positions, Optional<Long> unchangedAfter) implements VoteQuery {}

  /** Waits until nothing blocks the keys that are reserved for this owner. The reply is empty. */
  record AwaitTurn(UUID owner) implements VoteQuery {}

  /** Asks for the votes that their coordinators should have finished by now. The reply is {@link Overdue}. */
  record ListOverdue() implements VoteQuery {}

  record Overdue(List<OverdueVote> votes) {
    public static final RecordCodec<Overdue> CODEC = RecordCodec.of(Overdue.class);
  }

  /** {@code lockedKeys} has only the first few keys, and none if the part is committed. */
  record OverdueVote(List<Part> parts, long ageMillis, List<Key> lockedKeys) {
    public UUID transaction() {
      return parts.getFirst().transaction();
    }
  }
}
