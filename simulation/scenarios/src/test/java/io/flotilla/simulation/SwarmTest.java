package io.flotilla.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.cluster.SameRecords;
import io.flotilla.simulation.scenario.Players;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.scenario.all.Swarm;
import io.flotilla.simulation.world.Observer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the same seeds in each build. {@code -Dsim.seeds=N} plays N random seeds instead. {@code -Dsim.seed=N} replays the seed N. */
@Tag("slow")
class SwarmTest {
  private static final int SEEDS = 8;
  private static final Set<String> WITHOUT_STORE = Set.of("SWARM1", "SWARM11", "SWARM14", "SWARM15", "SWARM17", "SWARM19");

  /**
   * Seeds that once found a mistake in the product or in a law, in this order:
   * <ol>
   *   <li>SWARM2: a server refused a request, but accepted a second copy of it after it had become leader.
   *   <li>SWARM2: a deposed leader told a server of a later term to campaign.
   *   <li>SWARM1: a server campaigned because its leader had told it to, did not win, and then supported another candidate.
   *   <li>SWARM1: a leader was removed from its group during a leadership transfer, and the caller never got an answer.
   *   <li>SWARM1: a leader that had removed itself from its group crashed, and did not campaign after its restart.
   *   <li>SWARM8: a late command closed a group that had got its first shard after the restore.
   *   <li>SWARM2: a learner was removed while it received a snapshot, and kept its first files.
   *   <li>SWARM10: two writes were applied with claims, and repeated without them in the other order.
   * </ol>
   */
  private static final Map<String, List<Long>> TELLING_SEEDS =
      Map.of("SWARM2", List.of(200_340L, 300_002L, 440_217L), "SWARM1", List.of(323_767L, 324_181L, 403_467L),
          "SWARM6", List.of(3_111L), "SWARM8", List.of(22L), "SWARM10", List.of(440_751L));

  static Stream<Arguments> runs() {
    return Swarm.all().stream().flatMap(scenario -> seeds(scenario).mapToObj(seed -> Arguments.of(scenario, seed)));
  }

  private static LongStream seeds(Scenario scenario) {
    Long replayed = Long.getLong("sim.seed");
    Long fresh = Long.getLong("sim.seeds");
    if (replayed != null) {
      return LongStream.of(replayed);
    }
    return fresh == null
        ? LongStream.concat(LongStream.rangeClosed(1, SEEDS), TELLING_SEEDS.getOrDefault(scenario.id(), List.of()).stream().mapToLong(seed -> seed))
        : new SplittableRandom().longs(fresh).map(seed -> seed >>> 16);
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("runs")
  @Execution(ExecutionMode.CONCURRENT)
  void allLawsHold(Scenario scenario, long seed) {
    ScenarioRun run = Players.play(scenario, seed);
    assertThat(run.failure()).as(run.toString()).isEmpty();
  }

  static Stream<Scenario> swarmsWithStores() {
    return Swarm.all().stream().filter(swarm -> !WITHOUT_STORE.contains(swarm.id()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("swarmsWithStores")
  @Execution(ExecutionMode.CONCURRENT)
  void mixesReplicasInMemoryAndOnDisk(Scenario swarm) {
    AtomicBoolean hasMixed = new AtomicBoolean();
    Scenario observed = new Scenario(swarm.id(), swarm.title(), world -> {
      world.observeWith(new Observer() {
        @Override
        public void onEvent(String text) {
          hasMixed.compareAndSet(false, text.equals(SameRecords.MIXED));
        }
      });
      swarm.play().accept(world);
    });

    for (long seed = 1; seed <= SEEDS && !hasMixed.get(); seed++) {
      ScenarioRun _ = Players.play(observed, seed);
    }

    assertThat(hasMixed).isTrue();
  }
}
