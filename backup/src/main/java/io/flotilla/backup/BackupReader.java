package io.flotilla.backup;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.etcd.store.Saved;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads and verifies a backup, also one that was unpacked or compressed again. Each method throws a {@link BadFileException}
 * if the file breaks a rule. Only the last line proves the earlier ones, so read a file to its end before you use its keys.
 */
public final class BackupReader implements Closeable {
  /** A cluster's users and tokens have at most 512 KiB, and their lines at most ten times as much. They are all kept in memory. */
  private static final int MAX_ACCESS_BYTES = 8 << 20;

  private final Content content;
  private final Lines lines;
  private final Checksum checksum = new Checksum();
  private final BackupHeader header;
  private final AccessList access;
  /** The first line that is not used yet. */
  private Fields line;
  private int lineBytes;

  /** Present if that line is a usual key's after the first one. Then {@link #line} is an earlier one. */
  private Optional<SavedKey> plain = Optional.empty();
  private Optional<Key> previous = Optional.empty();
  private Optional<BackupSummary> summary = Optional.empty();
  private long keys;
  private long bytes;
  private Tally znodes = Tally.EMPTY;
  private long znodeBytes;
  private EtcdTally etcd = EtcdTally.EMPTY;
  private final Map<String, Long> records = new TreeMap<>();

  /** Reads the header, the names and the tokens. Closes the stream if that fails. */
  public static BackupReader open(InputStream in) throws IOException {
    return open(Content.of(in));
  }

  public static BackupReader open(Content content) throws IOException {
    try {
      if (content.kind() != Content.Kind.BACKUP) {
        throw new BadFileException("line 1", "not a backup, but " + content.description());
      }
      return new BackupReader(content);
    } catch (IOException failure) {
      content.close();
      throw failure;
    }
  }

  private BackupReader(Content content) throws IOException {
    this.content = content;
    lines = new Lines(content);
    advance();
    header = BackupHeader.of(line);
    AccessLines names = new AccessLines();
    long accessBytes = 0;
    for (advance(); AccessLines.isOne(line); advance()) {
      accessBytes += lineBytes;
      if (accessBytes > MAX_ACCESS_BYTES) {
        throw line.refused("too many users and tokens: their lines must have at most %s MiB".formatted(MAX_ACCESS_BYTES >> 20));
      }
      names.add(line);
    }
    access = names.list();
  }

  public BackupHeader header() {
    return header;
  }

  /** The names and tokens. The list has the number 0. */
  public AccessList access() {
    return access;
  }

  /**
   * Whether the backup's cluster had access control. If the header does not say, the users do. Only those of S3 keys are
   * needed without access control.
   */
  public boolean isProtected() {
    return header.origin().hasAccessControl()
        .orElseGet(() -> !access.names().values().stream().allMatch(BackupReader::isOnlyForS3));
  }

  private static boolean isOnlyForS3(Permissions user) {
    boolean hasRole = user.admin() || user.operate() || user.jobs();
    return !hasRole && Stream.concat(user.read().stream(), user.write().stream()).allMatch(prefix -> prefix.startsWith("s3://"));
  }

  /** The names and tokens as plain lines. */
  public byte[] accessLines(boolean withTokens) {
    return AccessLines.write(withTokens ? access : new AccessList(0, access.names(), new TreeMap<>()));
  }

  /** The next znode of ZooKeeper's tree. Empty after the last one. They come before the keys. */
  public Optional<SavedZnode> nextZnode() throws IOException {
    if (keys > 0 || etcd.items() > 0 || !records.isEmpty() || header.treeZxid().isEmpty() || !ZnodeLines.isOne(line)) {
      return Optional.empty();
    }
    SavedZnode znode = ZnodeLines.read(line);
    znodes = znodes.plus(znode);
    znodeBytes += znode.dataBytes();
    advance();
    return Optional.of(znode);
  }

  /**
   * The next lease or key of etcd, after any unread znodes. Empty after the last one. They come before the store's
   * keys.
   */
  public Optional<Saved> nextOfEtcd() throws IOException {
    while (nextZnode().isPresent()) {
      // They are verified and counted.
    }
    if (keys > 0 || !records.isEmpty() || header.etcdRevision().isEmpty() || !EtcdLines.isOne(line)) {
      return Optional.empty();
    }
    Saved saved = EtcdLines.read(line);
    etcd = etcd.plus(saved);
    advance();
    return Optional.of(saved);
  }

  /** The next record of a part, after any unread znodes and keys of etcd. Empty after the last one. */
  public Optional<PartRecord> nextRecord() throws IOException {
    while (nextOfEtcd().isPresent()) {
      // They are verified and counted.
    }
    if (keys > 0 || header.parts().isEmpty() || !PartRecord.isOne(line)) {
      return Optional.empty();
    }
    PartRecord record = PartRecord.read(line, header.parts());
    records.merge(record.part(), 1L, Long::sum);
    advance();
    return Optional.of(record);
  }

  /**
   * The next key, after all unread lines of other kinds. Empty once the last line and the end of the input are
   * verified.
   */
  public Optional<SavedKey> next() throws IOException {
    if (summary.isPresent()) {
      return Optional.empty();
    }
    while (nextRecord().isPresent()) {
      // They are verified and counted.
    }
    if (keys > 0) {
      advance();
    }
    if (plain.isEmpty() && isLast(line)) {
      verifyEnd();
      return Optional.empty();
    }
    return Optional.of(count(plain.isPresent() ? plain.get() : readKey()));
  }

  /** The line of the key that {@link #next} has just returned. */
  public long lineNumber() {
    return lines.number();
  }

  /** Reads and verifies the rest of the file, if any. */
  public BackupSummary summary() throws IOException {
    while (summary.isEmpty()) {
      next();
    }
    return summary.get();
  }

  /** Also closes the stream. */
  @Override
  public void close() throws IOException {
    content.close();
  }

  private void advance() throws IOException {
    byte[] text = lines.next().orElseThrow(() -> new BadFileException("line " + (lines.number() + 1),
        "the file is truncated: the last line, with the checksum, is missing"));
    lineBytes = text.length;
    plain = keys == 0 ? Optional.empty() : PlainKeyLine.read(text).filter(saved -> isInOrder(saved) && !isTooNew(saved));
    if (plain.isEmpty()) {
      line = lines.parse(text);
    }
    if (!isLast(line)) {
      checksum.add(text);
    }
  }

  private static boolean isLast(Fields line) {
    return line.has("sha256");
  }

  private SavedKey readKey() throws BadFileException {
    if (!line.has("key")) {
      throw line.refused(AccessLines.isOne(line) ? "users and tokens must come before the keys"
          : "unknown kind of line, with the fields " + line.names());
    }
    SavedKey saved = KeyLines.read(line);
    if (!isInOrder(saved)) {
      throw line.wrong("key", "must be above the previous key, " + Fields.quoted(previous.get().toString()));
    }
    if (isTooNew(saved)) {
      throw line.wrong("revision", "must be at most the header's revision, " + header.revision());
    }
    return saved;
  }

  private boolean isInOrder(SavedKey saved) {
    return previous.isEmpty() || previous.get().compareTo(saved.key()) < 0;
  }

  private boolean isTooNew(SavedKey saved) {
    return saved.revision() > header.revision();
  }

  private SavedKey count(SavedKey saved) {
    previous = Optional.of(saved.key());
    keys++;
    bytes += saved.key().utf8().length + saved.value().length;
    return saved;
  }

  private void verifyEnd() throws IOException {
    line.allowOnly("keys", "sha256");
    if (line.number("keys", 0, Long.MAX_VALUE) != keys) {
      throw line.wrong("keys", "the file has " + keys + ", so it is damaged or was edited");
    }
    String sha256 = checksum.finish();
    if (!line.text("sha256").equals(sha256)) {
      throw line.refused("sha256 does not match the earlier lines, so the file is damaged or was edited");
    }
    if (lines.next().isPresent()) {
      throw new BadFileException("line " + lines.number(), "nothing may follow the line with the checksum");
    }
    summary = Optional.of(new BackupSummary(header, keys, bytes, access.names().size(), znodes, znodeBytes, etcd,
        Map.copyOf(records), sha256));
  }
}
