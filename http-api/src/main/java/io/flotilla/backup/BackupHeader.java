package io.flotilla.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.flotilla.etcd.store.Saved;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * The first line of a backup.
 *
 * @param time the moment of the backup
 * @param version of the program that wrote the file
 * @param revision at least the highest revision of any group
 * @param treeZxid that of ZooKeeper's tree, if the backup has one
 * @param etcdRevision that of etcd's keys, if the backup has them
 */
public record BackupHeader(Instant time, String version, long revision, OptionalLong treeZxid, OptionalLong etcdRevision) {
  /** A backup has the lowest format that can hold it, so that older programs can read it. */
  private static final int FORMAT = 1;
  private static final int FORMAT_WITH_TREE = 2;
  private static final int FORMAT_WITH_ETCD = 3;

  /** For a backup without a tree and without etcd's keys. */
  public BackupHeader(Instant time, String version, long revision) {
    this(time, version, revision, OptionalLong.empty());
  }

  /** For a backup without etcd's keys. */
  public BackupHeader(Instant time, String version, long revision, OptionalLong treeZxid) {
    this(time, version, revision, treeZxid, OptionalLong.empty());
  }

  byte[] toLine() {
    int format = etcdRevision.isPresent() ? FORMAT_WITH_ETCD : treeZxid.isPresent() ? FORMAT_WITH_TREE : FORMAT;
    ObjectNode line = Fields.newObject().put("flotilla", "backup").put("format", format)
        .put("time", time.toString()).put("version", version).put("revision", revision);
    treeZxid.ifPresent(zxid -> line.put("zxid", zxid));
    etcdRevision.ifPresent(ofEtcd -> line.put("etcdRevision", ofEtcd));
    return Fields.lineOf(line);
  }

  static BackupHeader of(Fields line) throws BadFileException {
    if (!line.text("flotilla").equals("backup")) {
      throw line.wrong("flotilla", "must be \"backup\"");
    }
    long format = line.number("format", 1, Integer.MAX_VALUE);
    if (format > FORMAT_WITH_ETCD) { // Comes before the other fields, because a newer format may have others.
      throw line.refused("the backup has format %s, but this version reads only up to format %s; use a newer version of Flotilla"
          .formatted(format, FORMAT_WITH_ETCD));
    }
    if (format == FORMAT) {
      line.allowOnly("flotilla", "format", "time", "version", "revision");
    } else if (format == FORMAT_WITH_TREE) {
      line.allowOnly("flotilla", "format", "time", "version", "revision", "zxid");
    } else {
      line.allowOnly("flotilla", "format", "time", "version", "revision", "zxid", "etcdRevision");
    }
    boolean hasTree = format == FORMAT_WITH_TREE || line.has("zxid");
    return new BackupHeader(line.time("time"), line.text("version"), line.number("revision", 0, KeyLines.MAX_REVISION),
        hasTree ? OptionalLong.of(line.number("zxid", 0, SavedZnode.MAX_ZXID)) : OptionalLong.empty(),
        format == FORMAT_WITH_ETCD
        ? OptionalLong.of(line.number("etcdRevision", 1, Saved.MAX_REVISION / 2))
        : OptionalLong.empty());
  }
}
