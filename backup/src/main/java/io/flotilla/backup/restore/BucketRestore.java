package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.Fields;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.FileTally;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.Pack;
import io.flotilla.backup.repository.Slice;
import io.flotilla.backup.repository.SliceIndex;
import io.flotilla.backup.repository.SliceReader;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Restores buckets from the records of a backup, one after another. */
final class BucketRestore implements Closeable {
  private static final int PAGE_VERSIONS = 1_000;
  private static final long PAGE_DATA_BYTES = 128 << 20;

  /** The cuts of a restore add at most so many pieces to an object. Otherwise a huge one would not fit into a message. */
  private static final int MAX_CUTS = 10_000;

  private final PartCalls cluster;
  private final String backup;
  private final Function<String, Optional<String>> targets;
  private final boolean acceptsLoss;
  private final CommandContext context;
  private final SliceIndex index;
  private final PieceUpload upload;
  private final Progress progress;
  private final List<SavedRecord.SavedVersion> page = new ArrayList<>();
  private Optional<PartLoad> load = Optional.empty();
  private String bucket = "";
  private long pageBytes;
  private long pageDataBytes;
  private long lostVersions;
  private boolean hasLoaded;

  /** {@code targets} gives the name under which a bucket is restored, if it is. {@code tally} counts those buckets. */
  BucketRestore(PartCalls cluster, OpenedBackup.Packs packs, Function<String, Optional<String>> targets, FileTally tally,
      boolean acceptsLoss, CommandContext context) throws IOException {
    this.cluster = cluster;
    this.backup = packs.manifest().dataSha256();
    this.targets = targets;
    this.acceptsLoss = acceptsLoss;
    this.context = context;
    this.index = packs.repository().index(packs.manifest());
    this.upload = new PieceUpload(cluster, backup, index, new SliceReader(packs.repository().storage()), context);
    this.progress = context.progress("restoring files", Progress.Unit.BYTES, tally.bytes());
  }

  void run(OpenedBackup source) throws IOException, InterruptedException {
    try (BackupReader reader = source.read()) {
      for (Optional<PartRecord> next = reader.nextRecord(); next.isPresent(); next = reader.nextRecord()) {
        Optional<SavedRecord> record = FileTally.decode(next.get());
        if (record.isPresent()) {
          add(record.get());
        }
      }
    }
    sendPage(true);
  }

  long lostVersions() {
    return lostVersions;
  }

  /** False if an earlier command has restored all the buckets. */
  boolean hasLoaded() {
    return hasLoaded;
  }

  private void add(SavedRecord record) throws IOException, InterruptedException {
    switch (record) {
      case SavedRecord.SavedPiece _ -> { }
      case SavedRecord.SavedBucket saved -> begin(saved);
      case SavedRecord.SavedVersion saved -> {
        if (load.isPresent() && load.get().skipsNext()) {
          progress.advance(Piece.lengthOf(saved.pieces()));
        } else if (load.isPresent()) {
          addToPage(cut(saved));
        }
      }
    }
  }

  private void begin(SavedRecord.SavedBucket saved) throws IOException, InterruptedException {
    sendPage(true);
    bucket = saved.name();
    load = Optional.empty();
    Optional<SavedRecord.SavedBucket> target = targets.apply(bucket).map(saved::named);
    if (target.isPresent()) {
      // The rules would delete all that has become old enough since the backup, which may be why it is restored.
      byte[] head = SavedRecord.CODEC.encode(target.get().withRulesDisabled());
      load = Optional.of(new PartLoad(cluster, Parts.FILES, backup, List.of(head)));
      if (!load.get().wasDone()) {
        hasLoaded = true;
        reportPolicy(saved, target.get());
        reportRules(target.get());
      }
    }
  }

  private void reportRules(SavedRecord.SavedBucket target) {
    if (!target.enabledRules().isEmpty()) {
      String ids = target.enabledRules().stream().map(Fields::quoted).collect(Collectors.joining(", "));
      context.say(("s3://%1$s has its lifecycle rules disabled, so that they delete no restored object. To enable %2$s again, "
          + "get the rules with 'aws s3api get-bucket-lifecycle-configuration --bucket %1$s', set their Status to Enabled, and "
          + "store them with put-bucket-lifecycle-configuration.").formatted(target.name(), ids));
    }
  }

  /** It is reported at once, because a command that continues the restore skips the finished buckets. */
  private void reportPolicy(SavedRecord.SavedBucket saved, SavedRecord.SavedBucket target) {
    if (target.isPublic()) {
      context.say("s3://%s is public: it has the policy that it had at the time of the backup.".formatted(target.name()));
    } else if (saved.isPublic()) {
      // Version 1.1.0 stored the policy with its first request, and the cluster does not say which version began a load.
      context.say("The policy of s3://%s is left out, so s3://%s is not public, unless version 1.1.0 began this restore."
          .formatted(saved.name(), target.name()));
    }
  }

  /** A request carries whole pieces, so large ones are cut. */
  static SavedRecord.SavedVersion cut(SavedRecord.SavedVersion saved) {
    int slices = 1 + (int) (Piece.lengthOf(saved.pieces()) / MAX_CUTS / Slice.MAX_BYTES);
    int bytes = Math.min(slices, PieceUpload.MAX_SLICES_PER_PIECE) * Slice.MAX_BYTES;
    return saved.withPieces(saved.pieces().stream().flatMap(piece -> Slice.cut(piece, bytes).stream()).toList());
  }

  private void addToPage(SavedRecord.SavedVersion saved) throws IOException, InterruptedException {
    int bytes = SavedRecord.CODEC.encode(saved).length;
    boolean isFull = page.size() == PAGE_VERSIONS || pageBytes + bytes > PartLoad.PAGE_BYTES
        || pageDataBytes >= PAGE_DATA_BYTES;
    if (isFull && !page.isEmpty()) {
      sendPage(false);
    }
    page.add(saved);
    pageBytes += bytes;
    pageDataBytes += Piece.lengthOf(saved.pieces());
  }

  private void sendPage(boolean isLast) throws IOException, InterruptedException {
    long uploaded = 0;
    for (List<Piece> missing = offerPage(isLast); !missing.isEmpty(); missing = offerPage(isLast)) {
      for (List<Piece> some : missing.stream().gather(Gatherers.windowFixed(stepOf(missing))).toList()) {
        giveUp(upload.send(some));
        progress.advance(Piece.lengthOf(some));
        uploaded += Piece.lengthOf(some);
      }
    }
    progress.advance(Math.max(0, pageDataBytes - uploaded));
    page.clear();
    pageBytes = 0;
    pageDataBytes = 0;
  }

  /** So many pieces make one step of the progress. */
  private static int stepOf(List<Piece> missing) {
    return Math.ceilDiv(missing.size(), (int) Math.ceilDiv(Piece.lengthOf(missing), 2 * PAGE_DATA_BYTES));
  }

  private List<Piece> offerPage(boolean isLast) throws IOException {
    return load.isEmpty() ? List.of() : load.get().send(page.stream().map(SavedRecord.CODEC::encode).toList(), isLast);
  }

  private void giveUp(Map<Piece, Pack> lost) {
    page.replaceAll(saved -> saved.pieces().stream().filter(lost::containsKey).findFirst().map(piece -> {
      String loss = "%s is lost, because %s is damaged or missing".formatted(FileTally.nameOf(bucket, saved), lost.get(piece).name());
      if (!acceptsLoss) {
        throw new CommandFailedException(loss + ". To continue without such objects, rerun the command with --accept-loss");
      }
      context.say(loss + ".");
      lostVersions++;
      return saved.asMarker();
    }).orElse(saved));
  }

  @Override
  public void close() throws IOException {
    progress.close();
    index.close();
  }
}
