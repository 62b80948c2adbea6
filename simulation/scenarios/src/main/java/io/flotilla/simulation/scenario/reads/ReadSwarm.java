package io.flotilla.simulation.scenario.reads;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** All nodes of a group send each kind of request through their own routers, under random faults. */
public final class ReadSwarm {
  private static final int REQUESTS = 600;
  /** A lease read pauses the offers, so only the last requests include any. */
  private static final int FIRST_WITH_LEASE = 500;
  private static final int LONGEST_PAUSE_MILLIS = 20;

  private ReadSwarm() {}

  /** Successive seeds begin with three and five voters, first without a witness and then with one. Does not end the faults. */
  public static void play(Simulation group, RandomGenerator random) {
    long turn = Math.floorMod(group.world().seed() - 1, 4);
    int witnesses = turn < 2 ? 0 : 1;
    int voters = turn % 2 == 0 ? 3 : 5;
    Routers routers = Routers.start(group.peers(voters - witnesses).witnesses(witnesses).faults(faults(random)));
    List<PeerId> peers = List.copyOf(group.peers());
    for (int i = 0; i < REQUESTS; i++) {
      group.run(Duration.ofMillis(random.nextInt(LONGEST_PAUSE_MILLIS)));
      PeerId peer = peers.get(random.nextInt(peers.size()));
      if (group.isUp(peer)) {
        // A node would most likely go back in time just after an answer.
        var _ = routers.send(peer, anyKind(random, i)).thenRun(() -> maybeReadAgain(group, routers, peer));
      }
    }
  }

  /** Most runs have few faults. Otherwise the routers would avoid their followers nearly all the time. */
  private static Faults faults(RandomGenerator random) {
    Faults all = Faults.swarm(random.nextLong());
    Duration rarely = Duration.ofSeconds(2);
    Faults few = new Faults(all.links(), all.maxDrift(), rarely, rarely, rarely, rarely, rarely, Duration.ofMillis(30));
    return random.nextInt(4) > 0 ? few : all;
  }

  private static Kind anyKind(RandomGenerator random, int request) {
    Kind kind = switch (random.nextInt(4)) {
      case 0 -> Kind.QUERY;
      case 1 -> Kind.COMMAND;
      default -> List.of(Kind.values()).get(random.nextInt(Kind.values().length));
    };
    return kind == Kind.LEASE_QUERY && request < FIRST_WITH_LEASE ? Kind.LEADER_QUERY : kind;
  }

  private static void maybeReadAgain(Simulation group, Routers routers, PeerId peer) {
    if (group.isUp(peer)) {
      var _ = routers.send(peer, Kind.UNCONFIRMED_QUERY);
    }
  }
}
