package io.flotilla.cli.zookeeper;

import io.flotilla.os.DurableFiles;
import io.flotilla.zookeeper.tree.Paths;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import io.flotilla.zookeeper.wire.Acl;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CheckedOutputStream;
import org.apache.commons.io.FileUtils;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.ReferenceCountedACLCache;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.persistence.Util;
import org.apache.zookeeper.server.util.ZxidUtils;

/** Writes the only file that a ZooKeeper 3.9 server needs to start with a tree. */
final class SnapshotFile {
  private static final int FORMAT_VERSION = 2;
  private static final long NO_DATABASE_ID = -1;

  private SnapshotFile() {}

  /** ZooKeeper takes its zxid from the file's name. It refuses clients that have seen a higher one, so this begins the next epoch. */
  static long firstZxidAfter(long zxid) {
    return ZxidUtils.makeZxid(ZxidUtils.getEpochFromZxid(zxid) + 1, 0);
  }

  /** {@code dataDir} gets its folder {@code version-2} whole, or not at all. The znodes begin with the root. */
  static Path write(Path dataDir, long zxid, List<SavedZnode> znodes) throws IOException {
    String name = Util.makeSnapshotName(zxid);
    Path unfinished = Files.createTempDirectory(dataDir, "unfinished-export-"); // has the mode 0700
    try {
      try (CheckedOutputStream out = SnapStream.getOutputStream(unfinished.resolve(name).toFile(), true)) {
        writeTo(out, znodes);
      }
      Path finished = dataDir.resolve(ZooKeeperFolder.VERSION_FOLDER);
      DurableFiles.sync(unfinished.resolve(name));
      DurableFiles.sync(unfinished);
      DurableFiles.rename(unfinished, finished); // It cannot replace a folder that has files.
      return finished.resolve(name);
    } finally {
      FileUtils.deleteDirectory(unfinished.toFile());
    }
  }

  private static void writeTo(CheckedOutputStream out, List<SavedZnode> znodes) throws IOException {
    OutputArchive archive = BinaryOutputArchive.getArchive(out);
    new FileHeader(FileSnap.SNAP_MAGIC, FORMAT_VERSION, NO_DATABASE_ID).serialize(archive, "fileheader");
    archive.writeInt(0, "sessions");
    ReferenceCountedACLCache cache = new ReferenceCountedACLCache();
    Map<List<Acl>, Long> aclIds = new HashMap<>();
    znodes.forEach(znode -> aclIds.computeIfAbsent(znode.acl(), acl -> cache.convertAcls(entriesOf(acl))));
    cache.serialize(archive);
    for (SavedZnode znode : znodes) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("interrupted");
      }
      archive.writeString(znode.path().equals(Paths.ROOT) ? "" : znode.path(), "path");
      archive.writeRecord(new DataNode(znode.data().orElse(null), aclIds.get(znode.acl()), statOf(znode)), "node");
    }
    archive.writeString("/", "path"); // This ends the znodes.
    SnapStream.sealStream(out, archive);
  }

  private static List<ACL> entriesOf(List<Acl> acl) {
    return acl.stream().map(entry -> new ACL(entry.permissions(), new Id(entry.identity().scheme(), entry.identity().id()))).toList();
  }

  /** On disk, cversion counts only the creates, and the owner also marks containers and TTLs. */
  private static StatPersisted statOf(SavedZnode znode) {
    long owner = switch (znode.kind()) {
      case ZnodeKind.Persistent _ -> 0;
      case ZnodeKind.Container _ -> EphemeralType.CONTAINER_EPHEMERAL_OWNER;
      case ZnodeKind.Ttl(long millis) -> EphemeralType.TTL.toEphemeralOwner(millis);
      case ZnodeKind.Ephemeral _ -> throw new IllegalArgumentException(znode.describe("an export has no ephemeral znodes"));
    };
    return new StatPersisted(znode.created().zxid(), znode.modified().zxid(), znode.created().wallMillis(),
        znode.modified().wallMillis(), znode.version(), znode.creates(), znode.aclVersion(), owner, znode.childrenZxid());
  }
}
