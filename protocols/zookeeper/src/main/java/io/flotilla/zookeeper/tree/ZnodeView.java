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

  /** Either znode may be null. A change that is taken back gives the tree the view's data again. */
  @SuppressWarnings("ReferenceEquality") // An equal copy takes memory of its own.
  void onChange(byte[] key, FlatZnode previous, FlatZnode next) {
    FlatZnode own = znodes.map(view -> CopyOnWriteTree.get(view, key)).orElse(null);
    if (own == null) {
      return;
    }
    replacedBytes += own == previous ? own.sizeBytes(key) - own.dataBytes() + SharedAcls.sizeOf(own.acl()) : 0;
    replacedBytes += own.dataBytesSharedWith(previous) - own.dataBytesSharedWith(next);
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
