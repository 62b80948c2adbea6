package io.flotilla.files.round;

import io.flotilla.files.node.FileNode;
import io.flotilla.files.table.Chunk;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The node's files as the rounds know them. It reads the header of a sealed chunk only once. One thread uses it. */
final class OwnFiles {
  private final FileNode node;
  private final Map<Long, Long> storedBytesOfSealed = new HashMap<>();
  private NavigableSet<Long> ids = new TreeSet<>();

  OwnFiles(FileNode node) {
    this.node = node;
  }

  /** Looks at the disk again, and returns the chunks that have a file. */
  NavigableSet<Long> list() throws IOException {
    ids = node.disk().list();
    storedBytesOfSealed.keySet().retainAll(ids);
    return new TreeSet<>(ids);
  }

  Task.OwnFile of(Chunk chunk) {
    boolean isSuspect = node.local().suspects().contains(chunk.id());
    if (!ids.contains(chunk.id())) {
      return new Task.OwnFile(false, 0, isSuspect);
    }
    return new Task.OwnFile(true,
        chunk.isOpen() ? readSize(chunk.id()) : storedBytesOfSealed.computeIfAbsent(chunk.id(), this::readSize), isSuspect);
  }

  /** The same, but it also finds a file that was created after the last listing. */
  Task.OwnFile latestOf(Chunk chunk) {
    if (node.local().storedBytes(chunk.id()).isPresent()) {
      ids.add(chunk.id());
    }
    storedBytesOfSealed.remove(chunk.id());
    return of(chunk);
  }

  private long readSize(long id) {
    return node.local().storedBytes(id).orElse(0);
  }

  void onRebuilt(long id) {
    storedBytesOfSealed.remove(id);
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
