package io.flotilla.http.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.PartRecord;
import io.flotilla.cluster.node.BackupPart;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Reads the parts of one backup, one after another. Each gets its moment when its turn comes. */
final class PartSequence {
  private final UUID id;
  private final Deque<BackupPart> unread;
  private Optional<BackupPart.Pages> open = Optional.empty();
  private boolean isClosed;

  PartSequence(UUID id, List<BackupPart> parts) {
    this.id = id;
    this.unread = new ArrayDeque<>(parts);
  }

  /** Empty after the last part. One page is read at a time. */
  synchronized CompletionStage<List<PartRecord>> nextPage() {
    if (unread.isEmpty() || isClosed) {
      return completedFuture(List.of());
    }
    BackupPart part = unread.getFirst();
    if (open.isEmpty()) {
      return part.save(id).thenAccept(this::onOpened).thenCompose(_ -> nextPage());
    }
    return open.get().next().thenCompose(page -> page.isEmpty() ? nextPart()
        : completedFuture(page.stream().map(record -> new PartRecord(part.name(), record)).toList()));
  }

  private synchronized void onOpened(BackupPart.Pages pages) {
    open = Optional.of(pages);
    if (isClosed) {
      closePages();
    }
  }

  private synchronized CompletionStage<List<PartRecord>> nextPart() {
    closePages();
    unread.removeFirst();
    return nextPage();
  }

  synchronized void close() {
    isClosed = true;
    closePages();
  }

  private void closePages() {
    open.ifPresent(BackupPart.Pages::close);
    open = Optional.empty();
  }
}
