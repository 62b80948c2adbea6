package io.flotilla.backup;

import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.backup.PartialBackup;
import io.flotilla.etcd.store.Saved;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first line of a backup.
 *
 * @param time the moment of the backup
 * @param version of the program that wrote the file
 * @param revision at least the highest revision of any group
 * @param treeZxid that of ZooKeeper's tree, if the backup has one
 * @param etcdRevision that of etcd's keys, if the backup has them
 * @param parts the names of the services' parts, whose records lie between etcd's keys and the store's
 * @param lacks what the cluster had, but the backup has not. Formats below 4 do not say
 */
public record BackupHeader(Instant time, String version, long revision, OptionalLong treeZxid, OptionalLong etcdRevision,
    List<String> parts, List<String> lacks, Origin origin) {
  /** How far a backup's time may be ahead of a command's clock. Beyond that, one of the two clocks counts as wrong. */
  public static final Duration MAX_LEAD = Duration.ofMinutes(15);

  private static final int FORMAT = 1;
  private static final int FORMAT_WITH_TREE = 2;
  private static final int FORMAT_WITH_ETCD = 3;
  private static final int FORMAT_WITH_PARTS = 4;
  private static final int FORMAT_WITH_ORIGIN = 5;

  private static final Pattern PART = Pattern.compile("[a-z][a-z0-9-]{0,63}");

  public BackupHeader {
    parts = List.copyOf(parts);
    lacks = List.copyOf(lacks);
  }

  /** For a backup that does not know its cluster. */
  public BackupHeader(Instant time, String version, long revision, OptionalLong treeZxid, OptionalLong etcdRevision,
      List<String> parts, List<String> lacks) {
    this(time, version, revision, treeZxid, etcdRevision, parts, lacks, Origin.UNKNOWN);
  }

  /** For a backup without parts. */
  public BackupHeader(Instant time, String version, long revision, OptionalLong treeZxid, OptionalLong etcdRevision) {
    this(time, version, revision, treeZxid, etcdRevision, List.of(), List.of());
  }

  /** For a backup without a tree and without etcd's keys. */
  public BackupHeader(Instant time, String version, long revision) {
    this(time, version, revision, OptionalLong.empty());
  }

  /** For a backup without etcd's keys. */
  public BackupHeader(Instant time, String version, long revision, OptionalLong treeZxid) {
    this(time, version, revision, treeZxid, OptionalLong.empty());
  }

  public BackupHeader withRevision(long other) {
    return new BackupHeader(time, version, other, treeZxid, etcdRevision, parts, lacks, origin);
  }

  public BackupHeader withTree(long zxid) {
    return new BackupHeader(time, version, revision, OptionalLong.of(zxid), etcdRevision, parts, lacks, origin);
  }

  public BackupHeader withEtcd(long ofEtcd) {
    return new BackupHeader(time, version, revision, treeZxid, OptionalLong.of(ofEtcd), parts, lacks, origin);
  }

  public BackupHeader withPart(String name) {
    List<String> all = Stream.concat(parts.stream(), Stream.of(name)).toList();
    return new BackupHeader(time, version, revision, treeZxid, etcdRevision, all, lacks, origin);
  }

  public BackupHeader withLacks(List<String> others) {
    return new BackupHeader(time, version, revision, treeZxid, etcdRevision, parts, others, origin);
  }

  public BackupHeader withOrigin(Origin other) {
    return new BackupHeader(time, version, revision, treeZxid, etcdRevision, parts, lacks, other);
  }

  /** Whether the backup silences the alert. */
  public boolean isComplete() {
    return PartialBackup.savesAllData(lacks);
  }

  public static boolean isNameOfPart(String name) {
    return PART.matcher(name).matches();
  }

  byte[] toLine() {
    // Until level 8, a backup has no origin, and release 1.5.0 must be able to restore it.
    int format = origin.equals(Origin.UNKNOWN) ? FORMAT_WITH_PARTS : FORMAT_WITH_ORIGIN;
    ObjectNode line = Fields.newObject().put("flotilla", "backup").put("format", format)
        .put("time", time.toString()).put("version", version).put("revision", revision);
    treeZxid.ifPresent(zxid -> line.put("zxid", zxid));
    etcdRevision.ifPresent(ofEtcd -> line.put("etcdRevision", ofEtcd));
    origin.cluster().ifPresent(id -> line.put("cluster", id));
    origin.hasAccessControl().ifPresent(isOn -> line.put("accessControl", isOn));
    parts.forEach(line.putArray("parts")::add);
    lacks.forEach(line.putArray("lacks")::add);
    return Fields.lineOf(line);
  }

  static BackupHeader of(Fields line) throws BadFileException {
    if (!line.text("flotilla").equals("backup")) {
      throw line.wrong("flotilla", "must be \"backup\"");
    }
    long format = line.number("format", 1, Integer.MAX_VALUE);
    if (format > FORMAT_WITH_ORIGIN) { // Comes before the other fields, because a newer format may have others.
      throw line.refused("the backup has format %s, but this version reads only up to format %s; use a newer version of Flotilla"
          .formatted(format, FORMAT_WITH_ORIGIN));
    }
    if (format == FORMAT) {
      line.allowOnly("flotilla", "format", "time", "version", "revision");
    } else if (format == FORMAT_WITH_TREE) {
      line.allowOnly("flotilla", "format", "time", "version", "revision", "zxid");
    } else if (format == FORMAT_WITH_ETCD) {
      line.allowOnly("flotilla", "format", "time", "version", "revision", "zxid", "etcdRevision");
    } else if (format == FORMAT_WITH_PARTS) {
      line.allowOnly("flotilla", "format", "time", "version", "revision", "zxid", "etcdRevision", "parts", "lacks");
    } else {
      line.allowOnly("flotilla", "format", "time", "version", "revision", "zxid", "etcdRevision", "parts", "lacks",
          "cluster", "accessControl");
    }
    boolean hasTree = format == FORMAT_WITH_TREE || line.has("zxid");
    return new BackupHeader(line.time("time"), line.text("version"), line.number("revision", 0, KeyLines.MAX_REVISION),
        hasTree ? OptionalLong.of(line.number("zxid", 0, SavedZnode.MAX_ZXID)) : OptionalLong.empty(),
        format == FORMAT_WITH_ETCD || line.has("etcdRevision")
        ? OptionalLong.of(line.number("etcdRevision", 1, Saved.MAX_REVISION / 2))
        : OptionalLong.empty(),
        format >= FORMAT_WITH_PARTS ? namesIn(line, "parts") : List.of(),
        format >= FORMAT_WITH_PARTS ? namesIn(line, "lacks") : List.of(),
        originIn(line));
  }

  private static Origin originIn(Fields line) throws BadFileException {
    if (line.has("cluster") && ClusterId.parse(line.text("cluster")).isEmpty()) {
      throw line.wrong("cluster", "must be 16 hexadecimal digits");
    }
    return new Origin(line.has("cluster") ? Optional.of(line.text("cluster")) : Optional.empty(),
        line.has("accessControl") ? Optional.of(line.flag("accessControl")) : Optional.empty());
  }

  private static List<String> namesIn(Fields line, String field) throws BadFileException {
    List<String> names = line.texts(field);
    if (!names.stream().allMatch(BackupHeader::isNameOfPart)) {
      throw line.wrong(field, "must be names of lower-case letters, digits and hyphens");
    }
    return names;
  }
}
