package io.flotilla.mapreduce.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.JobStatus.State;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the workers and coordinators of three nodes in one actor system, with a fake log. */
class MapReduceActorsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final ActorTestKit testKit = ActorTestKit.create(ConfigFactory.parseString("pekko.loglevel = WARNING"));
  private final MapReduceSettings settings = MapReduceSettings.from(ConfigFactory.parseString("""
      flotilla.mapreduce { heartbeat-interval = 20 ms, worker-timeout = 1 s, adoption-time = 500 ms, max-attempts = 3, slots = 1 }
      """).withFallback(ConfigFactory.load()));
  private final StandingClock clock = new StandingClock();
  private final ClientTime time = new ClientTime(testKit.system(), clock);
  private final FakeMeta meta = new FakeMeta();
  private final FakePlanner planner = new FakePlanner();
  private final SortedMap<String, Node> nodes = new TreeMap<>();

  /** Stands still unless the test advances it. Otherwise a slow machine would make workers and coordinators look dead. */
  private static final class StandingClock implements RaftClock {
    private final AtomicLong nanos = new AtomicLong();

    void advance(Duration time) {
      nanos.addAndGet(time.toNanos());
    }

    @Override
    public long nanos() {
      return nanos.get();
    }

    @Override
    public long millis() {
      return TimeUnit.NANOSECONDS.toMillis(nanos());
    }
  }

  private final class Node {
    final FakeRunner runner = new FakeRunner();
    final KnownCoordinator coordinator = new KnownCoordinator();
    final ActorRef<MapReduceWorker.Command> worker;
    final JobClient client = new ClusterJobClient(time, coordinator, PATIENCE);

    Node(String name) {
      worker = testKit.spawn(MapReduceWorker.create(new MapReduceWorker.Setup(name, () -> 1, runner, settings, clock,
          coordinator)));
      ActorRef<RaftPeer.Command> replica = testKit.spawn(meta.replica(name));
      testKit.spawn(MapReduceCoordinator.create(new MapReduceCoordinator.Setup(name, () -> new TreeSet<>(nodes.keySet()),
          (node, message) -> nodes.get(node).worker.tell(message), () -> replica, planner, settings, clock,
          MapReduceEvents.NONE)));
    }
  }

  MapReduceActorsTest() {
    List.of("n1", "n2", "n3").forEach(name -> nodes.put(name, new Node(name)));
    meta.lead("n1");
    await(() -> assertThat(nodes.values()).allSatisfy(node -> assertThat(node.coordinator.current()).isPresent()));
  }

  @AfterEach
  void stop() {
    testKit.shutdownTestKit();
  }

  @Test
  void aJobRunsOnAllNodesAndEachNodeReportsItsStatus() {
    nodes.values().forEach(node -> node.runner.play(FakeRunner::done));

    JobStatus submitted = submit("n2", spec(5, 2), "r1");
    JobStatus ended = awaitState("n3", submitted.id(), State.SUCCEEDED);

    assertThat(ended.map().done()).isEqualTo(5);
    assertThat(ended.reduce().done()).isEqualTo(2);
    assertThat(ended.coordinator()).isEqualTo("n1");
    assertThat(planner.done).containsExactly("prepare job-1", "commit job-1");
    assertThat(nodes.values()).allSatisfy(node -> assertThat(node.runner.ended.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("job-1"));
    assertThat(submit("n1", spec(5, 2), "r1").id()).as("a repeated request starts no other job").isEqualTo("job-1");
  }

  @Test
  void attemptsInProgressContinueUnderANewCoordinator() throws InterruptedException {
    String job = submit("n1", spec(3, 1), "r1").id();
    TaskWork first = started("n1");
    TaskWork second = started("n2");
    TaskWork third = started("n3");
    end("n1", first);
    await(() -> assertThat(status("n2", job).map().done()).isEqualTo(1));

    meta.lead("n2");
    await(() -> assertThat(status("n3", job).coordinator()).isEqualTo("n2"));
    await(() -> assertThat(status("n3", job).map().inProgress()).isEqualTo(2));
    nodes.values().forEach(node -> node.runner.play(FakeRunner::done));
    end("n2", second);
    end("n3", third);
    awaitState("n1", job, State.SUCCEEDED);

    List<TaskWork> later = new ArrayList<>();
    nodes.values().forEach(node -> node.runner.started.drainTo(later));
    assertThat(later).singleElement().satisfies(work -> assertThat(work.id().task().phase()).isEqualTo(Phase.REDUCE));
  }

  @Test
  void anOutcomeThatALostCoordinatorDidNotRecordIsReportedAgain() throws InterruptedException {
    String job = submit("n1", spec(1, 1), "r1").id();
    String worker = awaitWorker();
    TaskWork first = started(worker);
    meta.beSilent(true);
    nodes.values().forEach(node -> node.runner.play(FakeRunner::done));
    end(worker, first);
    meta.lead("n3");
    meta.beSilent(false);

    awaitState("n1", job, State.SUCCEEDED);
  }

  @Test
  void aTaskThatFailsRepeatedlyFailsTheJob() {
    nodes.values().forEach(node -> node.runner.play(work -> work.id().task().number() == 1
        ? Optional.of(new TaskOutcome.Failed("division by zero", Optional.of(new RecordPosition("/in/1", 4)), false)) : FakeRunner.done(work)));

    String job = submit("n1", spec(2, 1), "r1").id();

    JobStatus ended = awaitState("n1", job, State.FAILED);
    assertThat(ended.failure()).hasValueSatisfying(why -> assertThat(why).contains("map task 1").contains("division by zero")
        .contains("/in/1:4").contains("3 times"));
    assertThat(planner.done).containsExactly("prepare job-1", "abort job-1");
  }

  @Test
  void aCancelledJobEndsItsAttempts() throws InterruptedException {
    String job = submit("n1", spec(3, 1), "r1").id();
    started("n1");
    started("n2");
    started("n3");

    assertThat(nodes.get("n2").client.cancel(job).toCompletableFuture().join()).isInstanceOf(JobReply.Found.class);

    awaitState("n1", job, State.CANCELLED);
    assertThat(planner.done).contains("abort job-1");
  }

  @Test
  void theStatusShowsTheProgressOfARunningJob() throws InterruptedException {
    String job = submit("n1", spec(1, 1), "r1").id();
    String worker = awaitWorker();
    TaskWork first = started(worker);
    nodes.get(worker).runner.tellProgress(first.id(),
        new TaskProgress(0.5, new Counters(new TreeMap<>(Map.of("words", 7L))), Optional.empty()));

    await(() -> assertThat(status("n3", job)).satisfies(status -> {
      assertThat(status.map().fraction()).isEqualTo(0.5);
      assertThat(status.counters().get("words")).isEqualTo(7);
    }));
  }

  @Test
  void anInvalidJobIsRefusedWithAReason() {
    JobSpec none = new JobSpec("test", List.of("/none"), "/out", 1, new TreeMap<>(), Optional.empty());
    JobSpec taken = new JobSpec("test", List.of("/in"), "/taken", 1, new TreeMap<>(Map.of("maps", "1")), Optional.empty());

    assertThat(nodes.get("n1").client.submit(none, "r1").toCompletableFuture().join())
        .isEqualTo(new JobReply.Invalid("no file matches /none"));
    assertThat(nodes.get("n2").client.submit(none, "r1").toCompletableFuture().join()).as("a repeated request")
        .isEqualTo(new JobReply.Invalid("no file matches /none"));
    assertThat(nodes.get("n3").client.submit(taken, "r2").toCompletableFuture().join())
        .isEqualTo(new JobReply.Conflict("/taken already exists"));
  }

  @Test
  void anOutputThatCannotBeCompletedFailsTheJob() {
    nodes.values().forEach(node -> node.runner.play(FakeRunner::done));
    JobSpec full = new JobSpec("test", List.of("/in"), "/full", 1, new TreeMap<>(Map.of("maps", "1")), Optional.empty());

    String job = submit("n1", full, "r1").id();

    assertThat(awaitState("n1", job, State.FAILED).failure()).contains("the output could not be completed: no space left");
  }

  @Test
  void aRequestWaitsForACoordinator() {
    loseCoordinator();
    CompletionStage<JobReply> reply = nodes.get("n1").client.submit(spec(1, 1), "r1");
    meta.lead("n2");

    assertThat(reply).succeedsWithin(PATIENCE).isInstanceOf(JobReply.Submitted.class);
  }

  @Test
  void withoutACoordinatorRequestsAreRefusedAfterTheirWait() {
    loseCoordinator();
    CompletionStage<JobReply> reply = nodes.get("n1").client.list();
    clock.advance(PATIENCE);

    assertThat(reply).succeedsWithin(PATIENCE).isInstanceOf(JobReply.Unavailable.class);
  }

  @Test
  void aRequestToASilentCoordinatorEndsAtItsTimeLimit() {
    KnownCoordinator silent = new KnownCoordinator();
    silent.set(Optional.of(new KnownCoordinator.CoordinatorRef(1, "n9", testKit.<CoordinatorProtocol>createTestProbe().ref())));

    assertThat(new ClusterJobClient(time, silent, PATIENCE).submit(spec(1, 1), "r1").toCompletableFuture())
        .succeedsWithin(PATIENCE).isInstanceOf(JobReply.OutcomeUnknown.class);
  }

  private void loseCoordinator() {
    meta.lead("");
    await(() -> {
      clock.advance(settings.heartbeatInterval());
      assertThat(nodes.get("n1").coordinator.current()).isEmpty();
    });
  }

  private static JobSpec spec(int maps, int reducers) {
    return new JobSpec("test", List.of("/in"), "/out", reducers, new TreeMap<>(Map.of("maps", Integer.toString(maps))), Optional.empty());
  }

  private JobStatus submit(String node, JobSpec spec, String requestId) {
    JobReply reply = nodes.get(node).client.submit(spec, requestId).toCompletableFuture().join();
    assertThat(reply).isInstanceOf(JobReply.Submitted.class);
    return ((JobReply.Submitted) reply).job();
  }

  /** Waits for any node that has started an attempt. */
  private String awaitWorker() {
    return testKit.createTestProbe().awaitAssert(PATIENCE, () -> nodes.keySet().stream()
        .filter(node -> !nodes.get(node).runner.started.isEmpty()).findFirst().orElseThrow(() -> new AssertionError("no attempt yet")));
  }

  private TaskWork started(String node) throws InterruptedException {
    TaskWork work = nodes.get(node).runner.started.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(work).as("%s starts an attempt", node).isNotNull();
    return work;
  }

  private void end(String node, TaskWork work) {
    nodes.get(node).runner.end(work.id(), FakeRunner.done(work).orElseThrow());
  }

  private JobStatus status(String node, String job) {
    JobReply reply = nodes.get(node).client.status(job).toCompletableFuture().join();
    assertThat(reply).isInstanceOf(JobReply.Found.class);
    return ((JobReply.Found) reply).job();
  }

  private JobStatus awaitState(String node, String job, State state) {
    await(() -> assertThat(status(node, job).state()).isEqualTo(state));
    return status(node, job);
  }

  private void await(Runnable assertion) {
    testKit.createTestProbe().awaitAssert(PATIENCE, Duration.ofMillis(20), () -> {
      assertion.run();
      return null;
    });
  }
}
