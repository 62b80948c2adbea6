package io.flotilla.etcd.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.store.Usage;
import io.flotilla.etcd.wire.KeyValue;
import io.flotilla.etcd.wire.LeaseMessages;
import io.flotilla.etcd.wire.Protobuf;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a snapshot of the keys of one revision, which is compacted at that revision. Add all items, call {@link #end},
 * and then take the pieces. The methods use the disk. Only one thread at a time may call them, but any thread may close it.
 */
public final class SnapshotWriter implements Closeable {
  private static final int PIECE_BYTES = 256 * 1024;
  /** etcd raises it to its minimum. */
  private static final long ENDED_TTL_SECONDS = 1;

  /** Some bytes of the file, and how many follow. As in etcd, that number leaves out the hash at the end. */
  public record Piece(byte[] bytes, long remainingBytes, boolean isLast) {}

  private final SortedSpool spool;
  private final long revision;
  private final MessageDigest digest = Bolt.newDigest();
  private final Deque<ByteBuffer> ready = new ArrayDeque<>();
  private long changes;
  private boolean hasChangeAtRevision;
  private Optional<Pass> output = Optional.empty();
  private long remainingBytes;

  /** The temporary file is in this folder. */
  public SnapshotWriter(Path folder, long revision) throws IOException {
    this(new SortedSpool(folder, SortedSpool.USUAL_BYTES), revision);
  }

  SnapshotWriter(SortedSpool spool, long revision) {
    this.spool = spool;
    this.revision = revision;
  }

  /** About the room that the temporary file needs. */
  public static long spoolBytes(Usage usage, long leases) {
    return usage.liveBytes() + 96 * usage.keys() + 48 * leases;
  }

  /** A watcher may start at the compacted revision, so the snapshot must have that revision's deletions too. */
  public void addDeletion(byte[] key) throws IOException {
    addChange(revision, true, new KeyValue(key, 0, 0, 0, new byte[0], 0));
  }

  /** Leases must come before their keys. */
  public void add(Saved saved) throws IOException {
    switch (saved) {
      case Saved.SavedLease lease -> addLease(lease.id(), lease.ttlSeconds());
      case Saved.SavedEntry(byte[] key, byte[] value, long created, long modified, long version, long lease) -> {
        addChange(modified, false, new KeyValue(key, created, modified, version, value, lease));
        if (lease != 0) {
          addLease(lease, ENDED_TTL_SECONDS); // Counts only if the lease has ended. Otherwise etcd would keep the key forever.
        }
      }
    }
  }

  private void addChange(long at, boolean isDeletion, KeyValue change) throws IOException {
    hasChangeAtRevision |= at == revision;
    add(Buckets.KEY, Buckets.changeKey(at, changes++, isDeletion), Protobuf.encode(change));
  }

  /** Without the time that is left: unless its checkpoints are on, etcd would use that time for each renewal. */
  private void addLease(long id, long ttlSeconds) throws IOException {
    add(Buckets.LEASE, Buckets.leaseKey(id), Protobuf.encode(new LeaseMessages.StoredLease(id, ttlSeconds, 0)));
  }

  private void add(String bucket, byte[] key, byte[] value) throws IOException {
    spool.add(Buckets.ALL.indexOf(bucket), key, value);
  }

  /** Builds all pages once without keeping them, because the file begins with their number. */
  public void end() throws IOException {
    if (!hasChangeAtRevision) {
      addDeletion(new byte[0]); // etcd's tools take the revision from the last change. No client can see an empty key.
    }
    for (String key : Buckets.COMPACTION_KEYS) {
      add(Buckets.META, key.getBytes(US_ASCII), Buckets.changeKey(revision, 0, false));
    }
    Pass trial = new Pass(_ -> { });
    while (trial.meta.isEmpty()) {
      trial.step();
    }
    Bolt.Meta meta = trial.meta.get();
    remainingBytes = meta.pages() * meta.pageBytes();
    for (int id = 0; id < Bolt.META_PAGES; id++) {
      ready.add(ByteBuffer.wrap(meta.toPage(id)));
    }
    output = Optional.of(new Pass(page -> ready.add(ByteBuffer.wrap(page))));
  }

  public Piece nextPiece() throws IOException {
    if (remainingBytes == 0) {
      return new Piece(digest.digest(), 0, true);
    }
    byte[] piece = new byte[(int) Math.min(PIECE_BYTES, remainingBytes)];
    for (int filled = 0; filled < piece.length;) {
      while (ready.isEmpty()) {
        output.orElseThrow().step();
      }
      int count = Math.min(piece.length - filled, ready.getFirst().remaining());
      if (!ready.getFirst().get(piece, filled, count).hasRemaining()) {
        ready.removeFirst();
      }
      filled += count;
    }
    digest.update(piece);
    remainingBytes -= piece.length;
    return new Piece(piece, remainingBytes, false);
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }

  /** Turns the sorted records into pages. */
  private final class Pass {
    private final SortedSpool.Cursor items;
    private final BoltWriter bolt;
    private int bucket;
    /** Present after the last step. */
    private Optional<Bolt.Meta> meta = Optional.empty();

    Pass(Consumer<byte[]> pages) throws IOException {
      items = spool.read();
      bolt = new BoltWriter(pages);
    }

    void step() throws IOException {
      Optional<SortedSpool.Item> item = items.next();
      int nextBucket = item.isPresent() ? item.get().section() : Buckets.ALL.size();
      while (bucket < nextBucket) {
        bolt.endBucket(Buckets.ALL.get(bucket++).getBytes(US_ASCII));
      }
      if (item.isPresent()) {
        bolt.add(item.get().key(), item.get().value());
      } else {
        meta = Optional.of(bolt.finish());
      }
    }
  }
}
