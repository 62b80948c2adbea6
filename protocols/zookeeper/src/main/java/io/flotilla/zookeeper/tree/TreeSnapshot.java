package io.flotilla.zookeeper.tree;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.PartWriter;
import io.flotilla.raft.machine.SnapshotParts;
import io.flotilla.raft.machine.StateParts;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@link SnapshotParts} of the tree. The last part is {@link End}. */
final class TreeSnapshot {

  private static final RecordCodec<Znode> ZNODE = RecordCodec.of(Znode.class);

  private TreeSnapshot() {}

  sealed interface Part {
    RecordCodec<Part> CODEC = RecordCodec.of(Part.class);
  }

  record ZnodePart(String path, Znode znode) implements Part {}

  record SessionPart(Session session) implements Part {}

  record ImportedPart(String path, Znode znode) implements Part {}

  /** Left out while it is 0. */
  @Since(7)
  record SessionIdFloor(long sessionId) implements Part {}

  @Since(7)
  record SubtreePart(StagedSubtree subtree) implements Part {}

  @Since(ImportZxid.LEVEL)
  record ImportZxid(String target, long zxid) implements Part {
    static final int LEVEL = 8;
  }

  record End(Tree.Counters counters, ImportAttempt attempt) implements Part {}

  static SnapshotContent contentOf(Tree tree) {
    SnapshotParts<Part> parts = new SnapshotParts<>(Part.CODEC)
        .addAll(tree.znodes.view(), (key, znode) -> new ZnodePart(Paths.pathOf(key), znode.toZnode()))
        .addAll(tree.sessions.view(), (_, session) -> new SessionPart(session))
        .addAll(tree.imported.view(), (key, znode) -> new ImportedPart(Paths.pathOf(key), znode.toZnode()));
    optionalPartsOf(tree).forEach(parts::add);
    return parts.endWith(new End(tree.counters(), tree.attempt));
  }

  private static List<Part> optionalPartsOf(Tree tree) {
    Stream<Part> floor = tree.sessionIdFloor() == 0 ? Stream.empty() : Stream.of(new SessionIdFloor(tree.sessionIdFloor()));
    Stream<Part> imports = tree.importZxids.entrySet().stream().map(entry -> new ImportZxid(entry.getKey(), entry.getValue()));
    return Stream.concat(Stream.concat(floor, tree.subtree.map(SubtreePart::new).stream()), imports).toList();
  }

  /** A snapshot has nothing that may differ between replicas, so a check compares all of it. */
  static void offerForCheck(Tree tree, StateParts parts, long maxReplacedBytes) {
    List<Part> counters = new ArrayList<>(optionalPartsOf(tree));
    counters.add(new End(tree.counters(), tree.attempt));
    parts.add("counters", PartWriter.contentOf(counters, Part.CODEC::encode));
    parts.add("sessions", PartWriter.contentOf(tree.sessions.view(), session -> Part.CODEC.encode(new SessionPart(session))));
    offer(parts, "import", tree.imported.limitedView(maxReplacedBytes));
    offer(parts, "znodes", tree.znodes.limitedView(maxReplacedBytes));
  }

  private static void offer(StateParts parts, String name, ZnodeView view) {
    parts.afterwards(view::close);
    parts.add(name, PartWriter.content(out -> {
      boolean hasLasted = view.scan(new byte[0], (key, znode) -> {
        out.write(key, ZNODE.encode(znode));
        return true;
      });
      if (!hasLasted) {
        throw new IllegalStateException(ZnodeView.TOO_LARGE);
      }
    }));
  }

  static Tree read(InputStream content) throws IOException {
    SnapshotParts.Reader<Part> parts = new SnapshotParts.Reader<>(Part.CODEC, content);
    Znodes znodes = new Znodes();
    Sessions sessions = new Sessions();
    Znodes imported = new Znodes();
    long sessionIdFloor = 0;
    Optional<StagedSubtree> subtree = Optional.empty();
    Map<String, Long> importZxids = new HashMap<>();
    while (true) {
      switch (parts.next()) {
        case ZnodePart(var path, var znode) -> znodes.set(path, Optional.of(znode));
        case SessionPart(var session) -> sessions.set(session.id(), Optional.of(session));
        case ImportedPart(var path, var znode) -> imported.set(path, Optional.of(znode));
        case SessionIdFloor(long sessionId) -> sessionIdFloor = sessionId;
        case SubtreePart(var staged) -> subtree = Optional.of(staged);
        case ImportZxid(var target, long zxid) -> importZxids.put(target, zxid);
        case End(var counters, var attempt) -> {
          parts.verify("ZooKeeper's tree");
          Tree tree = new Tree(znodes, sessions, counters);
          tree.attempt = attempt;
          tree.imported = imported;
          tree.subtree = subtree;
          tree.importZxids.putAll(importZxids);
          tree.raiseSessionIdFloor(sessionIdFloor);
          var _ = tree.commit();
          return tree;
        }
      }
    }
  }
}
