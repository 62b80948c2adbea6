package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.EventType;
import io.flotilla.zookeeper.wire.Jute;
import java.util.List;

/**
 * Something that can fire watches.
 *
 * @param acl that of the znode at that time. A client needs READ in it to get the event
 */
public record TreeChange(long zxid, EventType type, String path, List<Acl> acl) {
  private static final int OVERHEAD_BYTES = 64;

  public TreeChange {
    acl = List.copyOf(acl);
  }

  /** At least the size in a reply, and in memory. */
  public int sizeBytes() {
    return OVERHEAD_BYTES + Jute.sizeOf(path) + Acl.sizeBytes(acl);
  }
}
