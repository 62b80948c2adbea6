package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.files.rules.Lifecycle;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Restores buckets from backups. A bucket is closed until its last version is loaded. Until then, it can be deleted with all
 * its versions, which takes several steps.
 *
 * <p>A saved version names the pieces of its former cluster. A load that needs unknown pieces changes nothing, and
 * lists them. The sender then stores their bytes, and the namespace notes the new pieces for a day. So versions that
 * shared a piece share it again, and the sender needs no memory of its own.
 */
final class BucketLoads {
  /** Below this level, a bucket whose restore has stopped opens after a day, and cannot be deleted before. */
  static final int LEVEL_THAT_DISCARDS = 8;
  /** How long a note waits for the next load. */
  private static final long WAIT_MILLIS = Duration.ofDays(1).toMillis();

  private static final int MAX_MISSING = 10_000;
  private static final int LOAD_BYTES = 100;
  private static final int NOTES_PER_ALARM = 1_000;
  private static final int DISCARD_WORK_PER_STEP = 1_000;

  /** It stays once the load is done, without an end. So a repeated restore finds its own bucket. */
  @Since(3)
  record BucketLoad(UUID backup, String formerName, long versions, byte[] lastPosition, long endMillis) {
    boolean isDone() {
      return endMillis == Rows.NEVER;
    }

    BucketLoad withEnd(long millis) {
      return new BucketLoad(backup, formerName, versions, lastPosition, millis);
    }
  }

  /** The bucket of an unfinished restore is being deleted. {@code dueMillis} is the time of the next step. */
  @Since(LEVEL_THAT_DISCARDS)
  record Discard(long dueMillis) {}

  @Since(3)
  record PieceNote(List<Piece> pieces, long endMillis) {}

  /** By the names of their buckets. */
  final Rows<BucketLoad> rows = new Rows<>(load -> LOAD_BYTES + load.lastPosition.length, BucketLoad::endMillis);
  final Rows<Discard> discards = new Rows<>(_ -> LOAD_BYTES, discard -> Math.max(1, discard.dueMillis));
  final Rows<PieceNote> notes;

  /**
   * It is added to the log's index. So new versions follow all restored ones, and get ids that no cluster has given
   * out.
   */
  long indexShift;

  private final Buckets buckets;
  private final Versions versions;
  private final Settings settings;
  private final Chunks chunks;
  private final Expirations expirations;

  BucketLoads(RowStore store, Buckets buckets, Versions versions, Settings settings, Chunks chunks,
      Expirations expirations) {
    this.notes = store.newRows('m', RecordCodec.of(PieceNote.class), _ -> 0, PieceNote::endMillis);
    this.buckets = buckets;
    this.versions = versions;
    this.settings = settings;
    this.chunks = chunks;
    this.expirations = expirations;
  }

  NamespaceReply note(NamespaceCommand.LoadPiece load, Moment now) {
    if (Piece.lengthOf(load.pieces()) != load.former().length()) {
      throw Refusal.INVALID_PART.because("the new pieces must have the length of the former one");
    }
    Moment waiting = now.withHold(WAIT_MILLIS);
    chunks.name(load.pieces(), waiting);
    chunks.unname(load.pieces(), waiting);
    notes.put(keyOf(load.backup(), load.former()), new PieceNote(load.pieces(), waiting.heldUntilMillis()));
    return new NamespaceReply.Done();
  }

  NamespaceReply load(NamespaceCommand.LoadVersions load, Moment now) {
    String name = load.bucket().name();
    if (discards.get(KeyBytes.of(name)).isPresent()) {
      throw Refusal.BUCKET_STATE.because("the bucket %s is being deleted", name);
    }
    BucketLoad before = rows.get(KeyBytes.of(name))
        .filter(known -> known.backup.equals(load.backup()) && known.formerName.equals(load.bucket().formerName()))
        .orElseGet(() -> begin(load, now));
    if (before.isDone() || before.versions != load.after()) {
      return new NamespaceReply.LoadState(before.versions, before.isDone(), List.of());
    }
    byte[] lastPosition = checkOrder(load, before.lastPosition);
    Map<Piece, Optional<List<Piece>>> known = new LinkedHashMap<>();
    load.versions().forEach(saved ->
        saved.pieces().forEach(piece -> known.computeIfAbsent(piece, _ -> find(load.backup(), piece))));
    List<Piece> missing = known.keySet().stream().filter(piece -> known.get(piece).isEmpty()).limit(MAX_MISSING).toList();
    if (!missing.isEmpty()) {
      return new NamespaceReply.LoadState(before.versions, false, missing);
    }
    long top = buckets.folderOf(name);
    load.versions().forEach(saved -> add(top,
        saved.withPieces(saved.pieces().stream().flatMap(piece -> known.get(piece).orElseThrow().stream()).toList()), now));
    long highest = load.versions().stream().mapToLong(saved -> saved.version().sequence())
        .reduce(load.firstIndex(), Math::max);
    indexShift += Math.max(0, highest - now.index());
    BucketLoad after = new BucketLoad(load.backup(), before.formerName, before.versions + load.versions().size(),
        lastPosition, load.isLast() ? Rows.NEVER : now.timeMillis() + WAIT_MILLIS);
    keep(name, after);
    if (load.isLast()) {
      startLifecycle(load.bucket(), top, now);
    }
    return new NamespaceReply.LoadState(after.versions, after.isDone(), List.of());
  }

  NamespaceReply raiseIndex(long index, Moment now) {
    indexShift += Math.max(0, index - now.index());
    return new NamespaceReply.Done();
  }

  private BucketLoad begin(NamespaceCommand.LoadVersions load, Moment now) {
    SavedRecord.SavedBucket bucket = load.bucket();
    if (load.after() > 0 && now.level() >= LEVEL_THAT_DISCARDS) { // Otherwise a late load would leave a closed, empty bucket.
      throw Refusal.NO_SUCH_BUCKET.because("the bucket %s was deleted during its restore", bucket.name());
    }
    buckets.create(bucket.name(), load.maxBuckets(), bucket.createdMillis());
    long top = buckets.folderOf(bucket.name());
    bucket.settings().stream().filter(setting -> !(setting instanceof Lifecycle))
        .forEach(setting -> settings.load(top, setting));
    BucketLoad begun = new BucketLoad(load.backup(), bucket.formerName(), 0, KeyBytes.NONE, now.timeMillis() + WAIT_MILLIS);
    keep(bucket.name(), begun);
    return begun;
  }

  /** Earlier, a rule could end a delete marker whose older versions were not loaded yet. Those would then be current. */
  private void startLifecycle(SavedRecord.SavedBucket bucket, long top, Moment now) {
    bucket.settings().stream().filter(Lifecycle.class::isInstance).forEach(rules -> {
      settings.load(top, rules);
      expirations.onRulesChanged(bucket.name(), now);
    });
  }

  /** Refuses versions that would break the rules of {@link Versions}. Returns the position of the last one. */
  private static byte[] checkOrder(NamespaceCommand.LoadVersions load, byte[] before) {
    byte[] last = before;
    for (SavedRecord.SavedVersion saved : load.versions()) {
      byte[] position = Versions.positionOf(saved.key(), saved.version().sequence());
      boolean isNewKey = !KeyBytes.startsWith(last, KeyBytes.after(KeyBytes.of(saved.key())));
      if (Arrays.compareUnsigned(last, position) >= 0 || isNewKey != saved.replacedMillis().isEmpty()
          || (!isNewKey && !load.bucket().hasVersioning())) {
        throw Refusal.INVALID_PART_ORDER.because("the versions of '%s' are not in the order of a backup", saved.key());
      }
      last = position;
    }
    return last;
  }

  /** The pieces of a note end early if their versions are deleted. */
  private Optional<List<Piece>> find(UUID backup, Piece former) {
    return notes.get(keyOf(backup, former)).map(PieceNote::pieces)
        .filter(pieces -> pieces.stream().allMatch(chunks::isLive));
  }

  private void add(long top, SavedRecord.SavedVersion saved, Moment now) {
    chunks.name(saved.pieces(), now);
    if (saved.replacedMillis().isEmpty() && saved.version() instanceof Version.StoredVersion object) {
      versions.setCurrent(top, saved.key(), object);
    } else if (settings.versioning(top).isPresent()) { // Otherwise it is the marker of a lost object.
      versions.history.put(top, saved.key(), new History.KeptVersion(saved.version(), saved.replacedMillis()));
    }
  }

  void keep(String bucket, BucketLoad load) {
    rows.put(KeyBytes.of(bucket), load);
    boolean _ = load.isDone() ? buckets.restoring.remove(bucket) : buckets.restoring.add(bucket);
  }

  boolean canDiscard(String bucket, Moment now) {
    return now.level() >= LEVEL_THAT_DISCARDS && buckets.restoring.contains(bucket);
  }

  /** Deletes some versions of an unfinished bucket. Returns true once it is an ordinary, empty bucket. */
  boolean discardSome(String bucket, Moment now) {
    long top = buckets.folderOf(bucket);
    for (int work = 0; work < DISCARD_WORK_PER_STEP; ) {
      Optional<Versions.Placed> first = versions.ceiling(top, KeyBytes.NONE);
      if (first.isEmpty()) {
        forget(bucket);
        return true;
      }
      versions.removeDespiteLock(top, first.get().key(), first.get().kept(), now);
      work += 1 + first.get().kept().version().pieces().size() / 2;
    }
    discards.put(KeyBytes.of(bucket), new Discard(now.timeMillis()));
    return false;
  }

  /** A bucket that needs the next step of its deletion. */
  Optional<String> dueDiscard(Moment now) {
    return discards.due(now.timeMillis(), 1).stream().map(row -> KeyBytes.text(row.key())).findFirst();
  }

  void forget(String bucket) {
    discards.remove(KeyBytes.of(bucket));
    rows.remove(KeyBytes.of(bucket));
    buckets.restoring.remove(bucket);
  }

  void expire(Moment now) {
    for (Rows.Row<BucketLoad> stopped : rows.due(now.timeMillis())) {
      if (now.level() < LEVEL_THAT_DISCARDS) {
        forget(KeyBytes.text(stopped.key()));
      } else { // A load without an end would count as done.
        rows.put(stopped.key(), stopped.value().withEnd(now.timeMillis() + WAIT_MILLIS));
      }
    }
    notes.due(now.timeMillis(), NOTES_PER_ALARM).forEach(row -> notes.remove(row.key()));
  }

  private static byte[] keyOf(UUID backup, Piece former) {
    return ByteBuffer.allocate(3 * Long.BYTES + 2 * Integer.BYTES).putLong(backup.getMostSignificantBits())
        .putLong(backup.getLeastSignificantBits()).putLong(former.chunk()).putInt(former.offset())
        .putInt(former.length()).array();
  }
}
