package io.flotilla.node;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.kv.KeySizes;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.client.KvClients;
import io.flotilla.mapreduce.actor.ClusterJobClient;
import io.flotilla.mapreduce.actor.KnownCoordinator;
import io.flotilla.mapreduce.actor.MapReduceCoordinator;
import io.flotilla.mapreduce.actor.MapReduceWorker;
import io.flotilla.mapreduce.actor.WorkerProtocol;
import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.engine.LocalJobProbe;
import io.flotilla.mapreduce.engine.LocalTaskRunner;
import io.flotilla.mapreduce.engine.NodeTaskRunner;
import io.flotilla.mapreduce.engine.TaskEnvironment;
import io.flotilla.mapreduce.io.FileJobPlanner;
import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.metrics.JobMetrics;
import io.flotilla.raft.actor.RaftClock;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Wires up the MapReduce parts of a node: a worker, a client, and a coordinator, which is active on one node at a time. */
final class JobParts {
  private static final String COORDINATOR = "mapreduce-coordinator";
  private static final String JAR_JOBS = "mapreduce-jobs";

  /** A task fails if a read or write of records takes longer. */
  private static final Duration STORE_LIMIT = Duration.ofSeconds(30);

  private JobParts() {}

  /** Starts the parts. Throws if the folder for tasks cannot be used, or if the shuffle's host is not an address of this machine. */
  static JobClient start(ActorContext<?> context, NodeSettings settings, ClusterDirectory directory, NodeActors actors, GroupClient groups,
      KeySizes sizes, MeterRegistry metrics) {
    ActorSystem<?> system = context.getSystem();
    MapReduceSettings mapReduce = settings.mapReduce();
    KvClient client = KvClients.patient(groups, directory, settings.kv(), STORE_LIMIT, new ClientTime(context.getSystem(), RaftClock.system()),
        new SecureRandom());
    Optional<RecordStore> store = Optional.of(new RecordStore(client));
    NodeTaskRunner runner = runner(settings, client, store);
    stopWithSystem(system, runner);
    KnownCoordinator coordinator = new KnownCoordinator();
    context.spawn(MapReduceWorker.create(new MapReduceWorker.Setup(settings.self().id(), () -> slots(settings, directory), runner, mapReduce,
        RaftClock.system(), coordinator)), MapReduceWorker.NAME);
    context.spawn(MapReduceCoordinator.create(new MapReduceCoordinator.Setup(settings.self().id(),
        () -> new TreeSet<>(directory.latest().addresses().keySet()),
        (node, message) -> directory.latest().addressOf(node)
            .ifPresent(address -> actors.<WorkerProtocol>service(address, MapReduceWorker.NAME).tell(message)),
        () -> actors.replica(settings.self().address(), Registry.META),
        new FileJobPlanner(mapReduce, runner.probe(new LocalJobProbe(mapReduce, store, Jobs::builtIn)), store, sizes), mapReduce,
        RaftClock.system(), new JobMetrics(metrics))), COORDINATOR);
    return new ClusterJobClient(system, coordinator);
  }

  private static NodeTaskRunner runner(NodeSettings settings, KvClient client, Optional<RecordStore> store) {
    String configured = settings.mapReduce().directory();
    WorkFolder folder = configured.isEmpty() ? new WorkFolder(settings.folder().resolve("mapreduce"))
        : WorkFolder.within(Path.of(configured), settings.self().id(), settings.folder());
    TaskEnvironment environment = new TaskEnvironment(settings.mapReduce(), settings.self().id(), folder, store);
    try {
      return new NodeTaskRunner(LocalTaskRunner.start(environment), client, environment, settings.folder().resolve(JAR_JOBS));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot run MapReduce tasks in %s: %s".formatted(folder.root(), e.getMessage()), e);
    }
  }

  /** The number of task slots. Nodes on the same machine share its processors, and tasks share the node's heap. */
  private static int slots(NodeSettings settings, ClusterDirectory directory) {
    String here = settings.self().host() + ":";
    long neighbours = directory.latest().addresses().values().stream().filter(address -> address.startsWith(here)).count();
    Runtime machine = Runtime.getRuntime();
    return settings.mapReduce().slots(machine.availableProcessors(), (int) Math.max(1, neighbours), machine.maxMemory());
  }

  private static void stopWithSystem(ActorSystem<?> system, TaskRunner runner) {
    CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceStop(), "stop-tasks",
        () -> CompletableFuture.supplyAsync(() -> {
          runner.close();
          return Done.getInstance();
        }, system.dispatchers().lookup(DispatcherSelector.blocking())));
  }
}
