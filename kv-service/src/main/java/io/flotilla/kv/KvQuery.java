package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;

/** A query to a group that serves keys. */
public sealed interface KvQuery
    permits KvRequest.Read, MoveQuery, VoteQuery, BackupQuery, ChangesQuery, StoreStatistics.Query, CacheHold.AwaitWanted {
  RecordCodec<KvQuery> CODEC = RecordCodec.of(KvQuery.class);
}
