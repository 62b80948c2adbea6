package io.flotilla.zookeeper.tree;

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

  private record Kept(long token, ZnodeView znodes, long zxid, long timeMillis) {}

  private final long maxReplacedBytes;
  private Optional<Kept> kept = Optional.empty();

  BackupView(long maxReplacedBytes) {
    this.maxReplacedBytes = maxReplacedBytes;
  }

  TreeReply keep(Tree tree, long token) {
    if (tree.isClosed()) {
      return new TreeReply.Importing();
    }
    if (withToken(token).filter(view -> view.znodes().isOpen()).isEmpty()) {
      clear();
      kept = Optional.of(new Kept(token, tree.znodes.limitedView(maxReplacedBytes), tree.zxid(), tree.timeMillis()));
    }
    return new TreeReply.Done();
  }

  TreeReply release(long token) {
    withToken(token).ifPresent(_ -> clear());
    return new TreeReply.Done();
  }

  /** Forgets the view. */
  void clear() {
    kept.ifPresent(view -> view.znodes().close());
    kept = Optional.empty();
  }

  TreeReply read(TreeQuery.ReadView query) {
    return withToken(query.token()).map(view -> page(view, query)).orElseGet(() -> new TreeReply.ViewLost(NO_VIEW));
  }

  /** In the order of the keys, each parent comes before its children. */
  private static TreeReply page(Kept view, TreeQuery.ReadView query) {
    List<SavedZnode> page = new ArrayList<>();
    long[] bytes = {0};
    byte[] from = query.after().map(Paths::keyOf).map(key -> Arrays.copyOf(key, key.length + 1)).orElse(new byte[0]);
    boolean hasLasted = view.znodes().scan(from, (key, znode) -> {
      if (znode.kind() instanceof ZnodeKind.Ephemeral) {
        return true;
      }
      SavedZnode saved = SavedZnode.of(Paths.pathOf(key), znode, view.timeMillis());
      bytes[0] += saved.sizeBytes();
      return (page.isEmpty() || bytes[0] <= SavedZnode.PAGE_BYTES) && page.add(saved);
    });
    if (!hasLasted) {
      return new TreeReply.ViewLost(ZnodeView.TOO_LARGE);
    }
    return page.size() == 1 && page.getFirst().sizeBytes() > query.maxBytes()
        ? new TreeReply.ZnodeTooLarge(page.getFirst().path(), page.getFirst().sizeBytes())
        : new TreeReply.ViewPage(view.zxid(), page);
  }

  private Optional<Kept> withToken(long token) {
    return kept.filter(view -> view.token() == token);
  }
}
