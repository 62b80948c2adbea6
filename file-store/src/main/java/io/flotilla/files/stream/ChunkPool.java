package io.flotilla.files.stream;

import io.flotilla.files.chunk.Chains;
import io.flotilla.files.chunk.LocalChunks;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.files.node.Permits;
import io.flotilla.files.node.Roster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.random.RandomGenerator;

/** The open chunks of this node. Short requests share one. A long request borrows its own, so that its block groups form one piece. Thread-safe. */
final class ChunkPool {
  /** Each borrowed chunk needs a thread, a file and a connection on each member. */
  private static final int MAX_LONG_WRITES = 64;

  final int maxLongWrites;
  final Permits longWrites;

  private final FileNode node;
  private final RandomGenerator random;
  private final Permits openingShared;
  /** Those that this node has not sealed, by id. */
  private final SortedMap<Long, OpenChunk> all = new ConcurrentSkipListMap<>();
  private final Deque<OpenChunk> idle = new ConcurrentLinkedDeque<>();
  private volatile Optional<OpenChunk> shared = Optional.empty();

  ChunkPool(FileNode node, RandomGenerator random) {
    this.node = node;
    this.random = random;
    // If all nodes do the same, chains take half of the connections of each chunk port.
    int share = node.platform().network().maxConnections() / (2 * node.settings().replicationFactor());
    maxLongWrites = Math.clamp(share, 1, MAX_LONG_WRITES);
    longWrites = new Permits("large uploads", maxLongWrites, node.threads(), node.settings().requestTimeout());
    openingShared = new Permits("writes wait for a new chunk", 1, node.threads(), node.settings().requestTimeout());
  }

  OpenChunk shared() {
    return usableShared().orElseGet(() -> {
      openingShared.acquire(1);
      try {
        OpenChunk chunk = usableShared().orElseGet(this::open);
        shared = Optional.of(chunk);
        return chunk;
      } finally {
        openingShared.release(1);
      }
    });
  }

  private Optional<OpenChunk> usableShared() {
    return shared.filter(chunk -> !chunk.isLeft());
  }

  OpenChunk borrow() {
    idle.removeIf(OpenChunk::isLeft);
    return Objects.requireNonNullElseGet(idle.poll(), this::open);
  }

  void giveBack(OpenChunk chunk) {
    idle.push(chunk);
  }

  private OpenChunk open() {
    Roster roster = node.presence().withLatestPorts();
    long seed = nextSeed();
    List<ChunkPort> members = membersFor(seed, roster);
    if (members.size() < roster.minChainSize()) {
      boolean areEnoughFull = roster.best(seed, _ -> true).size() >= roster.minChainSize();
      throw (areEnoughFull ? Refusal.FULL : Refusal.UNAVAILABLE).because("a write needs %d nodes, but only %d %s", roster.minChainSize(),
          members.size(), areEnoughFull ? "have more free space than flotilla.files.reserve" : "active ones have the file store");
    }
    OpenChunk chunk = new OpenChunk(node, newId(seed, members), seed, members);
    all.put(chunk.id, chunk);
    node.threads().start("chunk " + chunk.id, () -> chunk.send(this::onFailure));
    return chunk;
  }

  private synchronized long nextSeed() {
    return random.nextLong();
  }

  /** An unknown outcome leaves at most an empty chunk, which the namespace removes. For the client, nothing has changed. */
  private long newId(long seed, List<ChunkPort> members) {
    try {
      NamespaceCommand open = new NamespaceCommand.Open(seed, members.stream().map(ChunkPort::node).toList());
      return node.namespace().execute(open, NamespaceReply.ChunkState.class).chunk().orElseThrow().id();
    } catch (StoreException failure) {
      throw failure.refusal() == Refusal.OUTCOME_UNKNOWN ? Refusal.UNAVAILABLE.because("%s does not respond", NamespaceClient.GROUP) : failure;
    }
  }

  /** The best nodes that are not avoided, this node first. If they are too few, those that failed longest ago get another try. */
  private List<ChunkPort> membersFor(long seed, Roster roster) {
    List<ChunkPort> avoided = new ArrayList<>(node.avoided().all());
    while (true) {
      List<Roster.Site> best = roster.best(seed, site -> !site.announcement().isFull() && !avoided.contains(site.port()));
      if (best.size() >= roster.minChainSize() || avoided.isEmpty()) {
        return best.stream().map(Roster.Site::port).sorted(Comparator.comparing(port -> !port.node().equals(node.self()))).toList();
      }
      avoided.removeFirst();
    }
  }

  private void onFailure(ChunkPort member, String reason) {
    node.avoided().add(member, reason);
    leaveOutdated();
  }

  /** No other member times out on the first one. So if its disk is stalled, this node must end the writes itself. */
  void abandonStalled() {
    for (OpenChunk chunk : all.values()) {
      ChunkPort first = chunk.members.getFirst();
      if (node.local().isStalled() && first.node().equals(node.self())) {
        node.avoided().add(first, LocalChunks.STALLED);
        chunk.fail(first.node() + ": " + LocalChunks.STALLED);
      }
    }
  }

  /** Leaves the chunks that are old, and those for which the node would now choose other members. */
  void leaveOutdated() {
    for (OpenChunk chunk : all.values()) {
      if (node.threads().hasPassed(Chains.MAX_AGE, chunk.openedNanos) || !chunk.members.equals(membersFor(chunk.seed, node.presence().roster()))) {
        chunk.leave();
      }
    }
  }

  List<OpenChunk> all() {
    return List.copyOf(all.values());
  }

  void leave(long id) {
    Optional.ofNullable(all.get(id)).ifPresent(OpenChunk::leave);
  }

  void onSealed(long id) {
    leave(id);
    all.remove(id);
  }
}
