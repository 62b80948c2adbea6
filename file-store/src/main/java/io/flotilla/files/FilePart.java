package io.flotilla.files;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.platform.Threads;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The namespace in a backup, as {@link SavedRecord}s. The bytes travel apart, through {@link FileBackups}. A load is
 * about one bucket: its first record is the bucket, its position counts only the versions, and what it misses are
 * pieces.
 */
public final class FilePart implements BackupPart {
  public static final String NAME = "files";

  private static final Set<Refusal> TEMPORARY = Set.of(Refusal.UNAVAILABLE, Refusal.OUTCOME_UNKNOWN, Refusal.NEEDS_UPGRADE);

  private final FileBackups backups;
  private final Threads threads;

  FilePart(FileBackups backups, Threads threads) {
    this.backups = backups;
    this.threads = threads;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CompletionStage<Boolean> hasData() {
    return completedFuture(true);
  }

  /** The id is that of the pin, which the caller must renew. */
  @Override
  public CompletionStage<Pages> save(UUID id) {
    return run(() -> new ViewPages(backups.begin(id)));
  }

  @Override
  public CompletionStage<Loaded> load(Load load) {
    return run(() -> {
      NamespaceReply.LoadState state = backups.load(commandOf(load));
      return new Loaded(state.versions(), state.isDone(),
          state.missing().stream().map(piece -> PieceLists.write(List.of(piece))).toList());
    });
  }

  @Override
  public CompletionStage<?> raiseNumbers(long unusedNumber) {
    return run(() -> backups.raiseIndex(unusedNumber));
  }

  private static NamespaceCommand.LoadVersions commandOf(Load load) {
    List<SavedRecord> records =
        load.records().stream().map(record -> PartRefusal.decode(SavedRecord.CODEC, record)).toList();
    List<SavedRecord.SavedVersion> versions = records.stream().filter(SavedRecord.SavedVersion.class::isInstance)
        .map(SavedRecord.SavedVersion.class::cast).toList();
    if (records.size() != versions.size() + 1 || !(records.getFirst() instanceof SavedRecord.SavedBucket bucket)) {
      throw PartRefusal.lasting("the records must be a bucket, followed by its versions");
    }
    return new NamespaceCommand.LoadVersions(load.backup(), bucket, load.after(), versions, load.isLast(), load.unusedNumber(),
        ObjectStore.MAX_BUCKETS);
  }

  private <T> CompletionStage<T> run(Supplier<T> call) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return call.get();
      } catch (StoreException refused) {
        throw TEMPORARY.contains(refused.refusal()) ? PartRefusal.temporary(refused.getMessage())
            : PartRefusal.lasting(refused.getMessage());
      } catch (CancellationException _) {
        throw PartRefusal.temporary("the node is stopping");
      }
    }, work -> threads.start("backup", work));
  }

  private final class ViewPages implements Pages {
    private final long view;
    private Optional<NamespaceQuery.BackupPlace> next = Optional.of(NamespaceQuery.BackupPlace.START);

    ViewPages(long view) {
      this.view = view;
    }

    @Override
    public CompletionStage<List<byte[]>> next() {
      return run(() -> {
        List<SavedRecord> records = List.of();
        while (records.isEmpty() && next.isPresent()) {
          NamespaceReply.SavedPage page = backups.read(view, next.get());
          records = page.records();
          next = page.next();
        }
        return records.stream().map(SavedRecord.CODEC::encode).toList();
      });
    }

    @Override
    public void close() {
      var _ = run(() -> {
        backups.dropView(view);
        return view;
      });
    }
  }
}
