package io.flotilla.files.namespace;

import io.flotilla.raft.machine.layers.Span;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.raft.machine.meter.Meters;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The meters of buckets. They count each version and each unfinished upload as a key, and the bytes of objects and parts. A meter's
 * keys are the bucket's name, a zero byte, a letter for versions or uploads, and the position among these.
 */
final class BucketMeters {
  private static final byte UPLOADS = 'u';
  private static final byte VERSIONS = 'v';
  /** Each version or upload needs several seeks. */
  private static final int WORK_BYTES = 8 * Meters.ROW_WORK_BYTES;

  final Meters meters = new Meters(this::visit);

  private final Namespace namespace;
  /** By their top folders. The hidden folder of a snapshot has no name, so it does not count before it is linked. */
  private final Map<Long, String> bucketNames = new HashMap<>();

  BucketMeters(Namespace namespace) {
    this.namespace = namespace;
  }

  static Span spanOf(String bucket) {
    return withPrefix(KeyBytes.after(KeyBytes.of(bucket)));
  }

  private static Span withPrefix(byte[] prefix) {
    return new Span(prefix, KeyBytes.afterAllWith(prefix));
  }

  private static byte[] keyOf(String bucket, byte kind, byte[] position) {
    return KeyBytes.join(KeyBytes.join(KeyBytes.of(bucket), new byte[] {0, kind}), position);
  }

  private static Span versionsIn(ObjectName folder) {
    return withPrefix(keyOf(folder.bucket(), VERSIONS, KeyBytes.of(folder.key())));
  }

  // Changes

  void onBucketCreated(long top, String bucket) {
    bucketNames.put(top, bucket);
  }

  /** Its uploads end only later, but no longer count. */
  void onBucketDeleted(long top) {
    meters.onUnknownChange(spanOf(bucketNames.remove(top)));
  }

  /** {@code sign} is 1 for a version that is added, and -1 for one that is removed. */
  void onVersion(long top, String key, Version version, int sign) {
    if (!meters.isEmpty()) {
      add(top, VERSIONS, Versions.positionOf(key, version.sequence()), sign * bytesOf(version), sign);
    }
  }

  /** {@code row} is the upload's key in {@link Uploads#open}. */
  void onUpload(byte[] row, long bytes, long keys) {
    add(ByteBuffer.wrap(row).getLong(), UPLOADS, Arrays.copyOfRange(row, Long.BYTES, row.length), bytes, keys);
  }

  private void add(long top, byte kind, byte[] position, long bytes, long keys) {
    String bucket = bucketNames.get(top);
    if (bucket != null) {
      meters.add(keyOf(bucket, kind, position), bytes, keys);
    }
  }

  /** A folder moves in one step, and its size is not known. */
  void onFolderMoved(ObjectName source, ObjectName target) {
    meters.onMoved(versionsIn(source), versionsIn(target));
  }

  void onFolderLinked(ObjectName target) {
    meters.onUnknownChange(versionsIn(target));
  }

  static long bytesOf(Version version) {
    return version instanceof Version.StoredVersion object ? object.info().sizeBytes() : 0;
  }

  // Counting

  private void visit(Span span, Meters.Visitor visitor) {
    String bucket = KeyBytes.text(Arrays.copyOf(span.start(), KeyBytes.indexOfZero(span.start())));
    try {
      namespace.buckets.findFolder(bucket).ifPresent(top -> visit(bucket, top, span, visitor));
    } finally {
      namespace.store.closeViews();
    }
  }

  private void visit(String bucket, long top, Span span, Meters.Visitor visitor) {
    Optional<Counted> next = ceiling(bucket, top, span.start());
    while (next.isPresent() && span.contains(next.get().key) && visitor.takes(next.get().key, next.get().amount, next.get().workBytes)) {
      next = ceiling(bucket, top, KeyBytes.after(next.get().key));
    }
  }

  private record Counted(byte[] key, Amount amount, long workBytes) {}

  private Optional<Counted> ceiling(String bucket, long top, byte[] from) {
    return positionIn(bucket, UPLOADS, from).flatMap(position -> namespace.uploads.ceiling(top, position))
        .map(upload -> countedOf(bucket, upload))
        .or(() -> positionIn(bucket, VERSIONS, from).flatMap(position -> namespace.versions.ceiling(top, position))
            .map(placed -> new Counted(keyOf(bucket, VERSIONS, placed.position()), new Amount(bytesOf(placed.kept().version()), 1), WORK_BYTES)));
  }

  /** The lowest position of this kind whose key is not below {@code from}. */
  private static Optional<byte[]> positionIn(String bucket, byte kind, byte[] from) {
    byte[] prefix = keyOf(bucket, kind, KeyBytes.NONE);
    byte[] first = KeyBytes.max(prefix, from);
    return KeyBytes.startsWith(first, prefix) ? Optional.of(Arrays.copyOfRange(first, prefix.length, first.length)) : Optional.empty();
  }

  private Counted countedOf(String bucket, Page.Item<NamespaceReply.UploadInfo> upload) {
    List<Rows.Row<Uploads.Part>> parts = namespace.uploads.parts.allWith(KeyBytes.of(upload.value().id()));
    long bytes = parts.stream().mapToLong(part -> part.value().info().sizeBytes()).sum();
    return new Counted(keyOf(bucket, UPLOADS, upload.position()), new Amount(bytes, 1), WORK_BYTES + (long) Meters.ROW_WORK_BYTES * parts.size());
  }
}
