package io.flotilla.simulation.raft;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.StateView;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.FinalChecks;
import io.flotilla.simulation.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * The law that a group's replicas offer equal parts to a consistency check at one index. A difference fails the run only at
 * its end, so that a law which knows the cause comes first.
 */
public final class SameHashes {
  private record Seen(PeerId peer, SortedMap<String, String> hashes) {}

  private final World world;
  private final String group;
  private final Map<Long, Seen> firstByIndex = new HashMap<>();
  private final Map<PeerId, WatchedMachine> machines = new HashMap<>();

  SameHashes(World world, String group) {
    this.world = world;
    this.group = group;
  }

  void onCreated(PeerId peer, WatchedMachine machine) {
    machines.put(peer, machine);
  }

  /** Compares the replica as it is now with those that were compared at the same index. */
  public void compare(PeerId peer) {
    compare(peer, machines.get(peer));
  }

  void compare(PeerId peer, WatchedMachine machine) {
    if (!world.finalChecks().areOn()) {
      return;
    }
    long index = machine.index();
    world.look(() -> {
      Seen own = new Seen(peer, StateView.hashesOf(machine));
      Seen first = firstByIndex.computeIfAbsent(index, _ -> own);
      if (!own.hashes.equals(first.hashes)) {
        world.finalChecks().add(() -> {
          throw new LawBroken(FinalChecks.LAW, "at index %d, %s has %s and %s".formatted(index, group, first, own));
        });
      }
    });
  }
}
