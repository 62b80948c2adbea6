package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;

/** A query to a group that serves keys. */
public sealed interface KvQuery
    permits KvRequest.Read, MoveQuery, VoteQuery, BackupQuery, ChangesQuery, StoreStatistics.Query, CacheHold.AwaitWanted, KvQuery.GetMeters {
  RecordCodec<KvQuery> CODEC = RecordCodec.of(KvQuery.class);

  /** The reply is the group's {@code Readings}. */
  @Since(6)
  record GetMeters() implements KvQuery {}
}
