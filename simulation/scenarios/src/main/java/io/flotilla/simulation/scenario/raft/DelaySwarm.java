package io.flotilla.simulation.scenario.raft;

import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.Slowdown;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One part of some or all nodes is slow, by any delay up to the stall timeout. While that lasts, the group must apply
 * commands and replace a killed leader. The other swarms demand progress only after their faults.
 */
public final class DelaySwarm {
  /** A round trip between any majority must be below the election timeout (Raft §5.6). */
  private static final Duration LONGEST_OF_ALL_LINKS = Duration.ofMillis(170);
  private static final Duration RECOVERY = Duration.ofSeconds(20);

  private DelaySwarm() {}

  public static void play(World world) {
    RandomGenerator random = world.newRandom();
    Simulation group = start(world, random);
    if (random.nextBoolean()) { // Otherwise the delay also meets the first election.
      group.runUntil(Simulation::converged, RECOVERY);
    }
    Slowdown.Part part = random.nextBoolean() ? Slowdown.Part.SYNC : Slowdown.any(random).part();
    boolean hitsAll = part != Slowdown.Part.PAUSE && random.nextInt(3) > 0;
    Delay delay = Slowdown.delayUpTo(hitsAll && part == Slowdown.Part.LINK ? LONGEST_OF_ALL_LINKS : Slowdown.LONGEST, random);
    List<PeerId> slow = hitsAll ? List.copyOf(group.peers()) : minorityOf(group, random);
    slow.forEach(peer -> group.node(peer).slowdowns().begin(new Slowdown(part, delay)));

    SlowProgress progress = new SlowProgress(group, delay.max());
    progress.expectCommand();
    group.advance(Duration.ofMillis(random.nextInt(1_000)));
    boolean mayLookDead = !hitsAll && (part == Slowdown.Part.LINK || part == Slowdown.Part.PAUSE);
    group.leader().ifPresent(leader -> kill(group, leader, mayLookDead, random));
    progress.expectCommand();

    group.heal();
    group.runUntil(Simulation::converged, RECOVERY);
    group.expectService(RECOVERY);
  }

  private static Simulation start(World world, RandomGenerator random) {
    int voters = List.of(1, 3, 3, 3, 4, 5, 5, 7).get(random.nextInt(8));
    int witnesses = voters > 1 && random.nextInt(5) == 0 ? 1 : 0;
    return Simulation.in(world).pulses().peers(voters - witnesses).witnesses(witnesses).start();
  }

  /** It often includes the leader. */
  private static List<PeerId> minorityOf(Simulation group, RandomGenerator random) {
    List<PeerId> peers = new ArrayList<>(group.peers());
    Collections.shuffle(peers, random);
    if (group.leader().isPresent() && random.nextBoolean()) {
      Collections.swap(peers, 0, peers.indexOf(group.leader().get()));
    }
    return peers.subList(0, (peers.size() - 1) / 2);
  }

  /** The leader stays down, unless the others could then be too few, or a witness could refuse them. */
  private static void kill(Simulation group, PeerId leader, boolean othersMayLookDead, RandomGenerator random) {
    group.crash(leader);
    if (othersMayLookDead || group.peers().size() == 1 || group.peers().stream().anyMatch(PeerId::isWitness)) {
      group.advance(Duration.ofMillis(random.nextInt(3_000)));
      group.restart(leader);
    }
  }
}
