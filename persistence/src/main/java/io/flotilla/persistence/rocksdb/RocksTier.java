package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.rocksdb.JournalStore.Deletion;
import io.flotilla.persistence.segment.EventWrite;
import io.flotilla.persistence.segment.LowerTier;
import io.flotilla.persistence.segment.SegmentList;
import io.flotilla.persistence.segment.SerializedEvent;
import java.util.List;
import java.util.Optional;

/** The database as the segments see it. Its changes bypass the {@link GroupSyncWriter}, so they must run as a step of that writer. */
record RocksTier(RocksDatabase database) implements LowerTier {
  @Override
  public Optional<SegmentList> segmentList() {
    byte[] key = KeyLayout.segmentList();
    return database.get(key).map(record -> Checksum.decode(() -> database.directory() + ", the list of segments", key, record, SegmentList.CODEC));
  }

  @Override
  public void save(SegmentList list) {
    byte[] key = KeyLayout.segmentList();
    database.writeDurably(batch -> batch.put(key, Checksum.add(key, SegmentList.CODEC.encode(list))));
  }

  @Override
  public long floorOf(String persistenceId) {
    return floorOf(persistenceId, deletion(persistenceId));
  }

  @Override
  public void take(List<EventWrite> writes) {
    database.writeDurably(batch -> {
      for (EventWrite write : writes) {
        for (SerializedEvent event : write.events()) {
          byte[] key = KeyLayout.event(write.persistenceId(), event.sequenceNr());
          batch.put(key, Checksum.add(key, SegmentEvents.asRecord(write.persistenceId(), event)));
        }
      }
    });
  }

  /** The number of the id's last event in the database, or else of its last deleted one. The scan avoids the tombstones of the deleted ones. */
  long floorOf(String persistenceId, Deletion deletion) {
    long[] floor = {deletion.upToSequenceNr()};
    database.scanBackwards(KeyLayout.event(persistenceId, floor[0] + 1), KeyLayout.event(persistenceId, Long.MAX_VALUE), (key, _) -> {
      floor[0] = KeyLayout.sequenceNr(key);
      return false;
    });
    return floor[0];
  }

  Deletion deletion(String persistenceId) {
    byte[] key = KeyLayout.deletion(persistenceId);
    return database.get(key)
        .map(record -> Checksum.decode(() -> database.directory() + ", deletions of " + persistenceId, key, record, Deletion.CODEC))
        .orElse(Deletion.NONE);
  }
}
