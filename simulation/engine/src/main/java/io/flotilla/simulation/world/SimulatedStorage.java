package io.flotilla.simulation.world;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/** Finds the disk for each persistence id. The plugins need this, because all nodes of a run share them. */
public final class SimulatedStorage implements Extension {
  private static final class Id extends AbstractExtensionId<SimulatedStorage> {
    @Override
    public SimulatedStorage createExtension(ExtendedActorSystem system) {
      return new SimulatedStorage();
    }
  }

  private static final Id ID = new Id();

  private final Map<String, Disk> disks = new HashMap<>();

  private SimulatedStorage() {}

  public static SimulatedStorage get(ActorSystem system) {
    return ID.get(system);
  }

  /** Stores this persistence id on the node's disk from now on. */
  public void keep(String persistenceId, Node node) {
    disks.put(persistenceId, node.disk());
  }

  /** The disk that stores this persistence id. Empty if it belongs to an earlier run. */
  Optional<Disk> diskOf(String persistenceId) {
    return Optional.ofNullable(disks.get(persistenceId));
  }

  void clear() {
    disks.clear();
  }
}
