package io.flotilla.simulation.scenario.files;

import io.flotilla.files.chunk.ChunkHeader;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.Roster;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the namespace with the disks. A chunk is checked whenever a command changes it, or a node replaces or deletes its file. */
final class ChunkLaws {
  private static final String DURABLE_COPIES = "Durable copies";
  private static final String CHAINS_NEVER_SHRINK = "Chains never shrink";
  private static final String SEALED_CHUNKS = "Sealed chunks never grow";
  private static final String COUNTED_NAMES = "Counted names";
  private static final int MIN_CHAIN_SIZE = 2;

  private record Known(Chunk chunk, List<Piece> pieces) {}

  private final World world;
  private final LatestNamespace namespace;
  private final SortedMap<String, SimulatedDisk> disks;
  private final SortedMap<Long, Known> chunks = new TreeMap<>();
  private final Set<Piece> lost = new HashSet<>();
  private List<Piece> named = List.of();

  ChunkLaws(World world, LatestNamespace namespace, SortedMap<String, SimulatedDisk> disks) {
    this.world = world;
    this.namespace = namespace;
    this.disks = disks;
  }

  List<Chunk> chunks() {
    return chunks.values().stream().map(Known::chunk).toList();
  }

  Chunk chunkOf(Piece piece) {
    return chunks.get(piece.chunk()).chunk;
  }

  boolean isLive(Piece piece) {
    return chunks.containsKey(piece.chunk()) && chunks.get(piece.chunk()).pieces.contains(piece);
  }

  void onNamesChanged(List<Piece> ofAllVersions) {
    named = ofAllVersions;
  }

  /** No disk has a good copy of the piece. */
  void onLost(Piece piece) {
    lost.add(piece);
  }

  void onApplied() {
    List<Chunk> latest = namespace.chunks();
    chunks.keySet().retainAll(latest.stream().map(Chunk::id).toList());
    for (Chunk chunk : latest) {
      Known former = chunks.computeIfAbsent(chunk.id(), _ -> new Known(chunk, List.of()));
      if (!chunk.equals(former.chunk)) {
        onChanged(former, new Known(chunk, namespace.livePieces(chunk.id())));
      }
    }
    named.forEach(piece -> world.check(isLive(piece), COUNTED_NAMES, "%s has a name, but is not live", piece));
  }

  private void onChanged(Known former, Known next) {
    chunks.put(next.chunk.id(), next);
    world.check(former.chunk.isOpen() || (!next.chunk.isOpen() && former.pieces.containsAll(next.pieces)), SEALED_CHUNKS,
        "%s has become %s", former, next);
    world.check(next.chunk.chain().size() >= Math.max(MIN_CHAIN_SIZE, former.chunk.chain().size()), CHAINS_NEVER_SHRINK,
        "%s has become %s", former.chunk, next.chunk);
    next.chunk.chain().forEach(member -> checkCopy(member, next.chunk.id()));
  }

  /** Chains never shrink, so this also proves that a piece loses no more copies than disks have failed. */
  void checkCopy(String node, long id) {
    Known known = chunks.get(id);
    SimulatedDisk disk = disks.get(node);
    if (known != null && known.chunk.chain().contains(node) && !disk.hasHarmed(id)) {
      known.pieces.forEach(piece -> world.check(disk.hasDurably(piece) || lost.contains(piece), DURABLE_COPIES,
          "the member %s lacks %s", node, piece));
    }
  }

  /** What the namespace and the rounds must still do, once faults and calls have ended. */
  Optional<String> remainingWork(Roster roster) {
    Stream<String> garbage = world.nodes().stream().filter(Node::isUp).map(Node::id).flatMap(node -> disks.get(node).list().stream()
        .filter(id -> !chunks.containsKey(id) || !chunks.get(id).chunk.chain().contains(node))
        .map(id -> "the file of chunk %d on %s is garbage".formatted(id, node)));
    return garbage.findFirst().or(() -> chunks.values().stream().flatMap(known -> remainingWork(known, roster).stream()).findFirst());
  }

  private Optional<String> remainingWork(Known known, Roster roster) {
    if (!named.containsAll(known.pieces)) {
      return Optional.of("a piece without a name is live in " + known);
    }
    List<String> wanted = roster.wanted(known.chunk);
    if (!Set.copyOf(wanted).equals(Set.copyOf(known.chunk.chain()))) {
      return Optional.of("%s should be on %s".formatted(known.chunk, wanted));
    }
    return wanted.stream().filter(member -> !isTidy(disks.get(member), known)).findFirst()
        .map(member -> "the file on %s is damaged, or over a fifth dead: %s".formatted(member, known));
  }

  private static boolean isTidy(SimulatedDisk disk, Known known) {
    long storedBytes = disk.fileOf(known.chunk.id()).map(SimulatedFile::usedBytes).orElse(0L) - ChunkHeader.BYTES;
    return known.pieces.stream().allMatch(disk::hasDurably) && (known.chunk.isOpen() || 4 * storedBytes <= 5 * known.chunk.liveBytes());
  }
}
