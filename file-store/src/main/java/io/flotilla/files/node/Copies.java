package io.flotilla.files.node;

import io.flotilla.cluster.registry.NodeState;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Piece;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;

/**
 * Reads from the copies of one chunk. Each block may come from another node, and each is checked. A node that has not answered is
 * not asked again. One thread uses it.
 */
public final class Copies {
  private interface RemoteRead<T> {
    T run() throws IOException;
  }

  private final FileNode node;
  private final Roster roster;
  private final List<String> chain;
  private final List<String> sources;
  private boolean hasFailedRead;

  /** This node's own file comes first, and avoided nodes come last. The order of the others spreads the load. */
  public Copies(FileNode node, Roster roster, Chunk chunk) {
    this.node = node;
    this.roster = roster;
    List<String> avoided = node.avoided().all().stream().map(ChunkPort::node).toList();
    chain = chunk.chain();
    sources = new ArrayList<>(chain);
    Collections.rotate(sources, node.self().hashCode());
    sources.sort(Comparator.comparing((String member) -> !member.equals(node.self())).thenComparing(avoided::contains));
  }

  /** Fills the buffer with the block group's blocks after the first {@code known} bytes of data. Returns whether each has a good copy. */
  public boolean read(Piece group, int known, byte[] buffer) {
    if (node.local().isStalled() && sources.remove(node.self())) {
      sources.addLast(node.self()); // Waiting for the disk is still better than failing.
    }
    int good = known;
    for (int before = -1; before < good && good < group.length(); ) {
      before = good;
      for (Iterator<String> next = sources.iterator(); next.hasNext() && good < group.length(); ) {
        OptionalInt more = readFrom(next.next(), group.slice(good, group.length()), buffer, Piece.storedBytes(good));
        good += more.orElse(0);
        if (more.isEmpty()) {
          next.remove();
        }
      }
    }
    return good == group.length();
  }

  /** Reads small pieces from one other node in one round trip. Those that the result lacks need {@link #read}. */
  public Map<Piece, byte[]> readTogether(List<Piece> pieces) {
    Optional<String> member = sources.stream().filter(source -> !source.equals(node.self())).findFirst();
    Optional<ChunkPort> port = member.flatMap(roster::portOf);
    if (port.isEmpty() || pieces.size() < 2) {
      return Map.of();
    }
    Optional<Map<Piece, byte[]>> good = ask(port.get(), () -> node.client().readAll(port.get(), pieces));
    if (good.isEmpty()) {
      sources.remove(member.get());
    }
    return good.orElse(Map.of());
  }

  public boolean prefersOwn() {
    return chain.contains(node.self()) && !node.local().isStalled();
  }

  /**
   * Whether each member has answered each time, and could read its file. A node that an operator has removed does not
   * count.
   */
  public boolean haveAllAnswered() {
    return !hasFailedRead && chain.stream()
        .allMatch(member -> sources.contains(member) || roster.stateOf(member) == NodeState.REMOVED);
  }

  private OptionalInt readFrom(String member, Piece rest, byte[] buffer, int start) {
    if (member.equals(node.self())) {
      return noted(node.local().read(rest, buffer, start));
    }
    return roster.portOf(member).flatMap(port -> ask(port, () -> noted(node.client().read(port, rest, buffer, start))))
        .orElse(OptionalInt.empty());
  }

  /** The member stays a source, because its other blocks may be readable. */
  private OptionalInt noted(OptionalInt good) {
    hasFailedRead |= good.isEmpty();
    return OptionalInt.of(good.orElse(0));
  }

  /** Empty if the node has not answered. */
  private <T> Optional<T> ask(ChunkPort port, RemoteRead<T> read) {
    node.remoteReads().acquire(1);
    try {
      return Optional.of(read.run());
    } catch (IOException failure) {
      if (Thread.currentThread().isInterrupted()) { // The interrupt of a virtual thread closes its socket.
        throw new CancellationException("the read was interrupted");
      }
      node.avoided().add(port, failure.toString());
      return Optional.empty();
    } finally {
      node.remoteReads().release(1);
    }
  }
}
