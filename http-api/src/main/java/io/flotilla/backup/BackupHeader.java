package io.flotilla.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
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
 */
public record BackupHeader(Instant time, String version, long revision, OptionalLong treeZxid) {
  /** A backup without a tree keeps this format, so that older programs can read it. */
  private static final int FORMAT = 1;
  private static final int FORMAT_WITH_TREE = 2;

  /** For a backup without a tree. */
  public BackupHeader(Instant time, String version, long revision) {
    this(time, version, revision, OptionalLong.empty());
  }

  byte[] toLine() {
    ObjectNode line = Fields.newObject().put("flotilla", "backup").put("format", treeZxid.isPresent() ? FORMAT_WITH_TREE : FORMAT)
        .put("time", time.toString()).put("version", version).put("revision", revision);
    treeZxid.ifPresent(zxid -> line.put("zxid", zxid));
    return Fields.lineOf(line);
  }

  static BackupHeader of(Fields line) throws BadFileException {
    if (!line.text("flotilla").equals("backup")) {
      throw line.wrong("flotilla", "must be \"backup\"");
    }
    long format = line.number("format", 1, Integer.MAX_VALUE);
    if (format > FORMAT_WITH_TREE) { // Comes before the other fields, because a newer format may have others.
      throw line.refused("the backup has format %s, but this version reads only up to format %s; use a newer version of Flotilla"
          .formatted(format, FORMAT_WITH_TREE));
    }
    if (format == FORMAT) {
      line.allowOnly("flotilla", "format", "time", "version", "revision");
    } else {
      line.allowOnly("flotilla", "format", "time", "version", "revision", "zxid");
    }
    return new BackupHeader(line.time("time"), line.text("version"), line.number("revision", 0, KeyLines.MAX_REVISION),
        format == FORMAT ? OptionalLong.empty() : OptionalLong.of(line.number("zxid", 0, SavedZnode.MAX_ZXID)));
  }
}
