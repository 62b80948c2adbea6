package io.flotilla.files.node;

import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.files.namespace.Announcement;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.raft.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The nodes that have announced a chunk port, and the rule that places chunks on them. As in Ceph's CRUSH, every node computes the
 * same places from a chunk's seed, and a new node takes over only its own share. Pure.
 *
 * @param clusterSize counts the nodes without files too, but no witness
 * @param isBalancing whether chunks move only because other nodes are wanted
 */
public record Roster(SortedMap<String, Site> sites, int chainSize, int clusterSize, boolean isBalancing) {

  public record Site(Announcement announcement, String zone, NodeState state) {

    public String node() {
      return announcement.node();
    }

    public ChunkPort port() {
      return announcement.port();
    }

    /** A silent node stays a candidate until the planner marks it as lost. */
    public boolean isCandidate() {
      return state == NodeState.ACTIVE || state == NodeState.PAUSED;
    }

    /** Weighted rendezvous hashing: a node has the highest score for a share of the seeds that equals its share of the capacity. */
    double score(long seed) {
      long hash = seed;
      for (int i = 0; i < node().length(); i++) {
        hash = mix(hash + node().charAt(i));
      }
      double uniform = ((double) (hash >>> 12) + 0.5) * 0x1p-52;
      return (double) announcement.capacityBytes() / -StrictMath.log(uniform);
    }

    /** The finalizer of SplitMix64. It must not change, because nodes of different versions must agree. */
    private static long mix(long value) {
      long once = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
      long twice = (once ^ (once >>> 27)) * 0x94D049BB133111EBL;
      return twice ^ (twice >>> 31);
    }
  }

  static Roster of(Collection<Announcement> announcements, Registry registry, FileSettings settings) {
    SortedMap<String, Site> sites = new TreeMap<>();
    for (Announcement announcement : announcements) {
      NodeEntry entry = registry.nodes().get(announcement.node());
      if (entry != null && entry.state() != NodeState.REMOVED) {
        sites.put(entry.id(), new Site(announcement, entry.zone(), entry.state()));
      }
    }
    int dataNodes = (int) registry.currentNodes().stream().filter(node -> !PeerId.isWitness(node.id())).count();
    return new Roster(sites, settings.replicationFactor(), dataNodes, registry.balancing().orElse(settings.balance()));
  }

  public Optional<ChunkPort> portOf(String node) {
    return Optional.ofNullable(sites.get(node)).map(Site::port);
  }

  public NodeState stateOf(String node) {
    return sites.containsKey(node) ? sites.get(node).state : NodeState.REMOVED;
  }

  /** A chain with fewer members than this is short. */
  public int fullChainSize() {
    return Math.min(chainSize, clusterSize);
  }

  /** No write is acknowledged with fewer copies. */
  public int minChainSize() {
    return Math.clamp(fullChainSize(), 1, 2);
  }

  /** The nodes that should have the chunk. A full node is a candidate only for its own chunks. */
  public List<String> wanted(Chunk chunk) {
    return best(chunk.seed(), site -> !site.announcement.isFull() || chunk.chain().contains(site.node())).stream().map(Site::node).toList();
  }

  /** The allowed candidates with the highest scores, in as many zones as possible. At most {@code chainSize}. */
  public List<Site> best(long seed, Predicate<Site> isAllowed) {
    record Scored(Site site, double score) {}
    record Ranked(Site site, int rankInZone) {}
    List<Scored> scored = sites.values().stream().filter(Site::isCandidate).filter(isAllowed)
        .map(site -> new Scored(site, site.score(seed))).sorted(Comparator.comparingDouble(Scored::score).reversed()).toList();
    Map<String, Integer> byZone = new HashMap<>();
    List<Ranked> ranked = new ArrayList<>();
    scored.forEach(next -> ranked.add(new Ranked(next.site, byZone.merge(next.site.zone, 1, Integer::sum))));
    return ranked.stream().sorted(Comparator.comparingInt(Ranked::rankInZone)).limit(chainSize).map(Ranked::site).toList();
  }
}
