package io.flotilla.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.flotilla.simulation.cluster.SameRecords;
import io.flotilla.simulation.scenario.Players;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.scenario.all.Swarm;
import io.flotilla.simulation.world.Observer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Plays the first and the telling seeds of each swarm in the area {@code merge}. The swarm's own area adds more fixed seeds, and fresh ones.
 * {@code -Dsim.seeds=N} plays N random seeds instead of all these. {@code -Dsim.seed=N} replays the seed N.
 * With {@code -Dsim.fresh-from=HEX}, the fresh seeds follow from that number.
 */
@Execution(ExecutionMode.CONCURRENT)
class SwarmTest {
  private static final int SEEDS = 8;
  private static final int FRESH_SEEDS = Integer.getInteger("sim.fresh-seeds", 2);
  private static final Map<String, List<String>> AREAS = Map.of(
      "consensus", List.of("SWARM1", "SWARM15", "SWARM17", "SWARM19", "SWARM23", "SWARM24", "SWARM25"),
      "store", List.of("SWARM2", "SWARM5", "SWARM6", "SWARM9", "SWARM12", "SWARM13", "SWARM27"),
      "cluster", List.of("SWARM3", "SWARM4", "SWARM16", "SWARM18", "SWARM26"),
      "files", List.of("SWARM14", "SWARM21"),
      "zookeeper", List.of("SWARM11"),
      "etcd", List.of("SWARM20"),
      "clients", List.of("SWARM10"),
      "tools", List.of("SWARM7", "SWARM8", "SWARM22"));
  private static final Set<String> WITHOUT_STORE =
      Set.of("SWARM1", "SWARM11", "SWARM14", "SWARM15", "SWARM17", "SWARM19", "SWARM20", "SWARM21", "SWARM23", "SWARM24",
          "SWARM25", "SWARM26");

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
   *   <li>SWARM27: under a quota, an etcd watcher at the compacted revision got no previous values.
   * </ol>
   */
  private static final Map<String, List<Long>> TELLING_SEEDS =
      Map.of("SWARM2", List.of(200_340L, 300_002L, 440_217L), "SWARM1", List.of(323_767L, 324_181L, 403_467L),
          "SWARM6", List.of(3_111L), "SWARM8", List.of(22L), "SWARM10", List.of(440_751L), "SWARM27", List.of(41_688_522L));

  @TestFactory
  @Tag("slow")
  @Tag("merge")
  Stream<DynamicTest> firstAndTellingSeeds() {
    return Swarm.all().stream().flatMap(swarm -> runs(swarm, chosenSeeds().orElseGet(() -> LongStream.concat(LongStream.of(1),
        TELLING_SEEDS.getOrDefault(swarm.id(), List.of()).stream().mapToLong(seed -> seed)))));
  }

  @TestFactory
  @Tag("slow")
  @Tag("consensus")
  Stream<DynamicTest> ofConsensus() {
    return furtherSeeds("consensus");
  }

  @TestFactory
  @Tag("slow")
  @Tag("store")
  Stream<DynamicTest> ofStore() {
    return furtherSeeds("store");
  }

  @TestFactory
  @Tag("slow")
  @Tag("cluster")
  Stream<DynamicTest> ofCluster() {
    return furtherSeeds("cluster");
  }

  @TestFactory
  @Tag("slow")
  @Tag("files")
  Stream<DynamicTest> ofFiles() {
    return furtherSeeds("files");
  }

  @TestFactory
  @Tag("slow")
  @Tag("zookeeper")
  Stream<DynamicTest> ofZooKeeper() {
    return furtherSeeds("zookeeper");
  }

  @TestFactory
  @Tag("slow")
  @Tag("etcd")
  Stream<DynamicTest> ofEtcd() {
    return furtherSeeds("etcd");
  }

  @TestFactory
  @Tag("slow")
  @Tag("clients")
  Stream<DynamicTest> ofClients() {
    return furtherSeeds("clients");
  }

  @TestFactory
  @Tag("slow")
  @Tag("tools")
  Stream<DynamicTest> ofTools() {
    return furtherSeeds("tools");
  }

  @Test
  void eachSwarmHasOneArea() {
    assertThat(AREAS.values().stream().flatMap(List::stream))
        .containsExactlyInAnyOrderElementsOf(Swarm.all().stream().map(Scenario::id).toList());
    assertThat(Stream.of(SwarmTest.class.getDeclaredMethods()).flatMap(method -> Stream.of(method.getAnnotationsByType(Tag.class))))
        .map(Tag::value).containsAll(AREAS.keySet());
  }

  private static Optional<LongStream> chosenSeeds() {
    return Optional.ofNullable(Long.getLong("sim.seed")).map(LongStream::of)
        .or(() -> Optional.ofNullable(Long.getLong("sim.seeds")).map(SwarmTest::randomSeeds));
  }

  private static LongStream randomSeeds(long count) {
    return Optional.ofNullable(System.getProperty("sim.fresh-from")).map(hex -> new SplittableRandom(Long.parseUnsignedLong(hex, 16)))
        .orElseGet(SplittableRandom::new).longs(count).map(seed -> seed >>> 16);
  }

  private static Stream<DynamicTest> furtherSeeds(String area) {
    if (chosenSeeds().isPresent()) {
      return Stream.empty();
    }
    return Swarm.all().stream().filter(swarm -> AREAS.get(area).contains(swarm.id())).flatMap(swarm -> {
      Stream<DynamicTest> runs = runs(swarm, LongStream.concat(LongStream.rangeClosed(2, SEEDS), randomSeeds(FRESH_SEEDS)));
      DynamicTest mixes = dynamicTest(swarm + " mixes replicas in memory and on disk", () -> assertThatItMixesReplicas(swarm));
      return WITHOUT_STORE.contains(swarm.id()) ? runs : Stream.concat(runs, Stream.of(mixes));
    });
  }

  private static Stream<DynamicTest> runs(Scenario swarm, LongStream seeds) {
    return seeds.mapToObj(seed -> dynamicTest("%s, seed %d".formatted(swarm, seed), () -> {
      ScenarioRun run = Players.play(swarm, seed);
      assertThat(run.failure()).as(run.toString()).isEmpty();
      assertThat(run.undecidedKeys()).as("%s. Give the swarm smaller histories", run).isEmpty();
    }));
  }

  private static void assertThatItMixesReplicas(Scenario swarm) {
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

    assertThat(hasMixed).as(swarm.toString()).isTrue();
  }
}
