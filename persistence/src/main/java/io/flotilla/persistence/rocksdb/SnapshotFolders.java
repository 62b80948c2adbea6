package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.ContentWithFiles;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Executor;

/** The snapshot store's access to the files that some snapshots have beside their content. Thread-safe. */
final class SnapshotFolders {
  private final RocksRecords records;
  private final RecordFolders folders;
  private final Executor blocking;

  SnapshotFolders(RocksRecords records, Executor blocking) {
    this.records = records;
    this.folders = records.folders();
    this.blocking = blocking;
  }

  /** Takes over files that a checkpoint or a leader has delivered. If that fails, they are deleted. */
  void keep(SnapshotFiles files, long contentId) throws IOException {
    if (!(files instanceof SnapshotFolder folder)) {
      throw new IOException("The files of a snapshot must come from a database of the same node");
    }
    try {
      folders.keep(folder.path(), contentId);
    } catch (IOException e) {
      folders.delete(folder.path());
      throw e;
    }
  }

  /** The content with its files, if it has any. */
  StoredContent addTo(StoredContent content, long contentId) {
    Path folder = folders.snapshot(contentId);
    return Files.isDirectory(folder) ? new ContentWithFiles(content, records.filesIn(folder)) : content;
  }

  /** Deletes in the background, because the journal's thread calls this, and a folder can have thousands of files. */
  void drop(long contentId) {
    Path folder = folders.snapshot(contentId);
    if (Files.isDirectory(folder)) {
      blocking.execute(() -> folders.delete(folder));
    }
  }

  void deleteAllExcept(Set<Long> contentIds) throws IOException {
    folders.deleteAllExcept(contentIds);
  }
}
