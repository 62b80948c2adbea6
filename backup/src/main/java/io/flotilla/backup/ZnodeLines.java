package io.flotilla.backup;

import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Znode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The line of a znode in a backup or an import. Its fields have the names of ZooKeeper's {@code Stat}. */
public final class ZnodeLines {
  private static final String DELAY = "containerDelayMillis";
  private static final String TTL = "ttlMillis";
  private static final String AGE = "ageMillis";

  private ZnodeLines() {}

  /** Returns UTF-8 with a final line feed. */
  public static byte[] write(SavedZnode znode) {
    ObjectNode line = Fields.newObject().put("znode", znode.path()).put("data", znode.data().orElse(null));
    ArrayNode acl = line.putArray("acl");
    znode.acl().forEach(entry -> acl.addObject().put("scheme", entry.identity().scheme()).put("id", entry.identity().id())
        .put("permissions", entry.permissions()));
    line.put("czxid", znode.created().zxid()).put("mzxid", znode.modified().zxid()).put("pzxid", znode.childrenZxid())
        .put("ctime", znode.created().wallMillis()).put("mtime", znode.modified().wallMillis())
        .put("version", znode.version()).put("aversion", znode.aclVersion()).put("creates", znode.creates());
    return Fields.lineOf(switch (znode.kind()) {
      case ZnodeKind.Persistent _ -> line;
      case ZnodeKind.Container(long delayMillis) -> line.put(DELAY, delayMillis);
      case ZnodeKind.Ttl(long millis) -> line.put(TTL, millis).put(AGE, znode.ageMillis());
      case ZnodeKind.Ephemeral _ -> throw new IllegalArgumentException(znode.describe("an ephemeral znode has no line"));
    });
  }

  /** Reads plain lines of znodes. */
  public static List<SavedZnode> read(byte[] text) throws BadFileException {
    List<SavedZnode> znodes = new ArrayList<>();
    for (Fields line : Lines.parseAll(text)) {
      znodes.add(read(line));
    }
    return znodes;
  }

  static boolean isOne(Fields line) {
    return line.has("znode");
  }

  static SavedZnode read(Fields line) throws BadFileException {
    line.allowOnly("znode", "data", "acl", "czxid", "mzxid", "pzxid", "ctime", "mtime", "version", "aversion", "creates",
        DELAY, TTL, AGE);
    SavedZnode znode = new SavedZnode(line.text("znode"),
        line.has("data") ? Optional.of(line.base64("data")) : Optional.empty(), aclOf(line), kindOf(line),
        new Znode.Stamp(anyLong(line, "czxid"), anyLong(line, "ctime")),
        new Znode.Stamp(anyLong(line, "mzxid"), anyLong(line, "mtime")),
        anyInt(line, "version"), anyInt(line, "aversion"), anyInt(line, "creates"), anyLong(line, "pzxid"),
        line.has(AGE) ? anyLong(line, AGE) : 0);
    Optional<String> problem = znode.problem();
    if (problem.isPresent()) {
      throw line.refused(znode.describe(problem.get()));
    }
    return znode;
  }

  private static List<Acl> aclOf(Fields line) throws BadFileException {
    List<Acl> acl = new ArrayList<>();
    for (Fields entry : line.objects("acl")) {
      entry.allowOnly("scheme", "id", "permissions");
      acl.add(new Acl(anyInt(entry, "permissions"), new Identity(entry.text("scheme"), entry.text("id"))));
    }
    return acl;
  }

  private static ZnodeKind kindOf(Fields line) throws BadFileException {
    if (line.has(DELAY) && line.has(TTL)) {
      throw line.wrong(TTL, "a container has no TTL");
    }
    if (line.has(DELAY)) {
      return new ZnodeKind.Container(anyLong(line, DELAY));
    }
    return line.has(TTL) ? new ZnodeKind.Ttl(anyLong(line, TTL)) : ZnodeKind.PERSISTENT;
  }

  /** ZooKeeper's versions and counters overflow to negative numbers. */
  private static int anyInt(Fields line, String name) throws BadFileException {
    return (int) line.number(name, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private static long anyLong(Fields line, String name) throws BadFileException {
    return line.number(name, Long.MIN_VALUE, Long.MAX_VALUE);
  }
}
