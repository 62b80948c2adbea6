package io.flotilla.node;

import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.files.ObjectStore;
import io.flotilla.files.node.FileSettings;
import io.flotilla.http.HttpContext;
import io.flotilla.http.jobs.JobRoutes;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.mapreduce.actor.CoordinatorListener;
import io.flotilla.mapreduce.actor.JobService;
import io.flotilla.mapreduce.engine.NodeTaskRunner;
import io.flotilla.mapreduce.engine.TaskEnvironment;
import io.flotilla.mapreduce.engine.ThrottledStore;
import io.flotilla.mapreduce.io.FileJobPlanner;
import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.StoreOnlyPlanner;
import io.flotilla.mapreduce.job.StoreOnlyRunner;
import io.flotilla.mapreduce.objects.JobObjects;
import io.flotilla.mapreduce.objects.NodeObjects;
import io.flotilla.metrics.JobMetrics;
import io.flotilla.os.PrivateFolders;
import io.flotilla.persistence.rocksdb.PersistenceSettings;
import io.flotilla.persistence.rocksdb.RecordSpace;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.Health;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.settings.SettingsReader;
import io.flotilla.traffic.ClientPort;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** MapReduce on a real node: tasks that run on files and records, and the port for map output. */
final class JobFrontend implements ServiceFrontend {
  private static final String JAR_JOBS = "mapreduce-jobs";
  /** A task fails if a read or write of records takes longer. */
  private static final Duration STORE_LIMIT = Duration.ofSeconds(30);
  /** Tasks leave the store this much room to grow, or a tenth of a small disk. */
  private static final long DISK_MARGIN_BYTES = 256 << 20;

  private final MapReduceSettings settings;
  private final KvSettings kv;
  private final Path dataFolder;
  private final OptionalLong fileReserveBytes;
  private final boolean admitsStrangers;
  /** Where the jobs of names other than administrators may read and write. */
  private final List<Path> jobFolders;
  private final Supplier<Optional<ObjectStore>> files;

  /** A node without MapReduce still has the jobs' section, because it may get a replica of {@code meta}. */
  private static final class Off implements ServiceFrontend, Service {
    @Override
    public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
      return new Started(List.of(this), List.of());
    }

    @Override
    public Map<Byte, Supplier<StateMachine>> sections() {
      return JobService.SECTIONS;
    }
  }

  /** A witness only forwards requests to the coordinator. */
  private record Forwarding(MapReduceSettings settings, Duration maxWait, List<Path> jobFolders) implements ServiceFrontend {
    @Override
    public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
      JobClient client = CoordinatorListener.start(node, settings, maxWait);
      return new Started(List.of(), new JobRoutes(client, jobFolders, http.bodies(), node::folderLevel).routes());
    }
  }

  static ServiceFrontend read(Config config, Supplier<Optional<ObjectStore>> files, boolean isWitness) {
    if (!NodeSettings.isEnabled(config, "flotilla.mapreduce")) {
      return new Off();
    }
    JobFrontend frontend = new JobFrontend(config, files);
    return isWitness ? new Forwarding(frontend.settings, frontend.kv.requestTimeout(), frontend.jobFolders) : frontend;
  }

  private JobFrontend(Config config, Supplier<Optional<ObjectStore>> files) {
    this.files = files;
    settings = MapReduceSettings.from(AdvertisedAddresses.withShuffleHost(config));
    kv = KvSettings.from(config);
    admitsStrangers = RemotingConfig.admitsStrangers(config);
    dataFolder = PersistenceSettings.from(config).directory();
    fileReserveBytes = FileSettings.isOn(config) ? OptionalLong.of(FileSettings.from(config).reserveBytes()) : OptionalLong.empty();
    jobFolders = SettingsReader.of(config).absolutePaths("flotilla.mapreduce.folders");
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("map output (flotilla.mapreduce.shuffle)", "flotilla.mapreduce.shuffle", settings.shuffleBindHost(),
        settings.shufflePort(), Optional.of(NodeSettings.REMOTING_TLS)));
  }

  /** Throws if the folder for tasks cannot be used, or if the shuffle's host is not an address of this machine. */
  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    KvClient client = new ThrottledStore(KvClients.patient(node.groups(), node.directory(), kv, STORE_LIMIT, node.time(), node.newRandom()),
        node.throttles().of(ClientPort.REST), node.quotas(), STORE_LIMIT, node.system().executionContext());
    JobObjects objects = new NodeObjects(node.self().id(), files.get());
    Optional<RecordStore> store = Optional.of(new RecordStore(client, objects));
    long memoryBytes = memoryBytes();
    NodeTaskRunner runner = runner(node, client, store, memoryBytes);
    JobPlanner planner = new FileJobPlanner(settings, runner, store,
        new ShardAdmin(node.groups(), node.planner(), node.clock()), objects, node::folderLevel);
    IntSupplier slots = () -> slots(node, memoryBytes);
    JobService.Engine engine = admitsStrangers
        ? new JobService.Engine(new StoreOnlyRunner(runner), new StoreOnlyPlanner(planner), slots)
        : new JobService.Engine(runner, planner, slots);
    JobService jobs = new JobService(node, settings, engine, new JobMetrics(metrics));
    return new Started(List.of(jobs), new JobRoutes(jobs.client(kv.requestTimeout()), jobFolders, http.bodies(), node::folderLevel).routes());
  }

  private NodeTaskRunner runner(NodeContext node, KvClient client, Optional<RecordStore> store, long memoryBytes) {
    String id = node.self().id();
    WorkFolder folder = settings.directory().isEmpty() ? new WorkFolder(dataFolder.resolve("mapreduce"))
        : WorkFolder.within(Path.of(settings.directory()), id, dataFolder);
    TaskEnvironment environment = new TaskEnvironment(settings, id, folder, store, () -> diskFloor(node));
    try {
      return new NodeTaskRunner(client, environment, PrivateFolders.create(dataFolder.resolve(JAR_JOBS)),
          () -> capacity(node, memoryBytes).taskMemoryBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot run MapReduce tasks in %s: %s".formatted(folder.root(), e.getMessage()), e);
    }
  }

  private DiskFloor diskFloor(NodeContext node) {
    Map<Path, Long> neededBytes = new HashMap<>(RecordSpace.neededBytes(RocksPersistence.get(node.system())));
    neededBytes.putIfAbsent(dataFolder, 0L); // for incoming snapshots
    fileReserveBytes.ifPresent(bytes -> neededBytes.put(dataFolder.resolve(FileFrontend.FOLDER), bytes));
    return new DiskFloor(neededBytes.entrySet().stream().map(disk -> new DiskFloor.Disk(disk.getKey().toString(),
        disk.getValue() + Math.min(DISK_MARGIN_BYTES, disk.getKey().toFile().getTotalSpace() / 10))).toList());
  }

  private int slots(NodeContext node, long memoryBytes) {
    if (node.watchdog().disk().health() == Health.STALLED) {
      return 0; // Each task would hang until its timeout.
    }
    return capacity(node, memoryBytes).slots();
  }

  /** Nodes on the same machine share its processors and its memory. */
  private MapReduceSettings.Capacity capacity(NodeContext node, long memoryBytes) {
    String here = node.self().host() + ":";
    long neighbours = node.directory().latest().addresses().entrySet().stream()
        .filter(other -> !PeerId.isWitness(other.getKey()) && other.getValue().startsWith(here)).count();
    Runtime machine = Runtime.getRuntime();
    return settings.capacity(machine.availableProcessors(), memoryBytes, (int) Math.max(1, neighbours), machine.maxMemory());
  }

  /** In a container, this is its limit. */
  private static long memoryBytes() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
  }
}
