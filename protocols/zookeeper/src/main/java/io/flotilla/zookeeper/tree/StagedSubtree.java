package io.flotilla.zookeeper.tree;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.zookeeper.wire.EventType;
import java.time.Duration;
import java.util.Optional;

/**
 * Where the pages of an import belong, if they do not replace the whole tree.
 *
 * @param deadlineMillis the group's time at which the import counts as abandoned. Each page moves it
 */
@Since(7)
record StagedSubtree(String target, boolean enforcesQuotas, long deadlineMillis) {
  static final Duration PATIENCE = Duration.ofMinutes(10);
  /** At the end, the znodes exist twice for a moment, and each has a change. A group without that room must refuse the pages. */
  static final int MEMORY_FACTOR = 3;

  StagedSubtree renewedAt(long timeMillis) {
    return new StagedSubtree(target, enforcesQuotas, timeMillis + PATIENCE.toMillis());
  }

  /** Why the tree has no place for the target. Clients can change that until the import ends. */
  Optional<String> obstacleIn(Tree tree, Amount amount) {
    Optional<Znode> parent = tree.znodes.get(Paths.parentOf(target));
    if (tree.znodes.get(target).isPresent()) {
      return Optional.of(SavedZnode.describe(target, "it exists already"));
    }
    if (parent.isEmpty() || !(parent.get().kind() instanceof ZnodeKind.Persistent)) {
      return Optional.of(SavedZnode.describe(target, "its parent must exist, and must be persistent"));
    }
    try {
      if (enforcesQuotas) {
        tree.quotas().orElseThrow().requireRoom(target, amount.bytes(), amount.keys());
      }
      return Optional.empty();
    } catch (Refusal _) {
      return Optional.of(SavedZnode.describe(target, "the subtree would exceed its quota"));
    }
  }

  /** All changes have the next zxid, which is at least this one. The znodes keep their own zxids. */
  void moveInto(Tree tree, long zxid) {
    tree.beginWriteAt(zxid);
    String parentPath = Paths.parentOf(target);
    Znode parent = tree.znodes.get(parentPath).orElseThrow();
    tree.put(parentPath, parent.withChildCreated(tree.zxid()));
    add(tree, target, tree.imported.get(target).orElseThrow());
    tree.announce(EventType.CHILDREN_CHANGED, parentPath, parent);
    tree.imported.visitDescendants(target, (key, znode) -> add(tree, Paths.pathOf(key), znode));
    tree.quotas().orElseThrow().recountAll();
  }

  private static void add(Tree tree, String path, Znode znode) {
    tree.put(path, znode);
    tree.announce(EventType.CREATED, path, znode);
    if (znode.children().count() > 0) {
      tree.announce(EventType.CHILDREN_CHANGED, path, znode);
    }
  }
}
