package io.flotilla.persistence.rocksdb;

import io.flotilla.os.DurableFiles;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects the files of a leader's snapshot in a folder, one after the other. */
final class IncomingFolder implements RecordDatabases.Incoming {
  /** The names come from another node, and must not lead out of the folder. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,63}");

  private final RocksRecords records;
  private final Path folder;
  private Optional<Path> unsynced = Optional.empty();
  private long sizeBytes;

  IncomingFolder(RocksRecords records, Path folder) throws IOException {
    this.records = records;
    this.folder = Files.createDirectory(folder);
  }

  /** Syncs each file when the next one begins. One sync of all files at the end would stall the journal's writes. */
  @Override
  public void append(String name, byte[] bytes) throws IOException {
    if (!NAME.matcher(name).matches()) {
      throw new IOException("The leader's snapshot has a file whose name no database uses");
    }
    sizeBytes += bytes.length;
    records.reserve().requireRoomForSnapshot(sizeBytes);
    Path file = folder.resolve(name);
    if (!unsynced.equals(Optional.of(file))) {
      syncLatest();
      unsynced = Optional.of(file);
    }
    try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
      out.write(bytes);
    }
  }

  @Override
  public SnapshotFiles finish() throws IOException {
    syncLatest();
    DurableFiles.sync(folder);
    return records.verified(folder);
  }

  private void syncLatest() throws IOException {
    if (unsynced.isPresent()) {
      DurableFiles.sync(unsynced.get());
    }
  }

  @Override
  public void discard() {
    records.folders().delete(folder);
  }
}
