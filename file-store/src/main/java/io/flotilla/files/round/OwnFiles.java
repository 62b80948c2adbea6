package io.flotilla.files.round;

import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.node.FileNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** The node's files as the rounds know them. One thread uses it. */
final class OwnFiles {

  private record Size(long fileLength, long storedBytes) {}

  private final FileNode node;
  private final Map<Long, Size> sizes = new HashMap<>();
  private NavigableSet<Long> ids = new TreeSet<>();
  private long storedBytes;

  OwnFiles(FileNode node) {
    this.node = node;
  }

  /** Looks at the disk again, and returns the chunks that have a file. */
  NavigableSet<Long> list() throws IOException {
    ids = node.disk().list();
    List.copyOf(sizes.keySet()).stream().filter(id -> !ids.contains(id)).forEach(this::forgetSize);
    return new TreeSet<>(ids);
  }

  Task.OwnFile of(Chunk chunk) {
    boolean isSuspect = node.local().suspects().contains(chunk.id());
    boolean exists = ids.contains(chunk.id());
    return new Task.OwnFile(exists, exists ? storedBytes(chunk.id()) : 0, isSuspect);
  }

  /** The same, but it also finds a file that was created after the last listing. */
  Task.OwnFile latestOf(Chunk chunk) {
    var _ = exists(chunk.id());
    forgetSize(chunk.id());
    return of(chunk);
  }

  boolean exists(long id) {
    if (!ids.contains(id) && node.local().storedBytes(id).isPresent()) {
      ids.add(id);
    }
    return ids.contains(id);
  }

  /** Reads the header only if the file's length has changed. A late write can do that even after the seal. */
  private long storedBytes(long id) {
    try {
      long length = node.disk().length(id);
      if (!sizes.containsKey(id) || sizes.get(id).fileLength != length) {
        forgetSize(id);
        sizes.put(id, new Size(length, node.local().storedBytes(id).orElse(0)));
        storedBytes += sizes.get(id).storedBytes;
      }
      return sizes.get(id).storedBytes;
    } catch (IOException _) {
      return 0;
    }
  }

  private void forgetSize(long id) {
    storedBytes -= Optional.ofNullable(sizes.remove(id)).map(Size::storedBytes).orElse(0L);
  }

  /** A file with lost pieces stays a suspect, so that the node goes on reporting them. */
  void onRebuilt(long id, boolean isWhole) {
    ids.add(id);
    forgetSize(id);
    var _ = storedBytes(id);
    var _ = isWhole ? node.local().suspects().remove(id) : node.local().suspects().add(id);
  }

  void delete(long id) throws IOException {
    node.disk().delete(id);
    ids.remove(id);
    forgetSize(id);
  }

  long storedBytes() {
    return storedBytes;
  }

  int count() {
    return ids.size();
  }
}
