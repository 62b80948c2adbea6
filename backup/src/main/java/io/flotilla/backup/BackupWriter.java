package io.flotilla.backup;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.etcd.store.Saved;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import io.flotilla.text.Utf8;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;
import java.util.Optional;

/** Writes a backup. One thread at a time may use it. It never closes the stream that it writes to. */
public final class BackupWriter implements AutoCloseable {
  private final SealedGzip.Output out;
  private final Checksum checksum = new Checksum();
  private Optional<Key> previous = Optional.empty();
  private long keys;

  public BackupWriter(OutputStream target, BackupHeader header) throws IOException {
    out = new SealedGzip.Output(target);
    add(header.toLine());
  }

  public BackupWriter(OutputStream target, BackupHeader header, AccessList access) throws IOException {
    this(target, header);
    write(access);
  }

  /** Adds the names and tokens. They must come first. */
  public void write(AccessList access) throws IOException {
    add(AccessLines.write(access));
  }

  /** Adds a znode. The header must have a zxid, and the znodes must come before the keys. */
  public void write(SavedZnode znode) throws IOException {
    byte[] line = ZnodeLines.write(znode);
    if (line.length > Lines.MAX_BYTES) {
      throw new IOException(znode.describe("its line in a backup must have at most %s MiB".formatted(Lines.MAX_BYTES >> 20)));
    }
    add(line);
  }

  /**
   * Adds a lease or a key of etcd. The header must have their revision, and they must come between the znodes and the
   * keys.
   */
  public void write(Saved saved) throws IOException {
    add(EtcdLines.write(saved));
  }

  /** Adds a record of one of the header's parts. They must come between etcd's keys and the store's. */
  public void write(PartRecord record) throws IOException {
    add(record.toLine());
  }

  /**
   * Adds a key. Some of its bytes may reach the stream only with later keys.
   *
   * @throws IllegalArgumentException the key is not above the previous one
   */
  public void write(SavedKey saved) throws IOException {
    if (previous.isPresent() && previous.get().compareTo(saved.key()) >= 0) {
      throw new IllegalArgumentException("the key '%s' must be above '%s'".formatted(saved.key(), previous.get()));
    }
    if (!canWrite(saved.key())) {
      throw new IOException("the key with the bytes %s is not UTF-8; delete it with the Java client"
          .formatted(HexFormat.of().formatHex(saved.key().utf8())));
    }
    byte[] line = KeyLines.write(saved);
    if (line.length > Lines.MAX_BYTES) {
      throw new IOException("the value of '%s' is too large for a backup: its line must have at most %s MiB"
          .formatted(saved.key(), Lines.MAX_BYTES >> 20));
    }
    add(line);
    previous = Optional.of(saved.key());
    keys++;
  }

  /** A Java client can store a key that is not UTF-8. As text it would become another key. */
  public static boolean canWrite(Key key) {
    return Utf8.firstMalformed(key.utf8(), 0, key.utf8().length) == key.utf8().length;
  }

  /** Completes the file, and closes this writer. */
  public void finish() throws IOException {
    try (out) {
      out.write(Fields.lineOf(Fields.newObject().put("keys", keys).put("sha256", checksum.finish())));
      out.finish();
    }
  }

  /** Frees the native memory. Without {@link #finish}, the file stays cut off, and no reader accepts it. */
  @Override
  public void close() {
    out.close();
  }

  private void add(byte[] lines) throws IOException {
    checksum.add(lines);
    out.write(lines);
  }
}
