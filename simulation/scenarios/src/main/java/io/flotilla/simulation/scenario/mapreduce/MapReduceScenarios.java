package io.flotilla.simulation.scenario.mapreduce;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.mapreduce.actor.JobService;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.simulation.mapreduce.MapReduceSimulation;
import io.flotilla.simulation.scenario.DutyCrash;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** MR: jobs with failing coordinators, workers and messages. The course's own MapReduce scenarios need real files, so they are not here. */
public final class MapReduceScenarios {
  private static final int MAPS = 8;
  private static final int REDUCERS = 4;
  private static final Duration TASK = Duration.ofSeconds(1);
  private static final Duration LONG_TASK = Duration.ofSeconds(30);
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private MapReduceScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("MR-QUIET", "QuietJob", LinkConditions.RELIABLE, MapReduceScenarios::quiet),
        of("MR-COORDINATOR", "CoordinatorLostAtAnyStep", LinkConditions.RELIABLE, MapReduceScenarios::coordinatorLost),
        of("MR-MOVES", "CoordinatorMovesAgainAndAgain", LinkConditions.RELIABLE, MapReduceScenarios::coordinatorMoves),
        of("MR-REPLICA", "JobOutlastsTheLeadingReplica", LinkConditions.RELIABLE, MapReduceScenarios::replicaKilled),
        of("MR-WORKER", "WorkerLost", LinkConditions.RELIABLE, MapReduceScenarios::workerLost),
        of("MR-COPIES", "SlowWorkersAndTwoCopies", LinkConditions.RELIABLE, MapReduceScenarios::slow),
        of("MR-NETWORK", "MessagesLostAndRepeated", LinkConditions.UNRELIABLE, MapReduceScenarios::unreliable),
        of("MR-SYNCS", "JobWithSlowSyncs", LinkConditions.RELIABLE, MapReduceScenarios::slowSyncs),
        of("MR-UNRULY", "BadJobsBesideAGoodOne", LinkConditions.RELIABLE, MapReduceScenarios::unruly),
        new Scenario("MR-MAP-ONLY", "JobsWithoutReducers", world -> mapOnly(MapReduceSimulation.start(world, 3 * MAPS, 0))),
        new Scenario("MR-DEADLY", "TaskKillsItsNodes", world -> deadly(MapReduceSimulation.start(world, 1, 0))),
        new Scenario("MR-ROLLING", "LongJobOutlastsRollingRestarts", world -> rolling(MapReduceSimulation.start(world, 1, 1))),
        of("MR-CHAOS", "EverythingAtOnce", LinkConditions.UNRELIABLE, MapReduceScenarios::chaos));
  }

  private static Scenario of(String id, String title, LinkConditions network, Consumer<MapReduceSimulation> story) {
    return new Scenario(id, title, world -> {
      MapReduceSimulation jobs = MapReduceSimulation.start(world, MAPS, REDUCERS).tasks(TASK, 0, 0);
      world.network().setConditions(network);
      jobs.watch();
      story.accept(jobs);
    });
  }

  private static void quiet(MapReduceSimulation jobs) {
    jobs.submit("a");
    awaitSuccess(jobs, 1);
    requireEachTaskOnce(jobs);
  }

  /** Crashes the coordinator's node after some more messages, possibly in the middle of a step. The node returns later. */
  private static void coordinatorLost(MapReduceSimulation jobs) {
    RandomGenerator random = jobs.world().random();
    jobs.submit("a");
    jobs.world().advance(Duration.ofMillis(random.nextLong(8_000)));
    jobs.coordinator().ifPresent(name -> {
      Node node = jobs.world().node(name);
      node.crashAfterSending(1 + random.nextInt(40));
      jobs.world().kernel().until(() -> !node.isUp(), Duration.ofSeconds(2));
      jobs.world().advance(Duration.ofMillis(random.nextLong(10_000)));
    });
    heal(jobs.world());
    awaitSuccess(jobs, 1);
  }

  /** No node crashes, so no task may run twice. */
  private static void coordinatorMoves(MapReduceSimulation jobs) {
    RandomGenerator random = jobs.world().random();
    jobs.submit("a");
    while (!jobs.haveEnded(1) && jobs.world().nowNanos() < PATIENCE.toNanos()) {
      jobs.world().advance(Duration.ofMillis(500 + random.nextLong(6_000)));
      jobs.moveCoordinator(anyNode(jobs.world()));
    }
    awaitSuccess(jobs, 1);
    requireEachTaskOnce(jobs);
  }

  private static void replicaKilled(MapReduceSimulation jobs) {
    jobs.submit("a");
    int tasks = 1 + jobs.world().random().nextInt(MAPS + REDUCERS);
    require(jobs.world().kernel().until(() -> jobs.runsByTask().size() >= tasks, PATIENCE), "Progress", "the tasks do not start");
    DutyCrash.kill(jobs.world().node(jobs.coordinator().orElseThrow()), Registry.META, JobService.COORDINATOR);
    awaitSuccess(jobs, 1);
    requireEachTaskOnce(jobs);
  }

  private static void workerLost(MapReduceSimulation jobs) {
    RandomGenerator random = jobs.world().random();
    jobs.submit("a");
    jobs.world().advance(Duration.ofMillis(1_500 + random.nextLong(5_000)));
    jobs.world().nodes().stream().filter(node -> !jobs.coordinator().equals(Optional.of(node.id()))).findFirst()
        .ifPresent(Node::crash);
    jobs.world().advance(Duration.ofMillis(random.nextLong(20_000)));
    heal(jobs.world());
    awaitSuccess(jobs, 1);
  }

  /** Tasks that take twenty times as long get backup copies, and both copies may complete. */
  private static void slow(MapReduceSimulation jobs) {
    jobs.tasks(TASK, 0.1, 0);
    jobs.submit("a");
    jobs.submit("b");
    awaitSuccess(jobs, 2);
  }

  /** A task that waits for the log looks slow, so it may get a backup copy. */
  private static void slowSyncs(MapReduceSimulation jobs) {
    jobs.submit("a");
    jobs.world().advance(Duration.ofMillis(jobs.world().random().nextLong(3_000)));
    jobs.world().slowAllSyncs(3_500);
    awaitSuccess(jobs, 1);
  }

  private static void unreliable(MapReduceSimulation jobs) {
    jobs.tasks(TASK, 0.05, 0);
    jobs.submit("a");
    jobs.submit("b");
    awaitSuccess(jobs, 2);
  }

  private static void unruly(MapReduceSimulation jobs) {
    Map<String, String> causes = new TreeMap<>(Map.of(MapReduceSimulation.BAD_RECORDS, "more than half",
        MapReduceSimulation.MANY_COUNTERS, "counters", MapReduceSimulation.LARGE_PLAN, "too large", "good", "SUCCEEDED"));
    causes.keySet().forEach(jobs::submit);
    jobs.world().advance(Duration.ofMillis(jobs.world().random().nextLong(8_000)));
    jobs.moveCoordinator(anyNode(jobs.world()));
    awaitEnd(jobs, causes.size());
    for (JobStatus job : jobs.jobs()) {
      String result = job.failure().orElse(job.state().name());
      require(result.contains(causes.get(job.spec().output().substring("/out/".length()))), "Jobs are right or fail", "%s: %s",
          job.spec().output(), result);
    }
  }

  /** The first job loses its coordinator. The second one fails after some of its tasks have committed their parts. */
  private static void mapOnly(MapReduceSimulation jobs) {
    jobs.watch();
    coordinatorLost(jobs);
    jobs.tasks(TASK, 0, 0.7).submit("b");
    awaitEnd(jobs, 2);
  }

  /** Each attempt kills its node, which may be the coordinator, and sometimes all nodes. A node reports a death only when it is back. */
  private static void deadly(MapReduceSimulation jobs) {
    World world = jobs.world();
    jobs.watch();
    jobs.tasks(LONG_TASK, 0, 0).submit("a");
    for (int deaths = 0; awaitAttemptAfter(jobs, deaths); deaths++) {
      require(deaths < jobs.maxAttempts() + world.nodes().size(), "Deaths count as failures", "the task has killed %d nodes, and runs again", deaths);
      heal(world);
      List<Node> victims = world.random().nextInt(4) == 0 ? List.copyOf(world.nodes()) : List.of(jobs.latestWorker());
      victims.forEach(Node::crash);
      world.after(Duration.ofMillis(world.random().nextLong(10_000)), () -> heal(world));
    }
    JobStatus job = jobs.jobs().getFirst();
    require(job.failure().orElse("").contains("the node died"), "Deaths count as failures", "%s", job);
    require(attempts(jobs) >= jobs.maxAttempts(), "A death counts once", "the job has failed after %d attempts", attempts(jobs));
  }

  /** Each stop hits the node that runs the task, and there are more stops than the task has attempts. */
  private static void rolling(MapReduceSimulation jobs) {
    World world = jobs.world();
    jobs.watch();
    jobs.tasks(LONG_TASK, 0, 0).submit("a");
    for (int stops = 0; stops < 2 * jobs.maxAttempts() && awaitAttemptAfter(jobs, stops); stops++) {
      Node node = jobs.latestWorker();
      jobs.stop(node);
      world.advance(Duration.ofMillis(world.random().nextLong(10_000)));
      node.start();
    }
    awaitSuccess(jobs, 1);
  }

  /** Returns false if the job ends instead. */
  private static boolean awaitAttemptAfter(MapReduceSimulation jobs, int earlier) {
    require(jobs.world().kernel().until(() -> attempts(jobs) > earlier || jobs.haveEnded(1), PATIENCE), "Progress",
        "no attempt follows the first %d", earlier);
    return !jobs.haveEnded(1);
  }

  private static long attempts(MapReduceSimulation jobs) {
    return jobs.runsByTask().values().stream().mapToLong(Long::longValue).sum();
  }

  private static void chaos(MapReduceSimulation jobs) {
    RandomGenerator random = jobs.world().random();
    jobs.tasks(TASK, 0.05, 0.02);
    jobs.submit("a");
    jobs.submit("b");
    for (int blow = 0; blow < 6; blow++) {
      jobs.world().advance(Duration.ofMillis(random.nextLong(4_000)));
      Node node = anyNode(jobs.world());
      switch (random.nextInt(4)) {
        case 0 -> node.crashAfterSending(1 + random.nextInt(20));
        case 1 -> jobs.world().network().disconnect(node);
        case 2 -> node.pause();
        default -> jobs.moveCoordinator(node);
      }
      jobs.world().advance(Duration.ofMillis(random.nextLong(9_000)));
      heal(jobs.world());
      jobs.world().network().setConditions(LinkConditions.UNRELIABLE);
    }
    heal(jobs.world());
    awaitEnd(jobs, 2);
  }

  private static Node anyNode(World world) {
    return List.copyOf(world.nodes()).get(world.random().nextInt(world.nodes().size()));
  }

  private static void heal(World world) {
    world.network().heal();
    world.network().setConditions(LinkConditions.RELIABLE);
    for (Node node : world.nodes()) {
      node.crashAfterSending(Node.NEVER);
      if (node.isUp()) {
        node.resume();
      } else {
        node.start();
      }
    }
  }

  private static void awaitSuccess(MapReduceSimulation jobs, int count) {
    awaitEnd(jobs, count);
    jobs.jobs().forEach(job -> require(job.state() == JobStatus.State.SUCCEEDED, "Jobs succeed", "%s", job));
  }

  private static void awaitEnd(MapReduceSimulation jobs, int count) {
    require(jobs.world().kernel().until(() -> jobs.haveEnded(count), PATIENCE), "Progress", "not within %s: %s", PATIENCE, jobs.jobs());
  }

  private static void requireEachTaskOnce(MapReduceSimulation jobs) {
    require(jobs.runsByTask().values().stream().allMatch(runs -> runs == 1) && jobs.runsByTask().size() == MAPS + REDUCERS,
        "Nothing runs twice without a cause", "%s", jobs.runsByTask());
  }
}
