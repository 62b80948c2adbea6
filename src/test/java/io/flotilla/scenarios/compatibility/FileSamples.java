package io.flotilla.scenarios.compatibility;

import io.flotilla.cluster.registry.NodeState;
import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.chunk.ChunkHeader;
import io.flotilla.files.namespace.Announcement;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Content;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Proposal;
import io.flotilla.files.namespace.Stamp;
import io.flotilla.files.node.Roster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples of the file store. Their results are recorded, so they never change. */
final class FileSamples {
  private static final SortedMap<String, String> HEADERS = new TreeMap<>(Map.of("content-type", "text/plain"));
  private static final Duration HOUR = Duration.ofHours(1);

  private FileSamples() {}

  /** Leaves each kind of row in the snapshot, with a second between the entries. */
  static List<byte[]> log() {
    return Stream.of(
        new NamespaceCommand.Announce(announcement(1), new UUID(1, 2)),
        new NamespaceCommand.CreateBucket("b", 10),
        new NamespaceCommand.Open(7, List.of("n1", "n2")),
        new NamespaceCommand.Put(name("a/x"), content(1), HEADERS, new Condition.IfAbsent()),
        new NamespaceCommand.Copy(name("a/x"), 4, "e1", name("a/y/"), HEADERS, Condition.NONE),
        new NamespaceCommand.CreateUpload(name("done"), HEADERS, HOUR),
        new NamespaceCommand.CreateUpload(name("open"), HEADERS, HOUR),
        new NamespaceCommand.PutPart(name("done"), 6, 1, content(2)),
        new NamespaceCommand.PutPart(name("open"), 7, 1, content(3)),
        new NamespaceCommand.CompleteUpload(name("done"), 6, List.of(new NamespaceCommand.PartTag(1, "e2")), "e-1", Condition.NONE,
            new NamespaceCommand.UploadLimits(5, 100, 10, HOUR)),
        new NamespaceCommand.Expire(),
        new NamespaceCommand.Put(name("late"), content(4), HEADERS, Condition.NONE),
        new NamespaceCommand.Join(1, 1, "n3", Optional.of("n1"), 3),
        new NamespaceCommand.Delete(List.of(new NamespaceCommand.Deletion(name("done"), Condition.NONE))),
        new NamespaceCommand.Append(name("a/x"), content(1), HEADERS, Condition.NONE, Optional.of(10L),
            new NamespaceCommand.AppendLimits(5, 100, 10), Optional.of(new Stamp(new UUID(3, 4), 1, HOUR))),
        new NamespaceCommand.Rename(name("a/"), Condition.NONE, name("moved/a/"), Condition.NONE, Optional.empty()),
        snapshot("moved/", "complete/"),
        snapshot("", "running/"))
        .map(command -> Proposal.CODEC.encode(new Proposal(5_000, 1_800_000_000_000L, command))).toList();
  }

  private static NamespaceCommand snapshot(String source, String target) {
    return new NamespaceCommand.BeginSnapshot(new FolderName("b", source), name(target),
        new NamespaceCommand.SnapshotLimits(3, 1 << 20, HOUR), Optional.empty());
  }

  private static ObjectName name(String key) {
    return new ObjectName("b", key);
  }

  private static Content content(int number) {
    return new Content(List.of(new Piece(1, 100 * number, 10)), "e" + number, Optional.of(new Checksum("crc32", "AAAAAA==")));
  }

  private static Announcement announcement(int number) {
    return new Announcement(new ChunkPort("n" + number, "127.0.0.1", 7400, "secret"), 1_000L * number, false);
  }

  static byte[] chunk() {
    Piece piece = new Piece(7, ChunkHeader.BYTES, 2);
    byte[] block = new byte[piece.storedBytes()];
    block[Blocks.positionOf(0)] = 42;
    Blocks.addHeaders(piece, block);
    return ByteBuffer.allocate(ChunkHeader.BYTES + block.length).put(new ChunkHeader(7, block.length).encode()).put(block).array();
  }

  static String placement() {
    SortedMap<String, Roster.Site> sites = new TreeMap<>();
    for (int number = 1; number <= 6; number++) {
      sites.put("n" + number, new Roster.Site(announcement(number), "z" + number % 2, NodeState.ACTIVE));
    }
    Roster roster = new Roster(sites, 3, 6, true);
    return new Random(1).longs(8).mapToObj(seed -> String.join(",", roster.wanted(new Chunk(1, seed, List.of(), 1, 0, 1))))
        .collect(Collectors.joining(" "));
  }
}
