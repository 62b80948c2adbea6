package io.flotilla.zookeeper.tree;

import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The znodes of one moment, for a backup. The view is not a part of the replicated state: a replica may lack it, or drop
 * it. No reply to a command depends on it.
 */
final class BackupView {
  private static final String NO_VIEW = "its leader has started from a snapshot, or another backup has begun";
  private static final String TOO_LARGE = "the znodes that clients have changed since then took a tenth of a node's heap";

  private record Kept(long token, Znodes source, CopyOnWriteTree.View<Znode> znodes, long zxid, long timeMillis) {}

  private final long maxReplacedBytes;
  private Optional<Kept> kept = Optional.empty();
  private String whyNone = NO_VIEW;
  /** What only the view still needs. Without a limit, a slow reader could exhaust the heap of all replicas at once. */
  private long replacedBytes;

  BackupView(long maxReplacedBytes) {
    this.maxReplacedBytes = maxReplacedBytes;
  }

  TreeReply keep(Tree tree, long token) {
    if (tree.attempt.isLoading()) {
      return new TreeReply.Importing();
    }
    if (withToken(token).isEmpty()) {
      drop(NO_VIEW);
      CopyOnWriteTree.View<Znode> view = tree.znodes.view();
      kept = Optional.of(new Kept(token, tree.znodes, view, tree.zxid(), tree.timeMillis()));
      tree.znodes.observe((key, previous, next) -> onChange(CopyOnWriteTree.get(view, key), key, previous, next));
    }
    return new TreeReply.Done();
  }

  private void onChange(Znode inView, byte[] key, Optional<Znode> previous, Optional<Znode> next) {
    replacedBytes += sizeIfSame(inView, key, previous) - sizeIfSame(inView, key, next);
    if (replacedBytes > maxReplacedBytes) {
      drop(TOO_LARGE);
    }
  }

  @SuppressWarnings("ReferenceEquality") // An equal copy takes memory of its own.
  private static long sizeIfSame(Znode inView, byte[] key, Optional<Znode> znode) {
    return znode.isPresent() && znode.get() == inView ? key.length + inView.sizeBytes() : 0;
  }

  TreeReply release(long token) {
    withToken(token).ifPresent(_ -> drop(NO_VIEW));
    return new TreeReply.Done();
  }

  /** Forgets the view, because the state is about to be replaced by a snapshot. */
  void clear() {
    drop(NO_VIEW);
  }

  private void drop(String reason) {
    kept.ifPresent(view -> view.source().observe(Znodes.Observer.NONE));
    kept = Optional.empty();
    whyNone = reason;
    replacedBytes = 0;
  }

  TreeReply read(TreeQuery.ReadView query) {
    return withToken(query.token()).map(view -> page(view, query)).orElseGet(() -> new TreeReply.ViewLost(whyNone));
  }

  /** In the order of the keys, each parent comes before its children. */
  private static TreeReply page(Kept view, TreeQuery.ReadView query) {
    List<SavedZnode> page = new ArrayList<>();
    long[] bytes = {0};
    byte[] from = query.after().map(Paths::keyOf).map(key -> Arrays.copyOf(key, key.length + 1)).orElse(new byte[0]);
    CopyOnWriteTree.scan(view.znodes(), from, (key, znode) -> {
      if (znode.kind() instanceof ZnodeKind.Ephemeral) {
        return true;
      }
      SavedZnode saved = SavedZnode.of(Paths.pathOf(key), znode, view.timeMillis());
      bytes[0] += saved.sizeBytes();
      return (page.isEmpty() || bytes[0] <= SavedZnode.PAGE_BYTES) && page.add(saved);
    });
    return page.size() == 1 && page.getFirst().sizeBytes() > query.maxBytes()
        ? new TreeReply.ZnodeTooLarge(page.getFirst().path(), page.getFirst().sizeBytes())
        : new TreeReply.ViewPage(view.zxid(), page);
  }

  private Optional<Kept> withToken(long token) {
    return kept.filter(view -> view.token() == token);
  }
}
