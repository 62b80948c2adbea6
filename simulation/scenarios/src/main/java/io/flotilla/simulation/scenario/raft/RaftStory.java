package io.flotilla.simulation.scenario.raft;

import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.World;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Support for scenarios of Raft itself. The state machine stores all commands, and the suites' probes check the group. */
public final class RaftStory {
  private RaftStory() {}

  public static Scenario of(String id, String title, int peers, LinkConditions network, BiConsumer<Simulation, RaftProbes> story) {
    return of(id, title, peers, network, "", story);
  }

  public static Scenario of(String id, String title, int peers, LinkConditions network, String config,
      BiConsumer<Simulation, RaftProbes> story) {
    Consumer<World> play = world -> {
      Simulation simulation = Simulation.in(world).peers(peers).network(network);
      if (!config.isEmpty()) {
        simulation.config(config);
      }
      simulation.start();
      story.accept(simulation, new RaftProbes(simulation));
    };
    return new Scenario(id, title, play);
  }
}
