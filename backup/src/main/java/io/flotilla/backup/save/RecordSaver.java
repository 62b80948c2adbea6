package io.flotilla.backup.save;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.order.PartSaver;
import io.flotilla.cluster.node.BackupPart;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The records of a {@link BackupPart}. It gets its moment when its turn comes, so it needs no renewal. */
final class RecordSaver implements PartSaver {
  private final BackupPart part;
  private final UUID id;
  private Optional<CompletionStage<BackupPart.Pages>> pages = Optional.empty();

  RecordSaver(BackupPart part, UUID id) {
    this.part = part;
    this.id = id;
  }

  @Override
  public String subject() {
    return Parts.describe(part.name());
  }

  @Override
  public BackupHeader describe(BackupHeader header) {
    return header.withPart(part.name());
  }

  @Override
  public synchronized CompletionStage<Optional<Page>> nextPage() {
    pages = pages.or(() -> Optional.of(part.save(id)));
    return pages.get().thenCompose(BackupPart.Pages::next)
        .thenApply(records -> Pages.of(records, (file, record) -> file.write(new PartRecord(part.name(), record))));
  }

  @Override
  public synchronized CompletionStage<?> end() {
    pages.ifPresent(begun -> {
      var _ = begun.thenAccept(BackupPart.Pages::close);
    });
    return completedFuture(null);
  }
}
