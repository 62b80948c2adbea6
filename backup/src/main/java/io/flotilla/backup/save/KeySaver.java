package io.flotilla.backup.save;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.order.PartSaver;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Backup;
import io.flotilla.kv.backup.Backups;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The keys of all groups. Their freeze also keeps other backups away. */
final class KeySaver implements PartSaver {
  private final Backups backups;
  private final UUID owner;
  private volatile Optional<Backup> begun = Optional.empty();
  private volatile Optional<CompletionStage<Answer<List<SavedKey>>>> ahead = Optional.empty();

  KeySaver(Backups backups, UUID owner) {
    this.backups = backups;
    this.owner = owner;
  }

  @Override
  public String subject() {
    return "the keys";
  }

  @Override
  public CompletionStage<?> begin() {
    return backups.begin(owner).thenAccept(answer -> begun = Optional.of(answer.orThrow()));
  }

  @Override
  public BackupHeader describe(BackupHeader header) {
    return header.withRevision(begun.orElseThrow().revision());
  }

  /** A group reads the following page while this one is written. */
  @Override
  public CompletionStage<Optional<Page>> nextPage() {
    Backup backup = begun.orElseThrow();
    CompletionStage<Answer<List<SavedKey>>> page = ahead.orElseGet(backup::nextPage);
    ahead = Optional.of(Answer.after(page, _ -> backup.nextPage()));
    return page.thenApply(answer -> Pages.of(answer.orThrow(), BackupWriter::write));
  }

  @Override
  public void renew() {
    begun.orElseThrow().maybeRenew();
  }

  @Override
  public CompletionStage<?> end() {
    return begun.isPresent() ? begun.get().end() : completedFuture(null);
  }
}
