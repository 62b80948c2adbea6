package io.flotilla.mapreduce.engine;

import io.flotilla.codec.Level;
import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.io.FileJobPlanner;
import io.flotilla.mapreduce.io.MemoryObjects;
import io.flotilla.mapreduce.io.MemoryStore;
import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.shuffle.SegmentServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;

/** Runs the tasks of several nodes in one JVM. The coordinator is minimal: it runs each task once, and any failure ends the job. */
public final class LocalCluster implements AutoCloseable {
  private record Node(WorkFolder folder, TaskExecution execution, SegmentServer server) {}

  private final List<Node> nodes = new ArrayList<>();
  private final MemoryObjects objects = new MemoryObjects();
  private final JobPlanner planner;
  private final int slotsPerNode;

  public LocalCluster(MapReduceSettings settings, Path folder, int nodeCount, int slotsPerNode, MemoryStore memory)
      throws IOException {
    this(settings, folder, nodeCount, slotsPerNode, memory, Jobs::builtIn);
  }

  LocalCluster(MapReduceSettings settings, Path folder, int nodeCount, int slotsPerNode, MemoryStore memory,
      TaskExecution.JobLoader loader) throws IOException {
    this.slotsPerNode = slotsPerNode;
    Optional<RecordStore> store = Optional.of(new RecordStore(memory, objects));
    this.planner = new FileJobPlanner(settings, new LocalJobProbe(settings, store, loader), store, memory, objects, () -> Level.HIGHEST);
    for (int node = 0; node < nodeCount; node++) {
      WorkFolder work = new WorkFolder(folder.resolve("n" + node));
      work.clear();
      nodes.add(new Node(work, new TaskExecution(new TaskEnvironment(settings, "n" + node, work, store, () -> DiskFloor.NONE), loader),
          SegmentServer.start(work, "127.0.0.1", 0, Optional.empty())));
    }
  }

  public MemoryObjects objects() {
    return objects;
  }

  /** The plan and the counters of a successful job. */
  public record Done(JobPlan plan, Counters counters) {}

  public Done run(String jobId, JobSpec spec) throws JobRefusedException, InterruptedException {
    JobPlan plan = planner.plan(spec, nodes.size() * slotsPerNode);
    planner.prepareOutput(jobId, spec);
    try {
      return run(jobId, spec, plan);
    } finally {
      nodes.forEach(node -> node.folder().removeJob(jobId));
      planner.abortOutput(jobId, spec);   // does not remove committed output
    }
  }

  private Done run(String jobId, JobSpec spec, JobPlan plan) throws JobRefusedException, InterruptedException {
    List<TaskOutcome> maps = phase(plan.splits().size(), task -> new TaskWork.MapWork(id(jobId, TaskId.Phase.MAP, task), spec,
        plan.splits().get(task), plan.reducers(), plan.boundaries(), List.of()));
    List<MapOutput> outputs = new ArrayList<>();
    for (int task = 0; task < maps.size(); task++) {
      int node = task % nodes.size();
      outputs.add(new MapOutput(id(jobId, TaskId.Phase.MAP, task), "n" + node, "127.0.0.1", nodes.get(node).server().port(),
          MapOutput.secretOf(jobId, nodes.get(node).server().secret())));
    }
    List<TaskOutcome> reduces = phase(plan.reducers(),
        task -> new TaskWork.ReduceWork(id(jobId, TaskId.Phase.REDUCE, task), spec, outputs, List.of()));
    planner.commitOutput(jobId, spec);
    Counters counters = Counters.NONE;
    for (TaskOutcome outcome : concat(maps, reduces)) {
      counters = counters.plus(switch (outcome) {
        case TaskOutcome.MapDone map -> map.counters();
        case TaskOutcome.ReduceDone reduce -> reduce.counters();
        default -> throw new IllegalStateException(outcome.toString());
      });
    }
    return new Done(plan, counters);
  }

  /** Runs tasks in parallel, limited by the number of slots. Task n runs on node n modulo the number of nodes. */
  private List<TaskOutcome> phase(int tasks, IntFunction<TaskWork> work) throws InterruptedException {
    List<Semaphore> slots = nodes.stream().map(_ -> new Semaphore(slotsPerNode)).toList();
    List<CompletionStage<TaskOutcome>> outcomes = new ArrayList<>();
    ConcurrentLinkedQueue<TaskOutcome> failures = new ConcurrentLinkedQueue<>();
    for (int task = 0; task < tasks && failures.isEmpty(); task++) {
      Semaphore slot = slots.get(task % nodes.size());
      slot.acquire();
      outcomes.add(start(nodes.get(task % nodes.size()), work.apply(task)).whenComplete((outcome, _) -> {
        if (!(outcome instanceof TaskOutcome.MapDone) && !(outcome instanceof TaskOutcome.ReduceDone)) {
          failures.add(outcome);
        }
        slot.release();
      }));
    }
    List<TaskOutcome> ended = outcomes.stream().map(outcome -> outcome.toCompletableFuture().join()).toList();
    if (!failures.isEmpty()) {
      throw new JobFailed(failures.peek());
    }
    return ended;
  }

  private static CompletionStage<TaskOutcome> start(Node node, TaskWork work) {
    return CompletableFuture.supplyAsync(() -> node.execution().run(work, new AttemptControl(_ -> {})), Thread.ofPlatform()::start);
  }

  private static List<TaskOutcome> concat(List<TaskOutcome> first, List<TaskOutcome> second) {
    List<TaskOutcome> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }

  private static AttemptId id(String jobId, TaskId.Phase phase, int number) {
    return new AttemptId(new TaskId(jobId, phase, number), 1);
  }

  @Override
  public void close() {
    try {
      for (Node node : nodes) {
        node.server().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static final class JobFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient TaskOutcome outcome;

    JobFailed(TaskOutcome outcome) {
      super(outcome.toString());
      this.outcome = outcome;
    }

    TaskOutcome outcome() {
      return outcome;
    }
  }
}
