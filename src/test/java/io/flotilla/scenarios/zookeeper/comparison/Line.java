package io.flotilla.scenarios.zookeeper.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** One answer or event, field by field. */
final class Line {
  private final String title;
  private final List<Object> fields = new ArrayList<>();
  private final List<String> facts = new ArrayList<>();

  /** A value that each server chooses for itself. {@link Transcript} maps it. */
  sealed interface Chosen {}

  /** The zxid of a successful write. */
  record Written(long zxid) implements Chosen {}

  /** The zxid in the header of another answer. In ZooKeeper it may belong to a failed write or a new session. */
  record Reached(long zxid) implements Chosen {}

  /** The time of the write with this zxid. */
  record Time(long zxid, long millis) implements Chosen {}

  record SessionId(long id) implements Chosen {}

  Line(int session, Object subject) {
    title = "session %d: %s".formatted(session, subject);
  }

  Line add(Object... values) {
    fields.addAll(Arrays.asList(values));
    return this;
  }

  Line addData(byte[] data) {
    return add(data == null ? "null" : "0x" + HexFormat.of().formatHex(data));
  }

  Line addStat(Stat stat) {
    return stat == null ? add("no Stat") : add(
        "czxid", new Written(stat.getCzxid()), "mzxid", new Written(stat.getMzxid()), "pzxid", new Written(stat.getPzxid()),
        "ctime", new Time(stat.getCzxid(), stat.getCtime()), "mtime", new Time(stat.getMzxid(), stat.getMtime()),
        "version", stat.getVersion(), "cversion", stat.getCversion(), "aversion", stat.getAversion(),
        "owner", new SessionId(stat.getEphemeralOwner()),
        "length", stat.getDataLength(), "children", stat.getNumChildren());
  }

  /** See {@link Difference#ORDER_OF_SETS}. */
  Line addSet(List<String> elements) {
    return add(elements == null ? "null" : elements.stream().sorted().toList());
  }

  /** Keeps the order, except among neighbours that one entry of the scheme {@code auth} may have become. */
  Line addAcl(List<ACL> acl) {
    List<ACL> neighbours = new ArrayList<>();
    for (ACL entry : acl) {
      if (!neighbours.isEmpty() && !mayShareOrigin(entry, neighbours.getLast())) {
        addEntries(neighbours);
      }
      neighbours.add(entry);
      note(Coverage.scheme(entry.getId().getScheme()));
    }
    addEntries(neighbours);
    return this;
  }

  private static boolean mayShareOrigin(ACL one, ACL other) {
    return isProved(one) && isProved(other) && one.getPerms() == other.getPerms();
  }

  private static boolean isProved(ACL entry) {
    return List.of("digest", "sasl").contains(entry.getId().getScheme());
  }

  private void addEntries(List<ACL> entries) {
    addSet(entries.stream().map(entry -> entry.getPerms() + ":" + entry.getId().getScheme() + ":" + entry.getId().getId())
        .toList());
    entries.clear();
  }

  /** Notes what this line proves, for {@link Coverage}. */
  Line note(String fact) {
    facts.add(fact);
    return this;
  }

  List<String> facts() {
    return facts;
  }

  List<Chosen> chosen() {
    return fields.stream().filter(Chosen.class::isInstance).map(Chosen.class::cast).toList();
  }

  String text(Function<Chosen, String> mapping) {
    return fields.stream().map(field -> field instanceof Chosen chosen ? mapping.apply(chosen) : String.valueOf(field))
        .collect(Collectors.joining(" ", title + " -> ", ""));
  }

  /** The text without the chosen values. */
  String shape() {
    return text(_ -> "_");
  }
}
