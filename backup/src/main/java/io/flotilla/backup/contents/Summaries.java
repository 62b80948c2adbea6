package io.flotilla.backup.contents;

import io.flotilla.backup.BackupSummary;
import io.flotilla.text.Quantities;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Describes the parts that a backup has as lines of their own. */
public final class Summaries {
  private Summaries() {}

  /** Such as "2 keys (14 B) and 1 name, from 2030-01-31T12:00:00Z". */
  public static String describe(BackupSummary summary) {
    return describe(summary, summary.header().treeZxid().isPresent(), summary.header().etcdRevision().isPresent(),
        List.of());
  }

  static String describe(BackupSummary summary, boolean withTree, boolean withEtcd, List<String> parts) {
    return "%s (%s)%s%s%s and %s, from %s"
        .formatted(Quantities.count(summary.keys(), "key"), Quantities.bytes(summary.bytes()),
        withTree ? ", " + describeTree(summary) : "", withEtcd ? ", " + describeEtcd(summary) : "",
        parts.stream().map(part -> ", " + part).collect(Collectors.joining()),
        Quantities.count(summary.names(), "user"), timeOf(summary));
  }

  public static String describeTree(BackupSummary summary) {
    return "%s (%s)".formatted(Quantities.count(summary.znodes().znodes(), "znode"), Quantities.bytes(summary.znodeBytes()));
  }

  public static String describeEtcd(BackupSummary summary) {
    return "%s of etcd (%s)"
        .formatted(Quantities.count(summary.etcd().keys(), "key"), Quantities.bytes(summary.etcd().bytes()));
  }

  public static Instant timeOf(BackupSummary summary) {
    return summary.header().time().truncatedTo(ChronoUnit.SECONDS);
  }

  public static ObjectNode jsonOf(BackupSummary summary) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("time", summary.header().time().toString()).put("version", summary.header().version())
        .put("revision", summary.header().revision()).put("keys", summary.keys()).put("bytes", summary.bytes())
        .put("names", summary.names()).put("sha256", summary.sha256());
    summary.header().treeZxid().ifPresent(zxid -> json.putObject("tree").put("znodes", summary.znodes().znodes())
        .put("bytes", summary.znodeBytes()).put("zxid", zxid));
    summary.header().etcdRevision().ifPresent(revision -> json.putObject("etcd").put("keys", summary.etcd().keys())
        .put("leases", summary.etcd().leases()).put("bytes", summary.etcd().bytes()).put("revision", revision));
    return json;
  }
}
