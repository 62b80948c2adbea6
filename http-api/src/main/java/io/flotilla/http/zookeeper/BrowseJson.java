package io.flotilla.http.zookeeper;

import io.flotilla.zookeeper.PortDirectory;
import io.flotilla.zookeeper.gateway.SessionClient;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.tree.ZnodeKind;
import io.flotilla.zookeeper.wire.Acl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.Stat;

/** The answers of {@link BrowseRoutes}. See {@code Json.write}. */
final class BrowseJson {
  /** The letters of zkCli, in its order. */
  private static final List<Map.Entry<Integer, String>> LETTERS = List.of(Map.entry(Acl.CREATE, "c"),
      Map.entry(Acl.DELETE, "d"), Map.entry(Acl.READ, "r"), Map.entry(Acl.WRITE, "w"), Map.entry(Acl.ADMIN, "a"));

  private record Ports(String connectionString, List<PortDirectory.OfNode> nodes) {}

  private record Summary(String zxid, long znodes, long ephemerals, long sessions, long bytes) {}

  private record Znode(String path, String kind, Optional<Long> ttlMillis, boolean hasData, StatJson stat,
      List<AclEntry> acl, int aclEntries) {}

  private record StatJson(String czxid, String mzxid, String pzxid, long ctime, long mtime, int version, int cversion,
      int aversion, String ephemeralOwner, int dataLength, int numChildren) {}

  private record AclEntry(String scheme, String id, String permissions) {}

  private record Child(String name, String kind, int dataLength, int numChildren) {}

  private record Children(List<Child> children, Optional<String> next) {}

  private record ListedSession(String id, int timeoutMillis, int ephemerals, Optional<String> firstEphemeral,
      Optional<String> address, Optional<String> node) {}

  private record Sessions(List<ListedSession> sessions, Optional<String> next) {}

  private record Session(String id, int timeoutMillis, int ephemerals, List<String> paths, Optional<String> next,
      Optional<String> address, Optional<String> node) {}

  private BrowseJson() {}

  static Object ports(List<PortDirectory.OfNode> nodes) {
    List<String> addresses = nodes.stream().flatMap(node -> node.address().stream()).distinct().toList();
    return new Ports(String.join(",", addresses), nodes);
  }

  static Object summary(TreeReply.Summary tree) {
    return new Summary(hex(tree.zxid()), tree.znodes(), tree.ephemerals(), tree.sessions(), tree.sizeBytes());
  }

  static Object znode(String path, TreeReply.Described described) {
    ZnodeKind kind = described.outline().kind();
    Optional<Long> ttlMillis = kind instanceof ZnodeKind.Ttl(long millis) ? Optional.of(millis) : Optional.empty();
    return new Znode(path, nameOf(kind), ttlMillis, described.outline().data().isPresent(),
        statOf(described.outline().stat(), described.dataBytes()),
        described.outline().acl().stream().map(BrowseJson::entryOf).toList(), described.aclEntries());
  }

  private static StatJson statOf(Stat stat, int dataBytes) {
    return new StatJson(hex(stat.getCzxid()), hex(stat.getMzxid()), hex(stat.getPzxid()), stat.getCtime(), stat.getMtime(),
        stat.getVersion(), stat.getCversion(), stat.getAversion(), hex(stat.getEphemeralOwner()), dataBytes,
        stat.getNumChildren());
  }

  private static AclEntry entryOf(Acl entry) {
    String letters = LETTERS.stream().filter(letter -> (entry.permissions() & letter.getKey()) != 0)
        .map(Map.Entry::getValue).collect(Collectors.joining());
    return new AclEntry(entry.identity().scheme(), entry.identity().id(), letters);
  }

  static Object children(TreeReply.ChildPage page) {
    return new Children(page.children().stream()
        .map(child -> new Child(child.name(), nameOf(child.kind()), child.dataBytes(), child.children())).toList(),
        page.next());
  }

  static Object sessions(TreeReply.SessionPage page, Map<Long, SessionClient> clients) {
    return new Sessions(page.sessions().stream().map(each -> {
      Optional<SessionClient> client = Optional.ofNullable(clients.get(each.id()));
      return new ListedSession(hex(each.id()), each.timeoutMillis(), each.ephemerals(), each.firstEphemeral(),
          client.map(SessionClient::address), client.map(SessionClient::node));
    }).toList(), page.next().map(BrowseJson::hex));
  }

  static Object session(long id, TreeReply.EphemeralPage page, Map<Long, SessionClient> clients) {
    Optional<SessionClient> client = Optional.ofNullable(clients.get(id));
    return new Session(hex(id), page.timeoutMillis(), page.ephemerals(), page.paths(), page.next(),
        client.map(SessionClient::address), client.map(SessionClient::node));
  }

  private static String nameOf(ZnodeKind kind) {
    return switch (kind) {
      case ZnodeKind.Persistent _ -> "persistent";
      case ZnodeKind.Ephemeral _  -> "ephemeral";
      case ZnodeKind.Container _  -> "container";
      case ZnodeKind.Ttl _        -> "ttl";
    };
  }

  /** A session's id or a zxid, as ZooKeeper prints it. */
  static String hex(long number) {
    return "0x" + Long.toHexString(number);
  }
}
