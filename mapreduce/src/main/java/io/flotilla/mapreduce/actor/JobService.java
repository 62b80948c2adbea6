package io.flotilla.mapreduce.actor;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** MapReduce on a node: the section of {@code meta} with the jobs, a worker, and a coordinator, which is active on one node at a time. */
public final class JobService implements Service {
  /** The name of the coordinator's actor on every node. */
  public static final String COORDINATOR = "mapreduce-coordinator";
  /** The sections of {@code meta}, which every node must have even if it runs no jobs. */
  public static final Map<Byte, Supplier<StateMachine>> SECTIONS = Map.of(MetaSection.JOBS.tag(), JobsStateMachine::new);

  /**
   * The parts that use files, and that the simulation replaces.
   *
   * @param slots how many tasks the node can run at the moment
   */
  public record Engine(TaskRunner runner, JobPlanner planner, IntSupplier slots) {}

  private final TaskRunner runner;
  private final Executor blocking;
  private final ClientTime time;
  private final KnownCoordinator coordinator = new KnownCoordinator();
  private volatile boolean isStopping;

  /** Starts the service. It closes the engine's runner when it stops. */
  public JobService(NodeContext node, MapReduceSettings settings, Engine engine, MapReduceEvents events) {
    String self = node.self().id();
    runner = engine.runner();
    blocking = node.system().dispatchers().lookup(DispatcherSelector.blocking());
    time = node.time();
    // A closed runner cancels each attempt at once, and the coordinator would send the next one without a pause.
    IntSupplier slots = () -> isStopping ? 0 : engine.slots().getAsInt();
    node.spawn(MapReduceWorker.create(new MapReduceWorker.Setup(self, slots, runner, settings, node.clock(), coordinator,
        (to, report) -> sendIfKnown(node, to.node(), report))), MapReduceWorker.NAME);
    node.spawn(MapReduceCoordinator.create(new MapReduceCoordinator.Setup(self,
        () -> new TreeSet<>(node.directory().latest().addresses().keySet()),
        (worker, message) -> node.send(worker, MapReduceWorker.NAME, message),
        () -> node.localReplica(Registry.META), engine.planner(), runner.plannings(), node::folderLevel, () -> isStopping, settings,
        node.clock(), events), node.duties()), COORDINATOR);
  }

  private static void sendIfKnown(NodeContext node, String to, CoordinatorProtocol report) {
    if (!(report instanceof CoordinatorProtocol.DiedPlanning) || node.folderLevel() >= MapReduceKryo.LIMITS_LEVEL) {
      node.send(to, COORDINATOR, report);
    }
  }

  /** A client that waits at most {@code maxWait} for a coordinator. */
  public JobClient client(Duration maxWait) {
    return new ClusterJobClient(time, coordinator, maxWait);
  }

  @Override
  public Map<Byte, Supplier<StateMachine>> sections() {
    return SECTIONS;
  }

  @Override
  public CompletionStage<?> stop() {
    isStopping = true;
    return CompletableFuture.runAsync(runner::close, blocking);
  }
}
