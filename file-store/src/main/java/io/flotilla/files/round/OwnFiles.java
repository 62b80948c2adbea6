package io.flotilla.files.round;

import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.node.FileNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The node's files as the rounds know them. One thread uses it. */
final class OwnFiles {

  private record Size(long fileLength, long storedBytes) {}

  private final FileNode node;
  private final Map<Long, Size> sizes = new HashMap<>();
  private NavigableSet<Long> ids = new TreeSet<>();

  OwnFiles(FileNode node) {
    this.node = node;
  }

  /** Looks at the disk again, and returns the chunks that have a file. */
  NavigableSet<Long> list() throws IOException {
    ids = node.disk().list();
    sizes.keySet().retainAll(ids);
    return new TreeSet<>(ids);
  }

  Task.OwnFile of(Chunk chunk) {
    boolean isSuspect = node.local().suspects().contains(chunk.id());
    boolean exists = ids.contains(chunk.id());
    return new Task.OwnFile(exists, exists ? storedBytes(chunk.id()) : 0, isSuspect);
  }

  /** The same, but it also finds a file that was created after the last listing. */
  Task.OwnFile latestOf(Chunk chunk) {
    if (node.local().storedBytes(chunk.id()).isPresent()) {
      ids.add(chunk.id());
    }
    sizes.remove(chunk.id());
    return of(chunk);
  }

  /** Reads the header only if the file's length has changed. A late write can do that even after the seal. */
  private long storedBytes(long id) {
    try {
      long length = node.disk().length(id);
      return sizes.compute(id, (_, known) ->
          known != null && known.fileLength == length ? known : new Size(length, node.local().storedBytes(id).orElse(0))).storedBytes;
    } catch (IOException _) {
      return 0;
    }
  }

  void onRebuilt(long id) {
    sizes.remove(id);
    node.local().suspects().remove(id);
  }

  void delete(long id) throws IOException {
    node.disk().delete(id);
    ids.remove(id);
  }

  int count() {
    return ids.size();
  }
}
