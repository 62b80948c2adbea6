package io.flotilla.mapreduce.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.duty.Duties;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.PlanningMarks;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The real workers and coordinators of n1, n2 and n3 in one actor system. Each worker has one slot, for a fake task. */
public final class JobNodes {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  /** A node's worker and client. */
  record Node(FakeRunner runner, KnownCoordinator coordinator, ActorRef<MapReduceWorker.Command> worker, JobClient client) {}

  final MapReduceSettings settings = MapReduceSettings.from(ConfigFactory.parseString("""
      flotilla.mapreduce { heartbeat-interval = 20 ms, worker-timeout = 1 s, adoption-time = 500 ms, max-attempts = 3, slots = 1 }
      """).withFallback(ConfigFactory.load()));
  final StandingClock clock = new StandingClock();
  final FakePlanner planner = new FakePlanner();
  final SortedMap<String, Node> nodes = new TreeMap<>();
  private final Map<String, ActorRef<MapReduceCoordinator.Command>> coordinators = new TreeMap<>();
  private final ActorTestKit testKit;

  /** Spawns the actors. {@code meta} returns a node's replica of the group with the jobs. */
  public JobNodes(ActorTestKit testKit, Function<String, ActorRef<RaftPeer.Command>> meta) {
    this.testKit = testKit;
    List.of("n1", "n2", "n3").forEach(this::spawnWorker);
    nodes.keySet().forEach(name -> spawnCoordinator(name, meta.apply(name)));
  }

  private void spawnWorker(String name) {
    FakeRunner runner = new FakeRunner();
    KnownCoordinator known = new KnownCoordinator();
    MapReduceWorker.Setup setup = new MapReduceWorker.Setup(name, () -> 1, runner, settings, clock, known);
    JobClient client = new ClusterJobClient(new ClientTime(testKit.system(), clock), known, PATIENCE);
    nodes.put(name, new Node(runner, known, testKit.spawn(MapReduceWorker.create(setup)), client));
  }

  private void spawnCoordinator(String name, ActorRef<RaftPeer.Command> replica) {
    MapReduceCoordinator.Setup setup = new MapReduceCoordinator.Setup(name, () -> new TreeSet<>(nodes.keySet()),
        (node, message) -> nodes.get(node).worker().tell(message), () -> replica, planner, PlanningMarks.NONE, () -> Level.HIGHEST,
        () -> false, settings, clock, MapReduceEvents.NONE);
    coordinators.put(name, testKit.spawn(MapReduceCoordinator.create(setup, dutiesOf(replica))));
  }

  /** A node's replicas report their roles. These replicas have no node, so the test asks them. */
  private Duties dutiesOf(ActorRef<RaftPeer.Command> replica) {
    Duties duties = new Duties();
    ActorRef<ReplicaStatus> statuses = testKit.spawn(Behaviors.receiveMessage(status -> {
      duties.onLeading(Registry.META, status.isLeader() ? OptionalLong.of(status.term()) : OptionalLong.empty());
      return Behaviors.same();
    }));
    testKit.scheduler().scheduleWithFixedDelay(Duration.ZERO, settings.heartbeatInterval(),
        () -> replica.tell(new RaftPeer.GetStatus(statuses)), testKit.system().executionContext());
    return duties;
  }

  public void stopCoordinator(String node) {
    testKit.stop(coordinators.remove(node), PATIENCE);
  }

  public static JobSpec spec(int maps, int reducers) {
    return new JobSpec("test", List.of("/in"), "/out", reducers, new TreeMap<>(Map.of("maps", Integer.toString(maps))),
        Optional.empty());
  }

  /** Repeats the request if it times out, which its id makes safe. */
  public JobStatus submit(String node, JobSpec spec, String requestId) {
    return ask(() -> nodes.get(node).client().submit(spec, requestId), JobReply.Submitted.class).job();
  }

  public JobStatus status(String node, String job) {
    return ask(() -> nodes.get(node).client().status(job), JobReply.Found.class).job();
  }

  private <T extends JobReply> T ask(Supplier<CompletionStage<JobReply>> request, Class<T> expected) {
    JobReply reply = testKit.createTestProbe().awaitAssert(PATIENCE, () -> assertThat(request.get())
        .succeedsWithin(PATIENCE).isNotInstanceOfAny(JobReply.OutcomeUnknown.class, JobReply.Unavailable.class).actual());
    assertThat(reply).isInstanceOf(expected);
    return expected.cast(reply);
  }

  /** Waits for the next attempt that the node starts. */
  public TaskWork started(String node) throws InterruptedException {
    TaskWork work = nodes.get(node).runner().started.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(work).as("%s starts an attempt", node).isNotNull();
    return work;
  }

  /** The attempts of all nodes that {@link #started} has not returned. */
  public List<TaskWork> laterAttempts() {
    return nodes.values().stream().flatMap(node -> node.runner().started.stream()).toList();
  }

  /** Lets a running attempt succeed. */
  public void end(String node, TaskWork work) {
    nodes.get(node).runner().end(work.id(), FakeRunner.done(work).orElseThrow());
  }

  /** From now on, each new attempt succeeds at once. */
  public void endNewAttemptsAtOnce() {
    nodes.values().forEach(node -> node.runner().play(FakeRunner::done));
  }
}
