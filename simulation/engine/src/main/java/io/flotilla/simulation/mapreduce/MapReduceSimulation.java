package io.flotilla.simulation.mapreduce;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.mapreduce.actor.CoordinatorProtocol;
import io.flotilla.mapreduce.actor.JobService;
import io.flotilla.mapreduce.actor.MapReduceEvents;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputRange.FileRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Simulates MapReduce on a cluster of three nodes. Each node has the real coordinator and worker, but planning and tasks are
 * simulated. Checks these laws: no attempt is started twice, each part of the output contains every map task's share once, a job that has ended
 * keeps its state, a job that succeeded has all its parts, and one that failed has none.
 */
public final class MapReduceSimulation {
  // The jobs with these request ids behave badly.
  public static final String BAD_RECORDS = "bad-records";
  public static final String MANY_COUNTERS = "many-counters";
  public static final String LARGE_PLAN = "large-plan";

  private static final int NODES = 3;
  private static final int SLOTS = 2;
  private static final Duration START_LIMIT = Duration.ofMinutes(1);
  private static final Duration CLIENT_PAUSE = Duration.ofMillis(300);

  private final ClusterSimulation cluster;
  private final World world;
  private final MapReduceSettings settings;
  private final int maps;
  private final int reducers;
  private final Map<String, PlayedTasks> runners = new HashMap<>();
  private final Map<String, JobService> services = new HashMap<>();
  private final Map<AttemptId, String> begun = new LinkedHashMap<>();
  private final SortedMap<String, SortedMap<Integer, Set<Integer>>> parts = new TreeMap<>();
  private final Set<String> committed = new HashSet<>();
  private final Set<String> aborted = new HashSet<>();
  private final SortedMap<String, JobStatus> jobs = new TreeMap<>();
  private Duration taskTime = Duration.ofSeconds(1);
  private double slowTasks;
  private double failures;

  private MapReduceSimulation(World world, int maps, int reducers) {
    this.cluster = ClusterSimulation.of(world, NODES, 0);
    this.world = world;
    this.maps = maps;
    this.reducers = reducers;
    this.settings = MapReduceSettings.from(world.kernel().system().settings().config());
  }

  /** Starts the nodes, and waits until they have founded the cluster. Each job has this many tasks. */
  public static MapReduceSimulation start(World world, int maps, int reducers) {
    MapReduceSimulation mapReduce = new MapReduceSimulation(world, maps, reducers);
    ClusterSimulation cluster = mapReduce.cluster.withJobs(mapReduce::startService);
    world.nodes().forEach(Node::start);
    require(world.kernel().until(() -> cluster.registry().nodes().size() == NODES, START_LIMIT), "Progress",
        "the cluster is not founded within %s", START_LIMIT);
    return mapReduce;
  }

  public World world() {
    return world;
  }

  /** Sets how long tasks take on average. The fraction {@code slow} takes twenty times as long, and the fraction {@code failing} fails. */
  public MapReduceSimulation tasks(Duration time, double slow, double failing) {
    taskTime = time;
    slowTasks = slow;
    failures = failing;
    return this;
  }

  private JobService startService(NodeContext node) {
    PlayedTasks runner = new PlayedTasks(this, world.node(node.self().id()), node.newRandom(),
        Optional.ofNullable(runners.get(node.self().id())));
    runners.put(node.self().id(), runner);
    JobService service = new JobService(node, settings, new JobService.Engine(runner, new PlayedPlanner(), () -> SLOTS), MapReduceEvents.NONE);
    services.put(node.self().id(), service);
    return service;
  }

  /** Stops a node as SIGTERM does. Its last messages may be lost. */
  public void stop(Node node) {
    CompletableFuture<?> stopped = services.get(node.id()).stop().toCompletableFuture();
    require(world.kernel().until(stopped::isDone, START_LIMIT), "Progress", "%s does not stop", node);
    node.crash();
  }

  /** The node that has started the latest attempt. */
  public Node latestWorker() {
    return world.node(List.copyOf(begun.values()).getLast());
  }

  public int maxAttempts() {
    return settings.scheduling().maxAttempts();
  }

  /** Asks the node that leads {@code meta} to hand it over, and with it the coordination. Does not wait. */
  public void moveCoordinator(Node to) {
    coordinator().ifPresent(leader -> cluster.admin(leader).transferLeadership(Registry.META, to.id()));
  }

  // What clients do

  /** Submits a job, and retries until there is an answer. */
  public void submit(String requestId) {
    Map<String, String> params = requestId.equals(BAD_RECORDS) ? Map.of(JobOptions.MARK + "bad-record-attempts", "2") : Map.of();
    JobSpec spec = new JobSpec("test", List.of("/in"), "/out/" + requestId, reducers, new TreeMap<>(params), Optional.empty());
    ask(replyTo -> new CoordinatorProtocol.Submit(spec, requestId, replyTo), reply -> reply instanceof JobReply.Submitted(var job)
        ? Optional.of(job) : Optional.empty());
  }

  /** Whether this many jobs have ended, as of the latest poll. The first call starts the polling. */
  public boolean haveEnded(int count) {
    return jobs.size() == count && jobs.values().stream().allMatch(job -> job.endedMillis().isPresent());
  }

  private void ask(Function<ActorRef<JobReply>, CoordinatorProtocol> request, Function<JobReply, Optional<JobStatus>> answer) {
    boolean[] answered = {false};
    ActorRef<JobReply> replyTo = world.ref("client", reply -> answer.apply(reply).ifPresent(job -> {
      answered[0] = true;
      jobs.put(job.id(), job);
    }));
    askAgain(request.apply(replyTo), answered);
  }

  private void askAgain(CoordinatorProtocol request, boolean[] answered) {
    if (!answered[0]) {
      tellAll(request);
      world.after(CLIENT_PAUSE, () -> askAgain(request, answered));
    }
  }

  private void tellAll(CoordinatorProtocol request) {
    world.nodes().forEach(node -> node.deliver(JobService.COORDINATOR, request));
  }

  /** Polls all jobs regularly. */
  public void watch() {
    ActorRef<JobReply> replyTo = world.ref("watcher", reply -> {
      if (reply instanceof JobReply.Listed(var listed)) {
        listed.forEach(this::seen);
      }
    });
    tellAll(new CoordinatorProtocol.ListJobs(replyTo));
    world.after(CLIENT_PAUSE, this::watch);
  }

  private void seen(JobStatus job) {
    JobStatus before = jobs.get(job.id());
    if (before != null && before.endedMillis().isPresent() && job.endedMillis().isEmpty()) {
      return;   // from a deposed coordinator that does not know it yet
    }
    world.check(before == null || before.endedMillis().isEmpty() || before.state() == job.state(), "Ended jobs stay so", "%s, then %s",
        before, job);
    jobs.put(job.id(), job);
    boolean needsAbort = job.state() == JobStatus.State.FAILED && parts.containsKey(job.id());
    world.check(!needsAbort || aborted.contains(job.id()), "Failed jobs leave no output", "%s", job);
    if (job.state() == JobStatus.State.SUCCEEDED) {
      Set<Integer> all = IntStream.range(0, maps).boxed().collect(Collectors.toSet());
      world.check(committed.contains(job.id()), "Output is complete", "%s is not committed", job);
      Map<Integer, Set<Integer>> written = parts.getOrDefault(job.id(), new TreeMap<>());
      boolean isComplete = reducers == 0 ? written.keySet().equals(all)
          : written.size() == reducers && written.values().stream().allMatch(all::equals);
      world.check(isComplete, "Output is complete",
          "%s has %s", job, written);
    }
  }

  /** The jobs, as of the latest poll. */
  public List<JobStatus> jobs() {
    return new ArrayList<>(jobs.values());
  }

  /** The node of the current coordinator. */
  public Optional<String> coordinator() {
    return cluster.leader(Registry.META);
  }

  /** How often each task was started. */
  public Map<TaskId, Long> runsByTask() {
    return begun.keySet().stream().collect(Collectors.groupingBy(AttemptId::task, LinkedHashMap::new, Collectors.counting()));
  }

  // What tasks do

  void began(TaskWork work, Node on) {
    String before = begun.putIfAbsent(work.id(), on.id());
    world.check(before == null, "Attempts are begun once", "%s on %s, before on %s", work.id(), on, before);
  }

  Duration duration(TaskWork work, RandomGenerator random) {
    double factor = 0.5 + random.nextDouble();
    return Duration.ofNanos((long) (taskTime.toNanos() * factor * (random.nextDouble() < slowTasks ? 20 : 1)));
  }

  double failures() {
    return failures;
  }

  boolean canFetch(Node to, MapOutput output) {
    Node from = world.node(output.node());
    return (from.equals(to) || (world.network().isConnected(from) && world.network().isConnected(to)))
        && runners.get(output.node()).holds(output.attempt());
  }

  static boolean isOf(JobSpec spec, String requestId) {
    return spec.output().equals("/out/" + requestId);
  }

  void mapped(TaskWork.MapOnlyWork map) {
    TaskId task = map.id().task();
    parts.computeIfAbsent(task.jobId(), _ -> new TreeMap<>()).put(task.number(), Set.of(task.number()));
  }

  void reduced(TaskWork.ReduceWork reduce) {
    Set<Integer> shares = reduce.mapOutputs().stream().map(output -> output.attempt().task().number()).collect(Collectors.toSet());
    require(shares.size() == maps && reduce.mapOutputs().size() == maps, "Each map task's share once",
        "%s has read the output of the map tasks %s, but the job has %d", reduce.id(), shares, maps);
    parts.computeIfAbsent(reduce.id().task().jobId(), _ -> new TreeMap<>()).put(reduce.id().task().number(), shares);
  }

  /** Returns the splits at once. */
  private final class PlayedPlanner implements JobPlanner {
    @Override
    public JobPlan plan(JobSpec spec, int slots) {
      return new JobPlan(IntStream.range(0, maps).mapToObj(m -> new InputSplit(List.of(new FileRange("/in/" + m, 0, 1)))).toList(),
          reducers, isOf(spec, LARGE_PLAN) ? List.of(new byte[3 << 20]) : List.of());
    }

    @Override
    public void prepareOutput(String jobId, JobSpec spec) {}

    @Override
    public void commitOutput(String jobId, JobSpec spec) {
      committed.add(jobId);
    }

    @Override
    public void abortOutput(String jobId, JobSpec spec) {
      aborted.add(jobId);
    }
  }
}
