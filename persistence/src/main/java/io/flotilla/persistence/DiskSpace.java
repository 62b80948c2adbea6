package io.flotilla.persistence;

/** The disk of a node's data folder, for the work that frees its space. Thread-safe. */
public interface DiskSpace {
  /** How much a snapshot may write. Blocks. */
  long spareBytes();

  /** Gives up the reserved space, unless the disk has room for more data. Blocks. */
  void releaseReserve();

  /** Frees the space of deleted events and snapshots. Blocks for some seconds at most, unless the disk is slow. */
  CompactionStep compactJournal();
}
