package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.segment.UpperTier;
import java.util.OptionalLong;

/** For tests of the database alone. */
final class NoSegments implements UpperTier {
  @Override
  public OptionalLong lastSequenceNr(String persistenceId) {
    return OptionalLong.empty();
  }

  @Override
  public void onDeleted(String persistenceId, long upToSequenceNr) {}
}
