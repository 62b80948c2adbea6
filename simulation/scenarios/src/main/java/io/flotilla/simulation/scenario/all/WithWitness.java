package io.flotilla.simulation.scenario.all;

import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.PlacementSwarm;
import io.flotilla.simulation.scenario.cluster.RestScenarios;
import io.flotilla.simulation.scenario.coordination.CoordinationScenarios;
import io.flotilla.simulation.scenario.transaction.TransactionSwarm;
import java.util.List;

/** Scenarios and swarms of other subjects, played on clusters whose third node is a witness. */
final class WithWitness {
  private WithWitness() {}

  static List<Scenario> scenarios() {
    return List.of(
        again("WC13", CoordinationScenarios.all(), "CO6"),
        again("WC14", RestScenarios.all(), "ID1"),
        again("WC15", RestScenarios.all(), "ID2"));
  }

  /** Successive seeds play the swarms in turn. In that of placement, n6 is a second witness, or a data node in the third zone. */
  static Scenario swarm() {
    List<Scenario> swarms = List.of(Swarm.shards(), TransactionSwarm.scenario(), CoordinationScenarios.swarm(),
        PlacementSwarm.scenario(), PlacementSwarm.scenario().withWitnesses(6));
    return new Scenario("SWARM16", "WitnessClusters",
        world -> swarms.get(Math.floorMod(world.seed(), swarms.size())).play().accept(world)).withWitnesses(3);
  }

  private static Scenario again(String id, List<Scenario> family, String originalId) {
    Scenario original = family.stream().filter(scenario -> scenario.id().equals(originalId)).findFirst().orElseThrow();
    return new Scenario(id, original.title() + "WithWitness", original.play()).withWitnesses(3);
  }
}
