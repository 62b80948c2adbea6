package io.flotilla.simulation.scenario.files;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.files.FileService;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.node.FileSettings;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The file store on some nodes, without the laws of its own scenarios. */
public final class FileHosts {
  /** Lines of {@code application.conf}. */
  public static final String CONFIG = Stage.REPLICATED.config();

  private record Started(SimulatedThreads threads, SimulatedPort port, FileService service) {}

  private final World world;
  private final InstantSource clock;
  private final FileSettings settings;
  private final Map<String, SimulatedDisk> disks = new HashMap<>();
  private final Map<String, Started> started = new HashMap<>();

  public FileHosts(World world, InstantSource clock) {
    this.world = world;
    this.clock = clock;
    settings = FileSettings.from(ConfigFactory.parseString(CONFIG).withFallback(world.kernel().system().settings().config()));
  }

  public Service start(NodeContext context) {
    Node node = world.node(context.self().id());
    SimulatedDisk disk = disks.computeIfAbsent(node.id(), _ -> new SimulatedDisk(node, _ -> { }));
    SimulatedThreads threads = new SimulatedThreads(node);
    SimulatedPort port = new SimulatedPort(threads, host -> started.get(host).port);
    FilePlatform platform = new FilePlatform(threads, disk, port, clock, node + "." + node.incarnation());
    FileService service = FileService.start(context, context.groups(), platform, settings);
    node.onCrash(disk::losePower);
    started.put(node.id(), new Started(threads, port, service));
    return service;
  }

  /** Runs blocking code in a thread of the node. The result fails with the store's refusal. */
  public <T> CompletionStage<T> on(String node, Function<FileService, T> work) {
    Started host = started.get(node);
    CompletableFuture<T> result = new CompletableFuture<>();
    host.threads.start("call", () -> {
      try {
        result.complete(work.apply(host.service));
      } catch (StoreException refused) {
        result.completeExceptionally(refused);
      }
    });
    return result;
  }
}
