package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.segment.SegmentFolder;
import io.flotilla.persistence.segment.SegmentLog;
import io.flotilla.persistence.segment.SegmentScan;
import io.flotilla.persistence.segment.SegmentSettings;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/** The database and the segments of a data folder, which are opened and closed together. */
record JournalFiles(RocksDatabase database, SegmentFolder folder, SegmentLog segments) implements AutoCloseable {
  /** Verifies both before it changes either. It fails like {@link RocksDatabase#open}. */
  static JournalFiles open(PersistenceSettings settings, int segmentBytes, boolean wantsDirectIo) {
    // Without syncs, a direct write would wait for the disk for nothing.
    SegmentFolder folder = new SegmentFolder(settings.directory(), wantsDirectIo && settings.fsync());
    List<SegmentScan> scans = new ArrayList<>(1);
    if (DatabaseCheck.isNew(RocksDatabase.folderIn(settings.directory()))) {
      SegmentScan.withoutDatabase(folder).throwIfDamaged();
    }
    RocksDatabase database = RocksDatabase.open(settings, unchanged -> {
      scans.add(SegmentScan.of(folder, new RocksTier(unchanged)));
      scans.getFirst().throwIfDamaged();
    });
    try {
      RocksTier lower = new RocksTier(database);
      SegmentScan scan = scans.isEmpty() ? SegmentScan.of(folder, lower) : scans.getFirst();
      return new JournalFiles(database, folder,
          SegmentLog.recover(scan, lower, new SegmentSettings(segmentBytes, settings.fsync()), new SecureRandom()));
    } catch (RuntimeException failure) {
      database.close();
      throw failure;
    }
  }

  @Override
  public void close() {
    try (database) {
      segments.close();
    } catch (UncheckedIOException e) {
      // Nothing is lost: the next start finds the end, as after a crash.
      RocksOptions.LOG.warn("Could not seal the journal's last segment: {}", e.getMessage());
    }
  }
}
