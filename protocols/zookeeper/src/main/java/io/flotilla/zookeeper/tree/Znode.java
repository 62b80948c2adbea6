package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.zookeeper.data.Stat;

/**
 * A node of the tree, without its path.
 *
 * @param data empty for null, which clients can tell from no bytes
 * @param idleSinceMillis the group's time from which a container's delay or a TTL counts
 */
public record Znode(Optional<byte[]> data, List<Acl> acl, ZnodeKind kind, Stamp created, Stamp modified, int version,
    int aclVersion, Children children, long idleSinceMillis) {
  public Znode {
    // Most znodes have these two values. They then share one object.
    acl = acl.equals(Acl.OPEN) ? Acl.OPEN : List.copyOf(acl);
    kind = kind.equals(ZnodeKind.PERSISTENT) ? ZnodeKind.PERSISTENT : kind;
  }

  /** The zxid of a write, and its time on the gateway's clock. */
  public record Stamp(long zxid, long wallMillis) {}

  /**
   * What a znode knows about its children.
   *
   * @param creates how many were ever created. It is the number in the next sequential name
   * @param zxid the last create or delete
   */
  public record Children(int count, int creates, long zxid) {}

  static Znode of(Optional<byte[]> data, List<Acl> acl, ZnodeKind kind, Stamp stamp, long timeMillis) {
    return new Znode(data, acl, kind, stamp, stamp, 0, 0, new Children(0, 0, stamp.zxid()), timeMillis);
  }

  /** The gateways' clocks differ, but {@code mtime} never falls. */
  Znode withData(Optional<byte[]> next, Stamp stamp, long timeMillis) {
    Stamp rising = new Stamp(stamp.zxid(), Math.max(stamp.wallMillis(), modified.wallMillis()));
    long idleSince = kind instanceof ZnodeKind.Ttl ? timeMillis : idleSinceMillis;
    return new Znode(next, acl, kind, created, rising, version + 1, aclVersion, children, idleSince);
  }

  Znode withAcl(List<Acl> next, int nextVersion) {
    return new Znode(data, next, kind, created, modified, version, nextVersion, children, idleSinceMillis);
  }

  /** Null data stays null, and other data becomes empty. */
  Znode withoutBytes() {
    return new Znode(data.map(_ -> new byte[0]), acl, kind, created, modified, version, aclVersion, children, idleSinceMillis);
  }

  Znode withBytes(byte[] next) {
    return new Znode(Optional.of(next), acl, kind, created, modified, version, aclVersion, children, idleSinceMillis);
  }

  Znode withChildCreated(long zxid) {
    return withChildren(new Children(children.count() + 1, children.creates() + 1, zxid), idleSinceMillis);
  }

  Znode withChildLoaded() {
    return withChildren(new Children(children.count() + 1, children.creates(), children.zxid()), idleSinceMillis);
  }

  Znode withChildDeleted(long zxid, long timeMillis) {
    long idleSince = kind instanceof ZnodeKind.Container ? timeMillis : idleSinceMillis;
    return withChildren(new Children(children.count() - 1, children.creates(), zxid), idleSince);
  }

  Znode withChildren(Children next, long idleSince) {
    return new Znode(data, acl, kind, created, modified, version, aclVersion, next, idleSince);
  }

  /** The group's time at which the znode ends, unless it changes before. */
  OptionalLong dueMillis() {
    if (children.count() > 0) {
      return OptionalLong.empty();
    }
    return switch (kind) {
      case ZnodeKind.Persistent _, ZnodeKind.Ephemeral _ -> OptionalLong.empty();
      case ZnodeKind.Ttl(long millis) -> OptionalLong.of(idleSinceMillis + millis);
      case ZnodeKind.Container(long delayMillis) ->
          children.creates() == 0 ? OptionalLong.empty() : OptionalLong.of(idleSinceMillis + delayMillis);
    };
  }

  public Stat stat() {
    long owner = kind instanceof ZnodeKind.Ephemeral(long sessionId) ? sessionId : 0;
    int childVersion = 2 * children.creates() - children.count();
    return new Stat(created.zxid(), modified.zxid(), created.wallMillis(), modified.wallMillis(), version, childVersion, aclVersion,
        owner, dataBytes(), children.count(), children.zxid());
  }

  int dataBytes() {
    return data.map(bytes -> bytes.length).orElse(0);
  }
}
