package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Znode} as the tree holds it: one object instead of five.
 *
 * @param data null if the znode has none, because an {@code Optional} would be one more object
 */
record FlatZnode(byte[] data, List<Acl> acl, ZnodeKind kind, long createdZxid, long createdMillis, long modifiedZxid, long modifiedMillis,
    int version, int aclVersion, int children, int creates, long childrenZxid, long idleSinceMillis) {
  /** This object, the headers and the padding of its key and its data, and its share of the tree's leaves. */
  private static final int OVERHEAD_BYTES = 136;

  /** {@code acl} equals that of the znode. */
  static FlatZnode of(Znode znode, List<Acl> acl) {
    return new FlatZnode(znode.data().orElse(null), acl, znode.kind(), znode.created().zxid(), znode.created().wallMillis(),
        znode.modified().zxid(), znode.modified().wallMillis(), znode.version(), znode.aclVersion(), znode.children().count(),
        znode.children().creates(), znode.children().zxid(), znode.idleSinceMillis());
  }

  Znode toZnode() {
    return new Znode(Optional.ofNullable(data), acl, kind, new Znode.Stamp(createdZxid, createdMillis),
        new Znode.Stamp(modifiedZxid, modifiedMillis), version, aclVersion, new Znode.Children(children, creates, childrenZxid),
        idleSinceMillis);
  }

  /** About its size in memory under this key, without the ACL. */
  long sizeBytes(byte[] key) {
    return (long) OVERHEAD_BYTES + key.length + dataBytes();
  }

  int dataBytes() {
    return data == null ? 0 : data.length;
  }

  /** The other may be null. */
  @SuppressWarnings("ReferenceEquality") // An equal copy takes memory of its own.
  int dataBytesSharedWith(FlatZnode other) {
    return other != null && other.data == data ? dataBytes() : 0;
  }
}
