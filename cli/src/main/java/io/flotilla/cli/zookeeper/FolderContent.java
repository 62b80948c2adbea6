package io.flotilla.cli.zookeeper;

import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.tree.Paths;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Znode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Jute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.EphemeralType;

/** The znodes of ZooKeeper's tree as the cluster loads them, and what is left out. */
final class FolderContent {
  private static final Set<String> KNOWN_SCHEMES =
      Set.of(Identity.WORLD, Identity.IP, Identity.DIGEST, Identity.SASL, Identity.X509);
  /** The answer's header, the count and the {@code Stat}. */
  private static final int AROUND_NAMES_BYTES = 88;

  private final Replay.Result source;
  private final SubtreeMove move;
  private final long containerDelayMillis;
  private final long nowMillis;
  private final List<SavedZnode> znodes = new ArrayList<>();
  /** Most znodes share a few lists. */
  private final Map<List<ACL>, List<Acl>> acls = new HashMap<>();
  private final SortedSet<String> unknownSchemes = new TreeSet<>();
  private final Set<Long> owners = new HashSet<>();
  /** The sizes of the lists of children, by their parents' paths in the cluster. */
  private final Map<String, Long> listBytes = new TreeMap<>();
  private long ephemerals;

  FolderContent(Replay.Result source, SubtreeMove move, long containerDelayMillis, long nowMillis) {
    this.source = source;
    this.move = move;
    this.containerDelayMillis = containerDelayMillis;
    this.nowMillis = nowMillis;
    DataNode top = source.tree().getNode(move.from());
    if (top == null || kindOf(top.stat.getEphemeralOwner()) instanceof ZnodeKind.Ephemeral) {
      throw new CommandFailedException(SavedZnode.describe(move.from(), "ZooKeeper's folder does not have it, or it is ephemeral"));
    }
    source.tree().visit(move.from(), this::add);
  }

  /** Each parent comes before its children. */
  List<SavedZnode> znodes() {
    return znodes;
  }

  long zxid() {
    return source.zxid();
  }

  /** Of a subtree, those that have ephemeral znodes in it. */
  long sessions() {
    return move.isWholeTree() ? source.sessions().size() : owners.size();
  }

  long ephemerals() {
    return ephemerals;
  }

  /** Quotas are stored outside the subtree that they limit. */
  boolean losesQuotas() {
    DataNode ownQuotas = source.tree().getNode(move.from().equals(Paths.ROOT) ? Paths.QUOTA : Paths.QUOTA + move.from());
    return !move.isWholeTree() && ownQuotas != null && !ownQuotas.getChildren().isEmpty();
  }

  /** What behaves differently from now on, in sentences. */
  List<String> warnings(long maxAnswerBytes) {
    List<String> warnings = new ArrayList<>();
    listBytes.forEach((path, bytes) -> {
      if (bytes > maxAnswerBytes) {
        warnings.add("Clients cannot list the children of " + SavedZnode.describe(path,
            "their names take %s bytes, and a response has at most %s. Give the nodes a heap of 64 times the names' size."
                .formatted(bytes, maxAnswerBytes)));
      }
    });
    if (!unknownSchemes.isEmpty()) {
      warnings.add("ACL entries with these schemes are kept, but apply to no client: %s."
          .formatted(Printable.line(String.join(", ", unknownSchemes))));
    }
    long quotas = znodes.stream().map(SavedZnode::path)
        .filter(path -> path.startsWith(Quotas.quotaZookeeper + "/") && path.endsWith("/" + Quotas.limitNode)).count();
    if (quotas > 0) {
      warnings.add("The znodes of %s are kept, but they are enforced only with flotilla.zookeeper.enforce-quotas = on.".formatted(Quantities.count(quotas, "quota")));
    }
    return warnings;
  }

  /** The list of servers stays empty. Otherwise Curator would go back to the old ensemble. */
  private void add(String path, DataNode node) {
    StatPersisted stat = node.stat;
    ZnodeKind kind = kindOf(stat.getEphemeralOwner());
    if (kind instanceof ZnodeKind.Ephemeral) {
      ephemerals++;
      owners.add(stat.getEphemeralOwner());
      if (!node.getChildren().isEmpty()) {
        throw new CommandFailedException(SavedZnode.describe(path, "it is ephemeral, but has children"));
      }
    } else if (move.takes(path)) {
      if (!node.getChildren().isEmpty()) {
        listBytes.put(move.targetOf(path), AROUND_NAMES_BYTES + node.getChildren().stream().mapToLong(Jute::sizeOf).sum());
      }
      long ageMillis = kind instanceof ZnodeKind.Ttl(long millis) ? Math.clamp(nowMillis - stat.getMtime(), 0, millis) : 0;
      // On disk, cversion counts only the creates.
      znodes.add(new SavedZnode(move.targetOf(path), Optional.ofNullable(node.getData()), aclOf(node), kind,
          new Znode.Stamp(stat.getCzxid(), stat.getCtime()), new Znode.Stamp(stat.getMzxid(), stat.getMtime()),
          stat.getVersion(), stat.getAversion(), stat.getCversion(), stat.getPzxid(), ageMillis));
    }
  }

  /**
   * The owner is a session, or a mark with the TTL in its lower bits. The sessions of server 255 can look like that mark, so
   * ZooKeeper's own test for it would throw an exception or mistake them.
   */
  private ZnodeKind kindOf(long owner) {
    if (owner == 0) {
      return ZnodeKind.PERSISTENT;
    }
    if (owner == EphemeralType.CONTAINER_EPHEMERAL_OWNER) {
      return new ZnodeKind.Container(containerDelayMillis);
    }
    long ttlMillis = EphemeralType.TTL.getValue(owner);
    boolean looksLikeTtl = ttlMillis > 0 && EphemeralType.TTL.toEphemeralOwner(ttlMillis) == owner;
    return looksLikeTtl && !source.sessions().contains(owner) ? new ZnodeKind.Ttl(ttlMillis) : new ZnodeKind.Ephemeral(owner);
  }

  private List<Acl> aclOf(DataNode node) {
    List<ACL> entries = source.tree().aclOf(node);
    // In ZooKeeper, an empty list allows everything.
    return entries == null || entries.isEmpty() ? Acl.OPEN
        : acls.computeIfAbsent(entries, _ -> List.copyOf(entries.stream().map(this::entryOf).toList()));
  }

  private Acl entryOf(ACL entry) {
    Identity identity = new Identity(entry.getId().getScheme(), Objects.requireNonNullElse(entry.getId().getId(), ""));
    if (!KNOWN_SCHEMES.contains(identity.scheme())) {
      unknownSchemes.add(identity.scheme());
    }
    return new Acl(entry.getPerms(), identity);
  }
}
