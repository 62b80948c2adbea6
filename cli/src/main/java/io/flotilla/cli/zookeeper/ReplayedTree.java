package io.flotilla.cli.zookeeper;

import io.flotilla.zookeeper.tree.Paths;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;

/**
 * ZooKeeper's tree, with the ACLs of the replayed transactions kept outside its cache. A snapshot lists the ACLs by number before
 * the znodes, while clients go on writing. So a znode can have a number that the list lacks. ZooKeeper's replay then fails, or gives
 * that number to another ACL.
 */
final class ReplayedTree extends DataTree {
  private final Map<DataNode, List<ACL>> replayedAcls;
  /** Most znodes share a few lists. */
  private final Map<List<ACL>, List<ACL>> distinctAcls;

  ReplayedTree() {
    replayedAcls = new WeakHashMap<>();
    distinctAcls = new HashMap<>();
    super(); // It sets an ACL.
  }

  @Override
  public void createNode(String path, byte[] data, List<ACL> acl, long owner, int parentCVersion, long zxid, long time, Stat stat)
      throws NoNodeException, NodeExistsException {
    try {
      super.createNode(path, data, null, owner, parentCVersion, zxid, time, stat);
    } finally {
      keep(path, acl); // Also if the snapshot already has the znode.
    }
  }

  @Override
  public Stat setACL(String path, List<ACL> acl, int version) throws NoNodeException {
    keep(path, acl);
    return super.setACL(path, null, version);
  }

  private void keep(String path, List<ACL> acl) {
    DataNode node = getNode(path);
    if (node != null) {
      replayedAcls.put(node, distinctAcls.computeIfAbsent(Objects.requireNonNullElse(acl, List.of()), first -> first));
    }
  }

  /** A replay asks only for the sake of watches, and has none. */
  @Override
  public List<ACL> getACL(DataNode node) {
    return List.of();
  }

  /** Throws if neither the snapshot nor a transaction has the ACL. */
  List<ACL> aclOf(DataNode node) {
    List<ACL> replayed = replayedAcls.get(node);
    return replayed != null ? replayed : super.getACL(node);
  }

  /** Throws an {@link IOException} that names a znode of this subtree without its ACL. */
  void requireAcls(String top) throws IOException {
    if (getNode(top) == null) {
      return;
    }
    visit(top, (path, node) -> {
      try {
        var _ = aclOf(node);
      } catch (RuntimeException missing) {
        throw new IOException(SavedZnode.describe(path, "its ACL is missing"), missing);
      }
    });
  }

  interface Visitor<E extends Exception> {
    void visit(String path, DataNode node) throws E;
  }

  /** Visits each parent before its children, and those in the order of their names. */
  <E extends Exception> void visit(String top, Visitor<E> visitor) throws E {
    Deque<String> unread = new ArrayDeque<>(List.of(top)); // No recursion, because a tree can be very deep.
    while (!unread.isEmpty()) {
      String path = unread.pop();
      DataNode node = getNode(path);
      visitor.visit(path, node);
      String prefix = path.equals(Paths.ROOT) ? path : path + "/";
      node.getChildren().stream().sorted(Comparator.reverseOrder()).forEach(name -> unread.push(prefix + name));
    }
  }
}
