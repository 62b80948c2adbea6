package io.flotilla.etcd.snapshot;

import static io.flotilla.etcd.snapshot.BadSnapshotException.throwUnless;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.KeyValue;
import io.flotilla.etcd.wire.LeaseMessages;
import io.flotilla.etcd.wire.Protobuf;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * The leases and the current keys of a snapshot, or of a member's file {@code db}. It checks the whole file and copies
 * the items before it returns the first one.
 */
public final class SnapshotReader implements Closeable {
  private static final int LEASES = 0;
  private static final int KEYS = 1;
  private static final int HASH_BYTES = 32;
  /** A database has a multiple of this size. That is how etcd finds out whether a hash follows. */
  private static final int SECTOR_BYTES = 512;
  private static final int HASHED_AT_ONCE_BYTES = 1 << 20;
  private static final byte[] DELETED = {};

  private final SortedSpool spool;
  private final LongConsumer onRead;
  private final boolean hasHash;
  private SortedSpool.Cursor items;
  /** An empty store is at revision 1. */
  private long revision = 1;
  private long keys;
  private boolean hasAuthentication;

  private SnapshotReader(MemorySegment file, SortedSpool spool, LongConsumer onRead) throws IOException {
    this.spool = spool;
    this.onRead = onRead;
    Bolt.Meta meta = BoltReader.latestMeta(file);
    hasHash = file.byteSize() % SECTOR_BYTES != 0;
    if (hasHash) {
      checkHash(file);
    }
    BoltReader bolt = new BoltReader(file);
    bolt.visitBackwards(Buckets.AUTH, element -> onAuth(element, bolt.valueOf(element)));
    bolt.visitBackwards(Buckets.META, element -> onMeta(element, bolt.valueOf(element)));
    bolt.visitBackwards(Buckets.LEASE, element -> onLease(element, bolt.valueOf(element)));
    bolt.visitBackwards(Buckets.KEY, element -> onChange(element, bolt.valueOf(element)));
    throwUnless(BoltReader.latestMeta(file).equals(meta), 0, "the file has changed while it was read; stop its etcd first");
    SortedSpool.Cursor counted = spool.read();
    for (Optional<SortedSpool.Item> item = counted.next(); item.isPresent(); item = counted.next()) {
      keys += item.get().section() == KEYS && item.get().value().length > 0 ? 1 : 0;
    }
    items = spool.read();
  }

  /**
   * Reads a file.
   *
   * @param folder for a temporary file, which is at most about as large as this one
   * @param onRead gets numbers of bytes. They add up to about the file's size, and twice that with a hash
   * @throws BadSnapshotException the file is damaged, or of another kind
   */
  public static SnapshotReader open(Path file, Path folder, LongConsumer onRead) throws IOException {
    try (FileChannel channel = FileChannel.open(file); Arena arena = Arena.ofConfined()) {
      return open(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena), folder, onRead);
    }
  }

  /** The same for a file in memory. */
  public static SnapshotReader open(MemorySegment file, Path folder, LongConsumer onRead) throws IOException {
    SortedSpool spool = new SortedSpool(folder, SortedSpool.USUAL_BYTES);
    try {
      return new SnapshotReader(file, spool, onRead);
    } catch (IOException | RuntimeException failure) {
      spool.close();
      throw failure;
    }
  }

  private void checkHash(MemorySegment file) throws IOException {
    long databaseBytes = file.byteSize() - HASH_BYTES;
    throwUnless(databaseBytes % SECTOR_BYTES == 0, file.byteSize(), "the file is truncated, or has additional bytes at its end");
    MessageDigest digest = Bolt.newDigest();
    for (long offset = 0; offset < databaseBytes; offset += HASHED_AT_ONCE_BYTES) {
      MemorySegment part = file.asSlice(offset, Math.min(HASHED_AT_ONCE_BYTES, databaseBytes - offset));
      digest.update(part.asByteBuffer());
      advance(part.byteSize());
    }
    boolean matches = Arrays.equals(digest.digest(), file.asSlice(databaseBytes).toArray(ValueLayout.JAVA_BYTE));
    throwUnless(matches, databaseBytes, "the SHA-256 does not match the bytes before it");
  }

  /** Reading mapped memory does not notice an interrupt by itself. */
  private void advance(long bytes) throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("stopped");
    }
    onRead.accept(bytes);
  }

  private void onAuth(BoltReader.Element element, byte[] value) {
    if (Buckets.AUTH_ENABLED.equals(new String(element.key(), ISO_8859_1))) {
      hasAuthentication = Arrays.equals(value, new byte[] {1});
    }
  }

  /** A compaction may have removed the last change. */
  private void onMeta(BoltReader.Element element, byte[] value) throws BadSnapshotException {
    if (Buckets.COMPACTION_KEYS.contains(new String(element.key(), ISO_8859_1))) {
      revision = Math.max(revision, revisionOf(value, element));
    }
  }

  private void onLease(BoltReader.Element element, byte[] value) throws IOException {
    LeaseMessages.StoredLease lease = decode(LeaseMessages.StoredLease.class, value, element);
    boolean isValid = Arrays.equals(element.key(), Buckets.leaseKey(lease.id())) && savedOf(lease).problem().isEmpty();
    throwUnless(isValid, element.offset(), "a lease has a wrong id or TTL");
    spool.add(LEASES, element.key(), value);
  }

  /** The newest change of a key comes first, so the spool keeps that one. */
  private void onChange(BoltReader.Element element, byte[] value) throws IOException {
    long at = revisionOf(element.key(), element);
    KeyValue change = decode(KeyValue.class, value, element);
    revision = Math.max(revision, at);
    advance(value.length);
    if (Buckets.isDeletion(element.key())) {
      spool.add(KEYS, change.key(), DELETED);
    } else if (value.length > 0) { // An empty one only raises the revision, after a restore with --bump-revision.
      boolean hasRevisions = change.modRevision() == at && change.createRevision() > 0 && change.createRevision() <= at;
      throwUnless(hasRevisions && change.version() > 0 && change.key().length > 0, element.offset(), "a key has wrong revisions");
      spool.add(KEYS, change.key(), value);
    }
  }

  private static long revisionOf(byte[] changeKey, BoltReader.Element element) throws BadSnapshotException {
    return Buckets.revisionOf(changeKey).orElseThrow(() -> new BadSnapshotException(element.offset(), "a revision is malformed"));
  }

  private static <T> T decode(Class<T> type, byte[] value, BoltReader.Element element) throws BadSnapshotException {
    try {
      return Protobuf.decode(type, value, 0);
    } catch (EtcdException _) {
      throw new BadSnapshotException(element.offset(), "a record is malformed");
    }
  }

  /** As in etcd, a lease without a checkpoint gets its whole TTL again. */
  private static Saved savedOf(LeaseMessages.StoredLease lease) {
    long leftSeconds = lease.remainingTtl() > 0 ? Math.min(lease.remainingTtl(), lease.ttl()) : lease.ttl();
    return new Saved.SavedLease(lease.id(), lease.ttl(), TimeUnit.SECONDS.toMillis(leftSeconds));
  }

  public long revision() {
    return revision;
  }

  public long keys() {
    return keys;
  }

  /** Without a hash, damage within a key or a value cannot be found. */
  public boolean hasHash() {
    return hasHash;
  }

  /** Whether the etcd admitted only its users. */
  public boolean hasAuthentication() {
    return hasAuthentication;
  }

  /** The leases, and then the keys in ascending order. Empty after the last. */
  public Optional<Saved> next() throws IOException {
    for (Optional<SortedSpool.Item> item = items.next(); item.isPresent(); item = items.next()) {
      byte[] value = item.get().value();
      if (item.get().section() == LEASES) {
        return Optional.of(savedOf(Protobuf.decode(LeaseMessages.StoredLease.class, value, 0)));
      }
      if (value.length > 0) {
        KeyValue kv = Protobuf.decode(KeyValue.class, value, 0);
        return Optional.of(new Saved.SavedEntry(kv.key(), kv.value(), kv.createRevision(), kv.modRevision(), kv.version(), kv.lease()));
      }
    }
    return Optional.empty();
  }

  /** Makes {@link #next} start again. */
  public void rewind() throws IOException {
    items = spool.read();
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }
}
