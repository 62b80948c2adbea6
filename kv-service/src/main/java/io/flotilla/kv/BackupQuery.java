package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A query of a backup or a restore. */
public sealed interface BackupQuery extends KvQuery {
  /** The reply is a {@link BackupState}. */
  @Since(2)
  record GetBackupState() implements BackupQuery {}

  /** Reads keys of the range from the view of this backup, from this one on. The reply is a {@link Page}. */
  @Since(2)
  record ReadCut(UUID id, KeyRange range, Key from) implements BackupQuery {}

  /** The reply to {@link ReadCut}. */
  sealed interface Page {
    RecordCodec<Page> CODEC = RecordCodec.of(Page.class);
  }

  /** {@code next} is the first key of the range that did not fit. */
  @Since(2)
  record Keys(List<SavedKey> keys, Optional<Key> next) implements Page {}

  /** The replica has no view of this backup. */
  @Since(2)
  record NoView(String reason) implements Page {}
}
