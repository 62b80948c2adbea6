package io.flotilla.backup.restore;

import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Parts;
import io.flotilla.files.namespace.Piece;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Sends the records of one part or bucket page by page. It skips those that an earlier command has loaded. */
final class PartLoad {
  static final int PAGE_BYTES = 200_000;

  private final PartCalls cluster;
  private final String part;
  private final String backup;
  private final List<byte[]> head;
  private final PartCalls.Loaded before;
  private long position;

  /** Each page begins with the records {@code head}, which do not count. */
  PartLoad(PartCalls cluster, String part, String backup, List<byte[]> head) throws IOException {
    this.cluster = cluster;
    this.part = part;
    this.backup = backup;
    this.head = head;
    this.before = cluster.load(part, backup, 0, head, false);
  }

  boolean wasDone() {
    return before.isDone();
  }

  /** Call this for each record. Returns whether the cluster has it already. */
  boolean skipsNext() {
    boolean isLoaded = before.isDone() || position < before.records();
    position += isLoaded ? 1 : 0;
    return isLoaded;
  }

  /** Returns the pieces that the cluster needs first. If there are none, it has loaded the page. */
  List<Piece> send(List<byte[]> page, boolean isLast) throws IOException {
    if (before.isDone()) {
      return List.of();
    }
    PartCalls.Loaded loaded =
        cluster.load(part, backup, position, Stream.concat(head.stream(), page.stream()).toList(), isLast);
    if (loaded.missing().isEmpty()) {
      position += page.size();
      if (isLast ? !loaded.isDone() : loaded.records() != position) {
        throw new CommandFailedException("another command is restoring %s too; rerun this one"
            .formatted(Parts.describe(part)));
      }
    }
    return loaded.missing();
  }
}
