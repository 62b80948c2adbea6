package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.rocksdb.JournalStore.Deletion;
import io.flotilla.persistence.segment.EventWrite;
import io.flotilla.persistence.segment.LowerTier;
import io.flotilla.persistence.segment.SegmentList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A database that is only read, and may be damaged. A damaged record counts as absent, so that it costs only the events that need it. */
final class SalvagedTier implements LowerTier {
  private final RocksTier tier;
  private Optional<String> damage = Optional.empty();

  SalvagedTier(RocksDatabase database) {
    this.tier = new RocksTier(database);
  }

  /** The first damage that a read has found. */
  Optional<String> damage() {
    return damage;
  }

  @Override
  public Optional<SegmentList> segmentList() {
    return readOr(tier::segmentList, Optional.empty());
  }

  @Override
  public long floorOf(String persistenceId) {
    Deletion deletion = readOr(() -> tier.deletion(persistenceId), Deletion.NONE);
    return readOr(() -> tier.floorOf(persistenceId, deletion), deletion.upToSequenceNr());
  }

  private <T> T readOr(Supplier<T> read, T absent) {
    try {
      return read.get();
    } catch (CorruptedDataException e) {
      damage = damage.or(() -> Optional.of(e.getMessage()));
      return absent;
    }
  }

  @Override
  public void save(SegmentList list) {
    throw new UnsupportedOperationException("a salvage changes no file");
  }

  @Override
  public void take(List<EventWrite> writes) {
    throw new UnsupportedOperationException("a salvage changes no file");
  }
}
