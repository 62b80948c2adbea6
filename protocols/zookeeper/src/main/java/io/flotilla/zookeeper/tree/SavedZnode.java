package io.flotilla.zookeeper.tree;

import io.flotilla.codec.RecordCodec;
import io.flotilla.text.Printable;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Jute;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A znode in an import or a backup. It has no count of children. The tree counts those that it loads, so no input can
 * make the two differ.
 *
 * @param data empty for null
 * @param creates how many children were ever created. It is the number in the next sequential name
 * @param childrenZxid the last create or delete of a child
 * @param ageMillis how much of its TTL has passed. 0 for other znodes
 */
public record SavedZnode(String path, Optional<byte[]> data, List<Acl> acl, ZnodeKind kind, Znode.Stamp created,
    Znode.Stamp modified, int version, int aclVersion, int creates, long childrenZxid, long ageMillis) {
  /** Leaves room to count on. */
  public static final long MAX_ZXID = 1L << 62;
  /** A page has at most this {@link #sizeBytes} in all, or a single znode. */
  public static final int PAGE_BYTES = 512 << 10;

  static final RecordCodec<SavedZnode> CODEC = RecordCodec.of(SavedZnode.class);

  private static final int OVERHEAD_BYTES = 128;
  private static final int MAX_SHOWN_PATH = 200;

  public SavedZnode {
    acl = List.copyOf(acl);
  }

  static SavedZnode of(String path, Znode znode, long timeMillis) {
    long ageMillis = znode.kind() instanceof ZnodeKind.Ttl(long millis)
        ? Math.clamp(timeMillis - znode.idleSinceMillis(), 0, millis) : 0;
    return new SavedZnode(path, znode.data(), znode.acl(), znode.kind(), znode.created(), znode.modified(),
        znode.version(), znode.aclVersion(), znode.children().creates(), znode.children().zxid(), ageMillis);
  }

  /** A container's delay begins again, so that its clients have time to return. */
  Znode toZnode(int children, long timeMillis) {
    return new Znode(data, acl, kind, created, modified, version, aclVersion,
        new Znode.Children(children, creates, childrenZxid), timeMillis - ageMillis);
  }

  public int dataBytes() {
    return data.map(bytes -> bytes.length).orElse(0);
  }

  /** At least the size in a command. */
  public long sizeBytes() {
    return (long) OVERHEAD_BYTES + Jute.sizeOf(path) + dataBytes() + Acl.sizeBytes(acl);
  }

  LongStream zxids() {
    return LongStream.of(created.zxid(), modified.zxid(), childrenZxid);
  }

  /** A message that names this znode, and then the problem. */
  public String describe(String problem) {
    return describe(path, problem);
  }

  public static String describe(String path, String problem) {
    return "znode '%s': %s".formatted(Printable.line(path.substring(0, Math.min(path.length(), MAX_SHOWN_PATH))), problem);
  }

  /** Why no tree can have this znode. An ACL may have any scheme: an entry with an unknown one applies to no client. */
  public Optional<String> problem() {
    if (!Paths.isValid(path)) {
      return Optional.of("the path is not valid");
    }
    if (acl.isEmpty()) {
      return Optional.of("the ACL must have an entry");
    }
    if ((long) Jute.sizeOf(path) + Acl.sizeBytes(acl) > NewAcls.MAX_BYTES) {
      return Optional.of("the path and the ACL must have at most %s bytes together".formatted(NewAcls.MAX_BYTES));
    }
    if (zxids().anyMatch(zxid -> zxid < 0 || zxid > MAX_ZXID)) {
      return Optional.of("each zxid must be from 0 to " + MAX_ZXID);
    }
    return problemOfKind();
  }

  private Optional<String> problemOfKind() {
    long maxAgeMillis = kind instanceof ZnodeKind.Ttl(long millis) ? millis : 0;
    return switch (kind) {
      case ZnodeKind.Ephemeral _ -> Optional.of("an ephemeral znode cannot be loaded");
      case ZnodeKind.Container _, ZnodeKind.Ttl _ when Paths.isBuiltIn(path) -> Optional.of("it must be persistent");
      case ZnodeKind.Ttl(long millis) when millis < 1 || millis > CreateMode.MAX_TTL_MILLIS ->
          Optional.of("the TTL must be from 1 to %s ms".formatted(CreateMode.MAX_TTL_MILLIS));
      case ZnodeKind.Container(long millis) when millis < 0 || millis > CreateMode.MAX_TTL_MILLIS ->
          Optional.of("the container's delay must be from 0 to %s ms".formatted(CreateMode.MAX_TTL_MILLIS));
      case ZnodeKind.Persistent _, ZnodeKind.Container _, ZnodeKind.Ttl _ -> ageMillis < 0 || ageMillis > maxAgeMillis
          ? Optional.of("the age must be from 0 to %s ms".formatted(maxAgeMillis)) : Optional.empty();
    };
  }
}
