package io.flotilla.files.node;

import io.flotilla.files.chunk.ChunkClient;
import io.flotilla.files.chunk.Frame;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.platform.Threads;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes that have failed lately. A node is avoided for a while, and then until it answers a probe. That while doubles if it
 * soon fails again, because a probe shows neither a failing disk nor a cut link between two other nodes. Thread-safe.
 */
public final class Avoided {
  private static final Logger LOG = LoggerFactory.getLogger(Avoided.class);
  private static final Duration SHORTEST = Duration.ofMillis(500);
  private static final Duration LONGEST = Duration.ofSeconds(64);

  private record Failure(ChunkPort port, long atNanos, Duration penalty) {}

  private final Threads threads;
  private final Map<ChunkPort, Failure> latest = new LinkedHashMap<>();
  /** By port, so a node that has restarted is no longer avoided. The oldest failure first. */
  private final SequencedSet<ChunkPort> ports = new LinkedHashSet<>();

  Avoided(Threads threads) {
    this.threads = threads;
  }

  public synchronized void add(ChunkPort port, String reason) {
    if (!ports.contains(port)) {
      LOG.warn("Chunks avoid {} until it responds again: {}", port.node(), reason);
      Duration penalty = latest.containsKey(port) ? latest.get(port).penalty.multipliedBy(2) : SHORTEST;
      latest.put(port, new Failure(port, threads.nanos(), Collections.min(List.of(penalty, LONGEST))));
    }
    ports.addLast(port);
  }

  /** The one that has failed last comes last. */
  public synchronized List<ChunkPort> all() {
    return List.copyOf(ports);
  }

  /** Probes the nodes whose time is over. */
  public void probe(Roster roster, ChunkClient client) {
    for (ChunkPort port : due(roster)) {
      client.probe(port, new Frame.Probe(false)).ifPresent(_ -> remove(port));
    }
  }

  private synchronized List<ChunkPort> due(Roster roster) {
    ports.removeIf(port -> !roster.portOf(port.node()).equals(Optional.of(port)));
    latest.values().removeIf(failure -> !ports.contains(failure.port) && threads.hasPassed(LONGEST.multipliedBy(2), failure.atNanos));
    return ports.stream().map(latest::get).filter(failure -> threads.hasPassed(failure.penalty, failure.atNanos))
        .map(Failure::port).toList();
  }

  private synchronized void remove(ChunkPort port) {
    ports.remove(port);
  }
}
