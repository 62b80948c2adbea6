package io.flotilla.zookeeper.tree;

import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The znodes of one moment, for a reader that may take long. The view ends if too many of them are replaced meanwhile. Otherwise
 * such a reader could exhaust the heap of all replicas at once. Any thread may scan or close it.
 */
final class ZnodeView {
  static final String TOO_LARGE = "the znodes that clients have changed since then took a tenth of a node's heap";

  private final long maxReplacedBytes;
  private volatile Optional<CopyOnWriteTree.View<FlatZnode>> znodes;
  /** What only the view still needs. */
  private long replacedBytes;

  ZnodeView(CopyOnWriteTree.View<FlatZnode> znodes, long maxReplacedBytes) {
    this.znodes = Optional.of(znodes);
    this.maxReplacedBytes = maxReplacedBytes;
  }

  @SuppressWarnings("ReferenceEquality") // An equal copy takes memory of its own.
  void onReplaced(byte[] key, FlatZnode replaced) {
    if (znodes.filter(view -> CopyOnWriteTree.get(view, key) == replaced).isPresent()) {
      replacedBytes += replaced.sizeBytes(key) + SharedAcls.sizeOf(replaced.acl());
    }
    if (replacedBytes > maxReplacedBytes) {
      close();
    }
  }

  /** Passes the znodes from this key on to the visitor, until it returns false. Returns whether the view has lasted. */
  boolean scan(byte[] from, BiPredicate<byte[], Znode> visitor) {
    znodes.ifPresent(view -> CopyOnWriteTree.scan(view, from, (key, flat) -> isOpen() && visitor.test(key, flat.toZnode())));
    return isOpen();
  }

  boolean isOpen() {
    return znodes.isPresent();
  }

  void close() {
    znodes = Optional.empty();
  }
}
