package io.flotilla.cluster.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.SectionClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads and changes the {@link BackupNotes} and the {@link PartialBackup}. Results fail with a {@link PartRefusal} unless
 * they succeed. Thread-safe.
 */
public final class BackupNotesClient {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final SectionClient notes;
  private final SectionClient partials;

  public BackupNotesClient(GroupClient groups) {
    notes = new SectionClient(groups, MetaSection.BACKUP_NOTES, LIMIT);
    partials = new SectionClient(groups, MetaSection.PARTIAL_BACKUP, LIMIT);
  }

  public CompletionStage<BackupNotes> read() {
    return notes.read(BackupNotes.CODEC::decodeTrusted).thenApply(BackupNotesClient::valueOf);
  }

  public CompletionStage<PartialBackup> readPartial() {
    return partials.read(PartialBackup.CODEC::decodeTrusted).thenApply(BackupNotesClient::valueOf);
  }

  public CompletionStage<BackupNotes> noteBackup(Instant time, List<String> lacks) {
    CompletionStage<?> partial = lacks.isEmpty() ? completedFuture(null) : add(new PartialBackup(time.toEpochMilli(), lacks));
    return partial.thenCompose(_ ->
        PartialBackup.savesAllData(lacks) ? add(new BackupNotes(Optional.of(time.toEpochMilli()), false)) : read());
  }

  public CompletionStage<BackupNotes> noteRestore() {
    return add(new BackupNotes(Optional.empty(), true));
  }

  private CompletionStage<BackupNotes> add(BackupNotes news) {
    return notes.send(GroupRequest.Kind.RECLAIMING_COMMAND, BackupNotes.CODEC.encode(news), BackupNotes.CODEC::decodeTrusted)
        .thenApply(BackupNotesClient::valueOf);
  }

  private CompletionStage<byte[]> add(PartialBackup news) {
    return partials.send(GroupRequest.Kind.RECLAIMING_COMMAND, PartialBackup.CODEC.encode(news), bytes -> bytes)
        .thenApply(BackupNotesClient::valueOf);
  }

  private static <T> T valueOf(Optional<T> reply) {
    return reply.orElseThrow(PartRefusal::ofSilentMeta);
  }
}
