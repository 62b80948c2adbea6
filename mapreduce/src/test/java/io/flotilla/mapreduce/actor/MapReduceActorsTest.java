package io.flotilla.mapreduce.actor;

import static io.flotilla.mapreduce.actor.JobNodes.PATIENCE;
import static io.flotilla.mapreduce.actor.JobNodes.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.JobStatus.State;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskWork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the workers and coordinators of three nodes in one actor system, with a fake log. */
class MapReduceActorsTest {
  private final ActorTestKit testKit = ActorTestKit.create(ConfigFactory.parseString("""
      pekko.loglevel = WARNING
      pekko.actor.default-blocking-io-dispatcher.thread-pool-executor.fixed-pool-size = 1
      """));
  private final FakeMeta meta = new FakeMeta();
  private final JobNodes jobs = new JobNodes(testKit, name -> testKit.spawn(meta.replica(name)));
  private final Map<String, JobNodes.Node> nodes = jobs.nodes;

  MapReduceActorsTest() {
    meta.lead("n1");
    await(() -> assertThat(nodes.values()).allSatisfy(node -> assertThat(node.coordinator().current()).isPresent()));
  }

  @AfterEach
  void stop() {
    testKit.shutdownTestKit();
  }

  @Test
  void aJobRunsOnAllNodesAndEachNodeReportsItsStatus() {
    jobs.endNewAttemptsAtOnce();

    JobStatus submitted = jobs.submit("n2", spec(5, 2), "r1");
    JobStatus ended = awaitState("n3", submitted.id(), State.SUCCEEDED);

    assertThat(ended.map().done()).isEqualTo(5);
    assertThat(ended.reduce().done()).isEqualTo(2);
    assertThat(ended.coordinator()).isEqualTo("n1");
    assertThat(jobs.planner.done).containsExactly("prepare job-1", "commit job-1");
    assertThat(nodes.values()).allSatisfy(node -> assertThat(node.runner().ended.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("job-1"));
    assertThat(jobs.submit("n1", spec(5, 2), "r1").id()).as("a repeated request starts no other job").isEqualTo("job-1");
  }

  @Test
  void attemptsInProgressContinueUnderANewCoordinator() throws InterruptedException {
    String job = jobs.submit("n1", spec(3, 1), "r1").id();
    TaskWork first = jobs.started("n1");
    TaskWork second = jobs.started("n2");
    TaskWork third = jobs.started("n3");
    jobs.end("n1", first);
    await(() -> assertThat(jobs.status("n2", job).map().done()).isEqualTo(1));

    meta.lead("n2");
    await(() -> assertThat(jobs.status("n3", job).coordinator()).isEqualTo("n2"));
    await(() -> assertThat(jobs.status("n3", job).map().inProgress()).isEqualTo(2));
    jobs.endNewAttemptsAtOnce();
    jobs.end("n2", second);
    jobs.end("n3", third);
    awaitState("n1", job, State.SUCCEEDED);

    assertThat(jobs.laterAttempts()).singleElement().satisfies(work -> assertThat(work.id().task().phase()).isEqualTo(Phase.REDUCE));
  }

  @Test
  void anOutcomeThatALostCoordinatorDidNotRecordIsReportedAgain() throws InterruptedException {
    String job = jobs.submit("n1", spec(1, 1), "r1").id();
    String worker = awaitWorker();
    TaskWork first = jobs.started(worker);
    meta.beSilent(true);
    jobs.endNewAttemptsAtOnce();
    jobs.end(worker, first);
    meta.lead("n3");
    meta.beSilent(false);

    awaitState("n1", job, State.SUCCEEDED);
  }

  @Test
  void aTaskThatFailsRepeatedlyFailsTheJob() {
    nodes.values().forEach(node -> node.runner().play(work -> work.id().task().number() == 1
        ? Optional.of(new TaskOutcome.Failed("division by zero", Optional.of(new RecordPosition("/in/1", 4)), false)) : FakeRunner.done(work)));

    String job = jobs.submit("n1", spec(2, 1), "r1").id();

    JobStatus ended = awaitState("n1", job, State.FAILED);
    assertThat(ended.failure()).hasValueSatisfying(why -> assertThat(why).contains("map task 1").contains("division by zero")
        .contains("/in/1:4").contains("3 times"));
    assertThat(jobs.planner.done).containsExactly("prepare job-1", "abort job-1");
  }

  @Test
  void aCancelledJobEndsItsAttempts() throws InterruptedException {
    String job = jobs.submit("n1", spec(3, 1), "r1").id();
    jobs.started("n1");
    jobs.started("n2");
    jobs.started("n3");

    assertThat(nodes.get("n2").client().cancel(job).toCompletableFuture().join()).isInstanceOf(JobReply.Found.class);

    awaitState("n1", job, State.CANCELLED);
    assertThat(jobs.planner.done).contains("abort job-1");
  }

  @Test
  void aChangeOfLeaderAndACancelEachInterruptAPlanning() {
    var _ = nodes.get("n1").client().submit(new JobSpec("test", List.of("/hangs"), "/out", 1, new TreeMap<>(), Optional.empty()), "r1");
    await(() -> assertThat(jobs.planner.done).containsExactly("hang"));
    meta.lead("n2");
    await(() -> assertThat(jobs.planner.done).containsExactlyInAnyOrder("hang", "interrupted", "hang"));
    assertThat(jobs.status("n2", "job-1").state()).isEqualTo(State.PLANNING);

    var _ = nodes.get("n2").client().cancel("job-1");

    await(() -> assertThat(jobs.planner.done).containsExactlyInAnyOrder("hang", "interrupted", "hang", "interrupted"));
    awaitState("n2", "job-1", State.CANCELLED);
  }

  @Test
  void aPlanningThatHangsLeavesTheThreadsForSnapshotsFree() {
    var _ = nodes.get("n1").client().submit(new JobSpec("test", List.of("/hangs"), "/out", 1, new TreeMap<>(), Optional.empty()), "r1");
    await(() -> assertThat(jobs.planner.done).containsExactly("hang"));

    CompletableFuture<Void> other = CompletableFuture.runAsync(() -> { }, testKit.system().dispatchers().lookup(DispatcherSelector.blocking()));

    await(() -> assertThat(other).isCompleted());
  }

  @Test
  void theStatusShowsTheProgressOfARunningJob() throws InterruptedException {
    String job = jobs.submit("n1", spec(1, 1), "r1").id();
    String worker = awaitWorker();
    TaskWork first = jobs.started(worker);
    nodes.get(worker).runner().tellProgress(first.id(),
        new TaskProgress(0.5, new Counters(new TreeMap<>(Map.of("words", 7L))), Optional.empty()));

    await(() -> assertThat(jobs.status("n3", job)).satisfies(status -> {
      assertThat(status.map().fraction()).isEqualTo(0.5);
      assertThat(status.counters().get("words")).isEqualTo(7);
    }));
  }

  @Test
  void anInvalidJobIsRefusedWithAReason() {
    JobSpec none = new JobSpec("test", List.of("/none"), "/out", 1, new TreeMap<>(), Optional.empty());
    JobSpec taken = new JobSpec("test", List.of("/in"), "/taken", 1, new TreeMap<>(Map.of("maps", "1")), Optional.empty());

    assertThat(nodes.get("n1").client().submit(none, "r1").toCompletableFuture().join())
        .isEqualTo(new JobReply.Invalid("no file matches /none"));
    assertThat(nodes.get("n2").client().submit(none, "r1").toCompletableFuture().join()).as("a repeated request")
        .isEqualTo(new JobReply.Invalid("no file matches /none"));
    assertThat(nodes.get("n3").client().submit(taken, "r2").toCompletableFuture().join())
        .isEqualTo(new JobReply.Conflict("/taken already exists"));
  }

  @Test
  void anOutputThatCannotBeCompletedFailsTheJob() {
    jobs.endNewAttemptsAtOnce();
    JobSpec full = new JobSpec("test", List.of("/in"), "/full", 1, new TreeMap<>(Map.of("maps", "1")), Optional.empty());

    String job = jobs.submit("n1", full, "r1").id();

    assertThat(awaitState("n1", job, State.FAILED).failure()).contains("the output could not be completed: no space left");
  }

  @Test
  void aRequestWaitsForACoordinator() {
    loseCoordinator();
    CompletionStage<JobReply> reply = nodes.get("n1").client().submit(spec(1, 1), "r1");
    meta.lead("n2");

    assertThat(reply).succeedsWithin(PATIENCE).isInstanceOf(JobReply.Submitted.class);
  }

  @Test
  void withoutACoordinatorRequestsAreRefusedAfterTheirWait() {
    loseCoordinator();
    CompletionStage<JobReply> reply = nodes.get("n1").client().list();
    jobs.clock.advance(PATIENCE);

    assertThat(reply).succeedsWithin(PATIENCE).isInstanceOf(JobReply.Unavailable.class);
  }

  @Test
  void aRequestToASilentCoordinatorEndsAtItsTimeLimit() {
    KnownCoordinator silent = new KnownCoordinator();
    silent.set(Optional.of(new KnownCoordinator.CoordinatorRef(1, "n9", testKit.<CoordinatorProtocol>createTestProbe().ref())));

    ClientTime time = new ClientTime(testKit.system(), jobs.clock);
    assertThat(new ClusterJobClient(time, silent, PATIENCE).submit(spec(1, 1), "r1").toCompletableFuture())
        .succeedsWithin(PATIENCE).isInstanceOf(JobReply.OutcomeUnknown.class);
  }

  private void loseCoordinator() {
    meta.lead("");
    await(() -> {
      jobs.clock.advance(jobs.settings.heartbeatInterval());
      assertThat(nodes.get("n1").coordinator().current()).isEmpty();
    });
  }

  /** Waits for any node that has started an attempt. */
  private String awaitWorker() {
    return testKit.createTestProbe().awaitAssert(PATIENCE, () -> nodes.keySet().stream()
        .filter(node -> !nodes.get(node).runner().started.isEmpty()).findFirst().orElseThrow(() -> new AssertionError("no attempt yet")));
  }

  private JobStatus awaitState(String node, String job, State state) {
    await(() -> assertThat(jobs.status(node, job).state()).isEqualTo(state));
    return jobs.status(node, job);
  }

  private void await(Runnable assertion) {
    testKit.createTestProbe().awaitAssert(PATIENCE, Duration.ofMillis(20), () -> {
      assertion.run();
      return null;
    });
  }
}
