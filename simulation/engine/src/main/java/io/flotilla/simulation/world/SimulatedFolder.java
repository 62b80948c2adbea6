package io.flotilla.simulation.world;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files of one snapshot. Most are never sent, so their bytes are computed only when they are read. */
final class SimulatedFolder implements SnapshotFiles {
  private final SimulatedRecords disk;
  private final String persistenceId;
  private final CopyOnWriteTree<byte[]> records;
  private SortedMap<String, byte[]> files = Collections.emptySortedMap();
  private boolean isDeleted;

  SimulatedFolder(SimulatedRecords disk, String persistenceId, CopyOnWriteTree<byte[]> records) {
    this.disk = disk;
    this.persistenceId = persistenceId;
    this.records = records;
  }

  @Override
  public SortedMap<String, Long> sizes() throws IOException {
    SortedMap<String, Long> sizes = new TreeMap<>();
    files().forEach((name, bytes) -> sizes.put(name, (long) bytes.length));
    return sizes;
  }

  @Override
  public byte[] read(String name, long offset, int length) throws IOException {
    byte[] file = files().get(name);
    if (file == null || offset + length > file.length) {
      throw SimulatedRecords.misuse("a snapshot of %s has no %d bytes at %d of %s".formatted(persistenceId, length, offset, name));
    }
    return Arrays.copyOfRange(file, (int) offset, (int) offset + length);
  }

  private SortedMap<String, byte[]> files() throws IOException {
    disk.requireBlocking();
    requireExisting();
    if (files.isEmpty()) {
      files = RecordFiles.encode(records);
    }
    return files;
  }

  @Override
  public RecordDatabase open() throws IOException {
    requireExisting();
    return disk.open(persistenceId, records.copy());
  }

  /** The same files on another disk. */
  SimulatedFolder copyTo(SimulatedRecords other) {
    return new SimulatedFolder(other, persistenceId, records);
  }

  void requireExisting() throws IOException {
    if (isDeleted) {
      throw SimulatedRecords.misuse("the folder of a snapshot of " + persistenceId + " is deleted");
    }
  }

  void delete() {
    isDeleted = true;
  }
}
