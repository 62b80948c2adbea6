package io.flotilla.persistence.rocksdb;

import io.flotilla.os.PrivateFolders;
import io.flotilla.persistence.segment.SegmentFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One {@link DiskReserve} for each of the {@link StoreDisks}. A write needs both disks, so the node is full if either is. Thread-safe. */
final class DiskReserves {
  private final DiskReserve database;
  private final List<DiskReserve> all;

  /** The first is that of the database's disk, and the last that of the segments'. */
  DiskReserves(List<DiskReserve> all) {
    this.database = all.getFirst();
    this.all = all;
  }

  static DiskReserves open(PersistenceSettings settings) {
    try {
      StoreDisks disks = StoreDisks.of(PrivateFolders.create(settings.directory()));
      List<Path> folders = Stream.of(disks.database(), disks.segments()).distinct().toList();
      // A folder may have moved to another disk since the last start.
      Stream.of(settings.directory(), RocksDatabase.folderIn(settings.directory()), SegmentFolder.folderIn(settings.directory()))
          .filter(folder -> !folders.contains(folder)).forEach(DiskReserve::deleteIn);
      return new DiskReserves(folders.stream().map(folder -> DiskReserve.open(folder, settings.diskReserveBytes())).toList());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot use the folder " + settings.directory() + ": " + e, e);
    }
  }

  /** Snapshots, records and compactions use only this disk. */
  DiskReserve ofDatabase() {
    return database;
  }

  /** See {@link DiskReserve#hasRoom}. */
  boolean hasRoom() {
    return database.hasRoom() && all.getLast().hasRoom();
  }

  /** How much more data fits, as of the latest {@link #look}. The log does not grow with the data. */
  long roomBytes() {
    return hasRoom() ? database.roomBytes() : 0;
  }

  /** For a folder on each disk, its {@link DiskReserve#neededBytes}. */
  Map<Path, Long> neededBytes() {
    return all.stream().collect(Collectors.toMap(DiskReserve::folder, DiskReserve::neededBytes));
  }

  void look() {
    all.forEach(DiskReserve::look);
  }

  /** See {@link DiskReserve#release}. */
  void release() {
    all.forEach(DiskReserve::release);
  }
}
