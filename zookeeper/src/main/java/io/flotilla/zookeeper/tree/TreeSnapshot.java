package io.flotilla.zookeeper.tree;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The format of a snapshot: parts, each with its length as four bytes, and then a CRC-32C of all that. The znodes and the sessions
 * come in the order of their keys, so equal states give equal bytes. The last part is {@link End}.
 */
final class TreeSnapshot {
  private static final int BUFFER_BYTES = 64 * 1024;

  private TreeSnapshot() {}

  sealed interface Part {
    RecordCodec<Part> CODEC = RecordCodec.of(Part.class);
  }

  record ZnodePart(String path, Znode znode) implements Part {}

  record SessionPart(Session session) implements Part {}

  record ImportedPart(String path, Znode znode) implements Part {}

  record End(Tree.Counters counters, ImportAttempt attempt) implements Part {}

  static SnapshotContent contentOf(Tree tree) {
    CopyOnWriteTree.View<Znode> znodes = tree.znodes.view();
    CopyOnWriteTree.View<Session> sessions = tree.sessions.view();
    CopyOnWriteTree.View<Znode> imported = tree.imported.view();
    End end = new End(tree.counters(), tree.attempt);
    return target -> {
      CRC32C checksum = new CRC32C();
      DataOutputStream out = new DataOutputStream(new CheckedOutputStream(new BufferedOutputStream(target, BUFFER_BYTES), checksum));
      writeAll(out, znodes, (key, znode) -> new ZnodePart(Paths.pathOf(key), znode));
      writeAll(out, sessions, (_, session) -> new SessionPart(session));
      writeAll(out, imported, (key, znode) -> new ImportedPart(Paths.pathOf(key), znode));
      write(out, end);
      out.writeInt((int) checksum.getValue());
      out.flush();
    };
  }

  private static <V> void writeAll(DataOutputStream out, CopyOnWriteTree.View<V> view, BiFunction<byte[], V, Part> partOf)
      throws IOException {
    try {
      CopyOnWriteTree.scan(view, (key, value) -> {
        try {
          write(out, partOf.apply(key, value));
          return true;
        } catch (IOException failure) {
          throw new UncheckedIOException(failure);
        }
      });
    } catch (UncheckedIOException wrapped) {
      throw wrapped.getCause();
    }
  }

  private static void write(DataOutputStream out, Part part) throws IOException {
    byte[] bytes = Part.CODEC.encode(part);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static Tree read(InputStream content) throws IOException {
    CRC32C checksum = new CRC32C();
    DataInputStream in = new DataInputStream(new CheckedInputStream(new BufferedInputStream(content, BUFFER_BYTES), checksum));
    Znodes znodes = new Znodes();
    Sessions sessions = new Sessions();
    Znodes imported = new Znodes();
    while (true) {
      switch (Part.CODEC.decode(in.readNBytes(Math.max(0, in.readInt())))) {
        case ZnodePart(var path, var znode) -> znodes.set(path, Optional.of(znode));
        case SessionPart(var session) -> sessions.set(session.id(), Optional.of(session));
        case ImportedPart(var path, var znode) -> imported.set(path, Optional.of(znode));
        case End(var counters, var attempt) -> {
          if ((int) checksum.getValue() != in.readInt()) {
            throw new MalformedException("the snapshot of ZooKeeper's tree has a wrong checksum");
          }
          Tree tree = new Tree(znodes, sessions, counters);
          tree.attempt = attempt;
          tree.imported = imported;
          return tree;
        }
      }
    }
  }
}
