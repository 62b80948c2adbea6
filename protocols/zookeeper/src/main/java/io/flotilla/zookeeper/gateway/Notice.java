package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.TreeChange;
import io.flotilla.zookeeper.wire.Watch;
import java.util.List;

/** A change that concerns at least one connection. All of them share this object. */
final class Notice {
  private static final int OVERHEAD_BYTES = 256;

  /** How often connections hold this notice. Only {@link EventMemory} uses it. */
  int holders;

  private final TreeChange change;
  private final List<Watch> watches;
  private final byte[] frame;
  private final long sizeBytes;

  Notice(TreeChange change, List<Watch> watches, byte[] frame) {
    this.change = change;
    this.watches = watches;
    this.frame = frame;
    sizeBytes = (long) OVERHEAD_BYTES + change.sizeBytes() + frame.length;
  }

  TreeChange change() {
    return change;
  }

  /** Those that the change fires, as far as any connection has subscribed to them. */
  List<Watch> watches() {
    return watches;
  }

  /** Its event. */
  byte[] frame() {
    return frame;
  }

  /** About the size in memory. */
  long sizeBytes() {
    return sizeBytes;
  }
}
