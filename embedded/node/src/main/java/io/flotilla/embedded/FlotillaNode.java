package io.flotilla.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.node.ListeningPorts;
import io.flotilla.node.NodeSettings;
import io.flotilla.node.RunningNode;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.work.WholeStart;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A node inside an application. It has its own actor system, never ends the JVM, and adds no shutdown hook. Thread-safe.
 *
 * {@snippet :
 * try (FlotillaNode node = FlotillaNode.builder(config).machine("orders", Orders::new).start()) {
 *   node.client().put("greeting", bytes).toCompletableFuture().join();
 *   byte[] reply = node.group("orders").propose(command).join();
 * }
 * }
 */
public final class FlotillaNode implements AutoCloseable {
  private static final long LOOK_AGAIN_MILLIS = 20;
  private static final long READINESS_SECONDS = 5;

  private final NodeSettings settings;
  private final ApplicationFrontend application;
  private final Optional<MeterMirror> mirror;
  private final RunningNode running;
  private final CompletableFuture<Optional<IllegalStateException>> end;

  private FlotillaNode(NodeSettings settings, ApplicationFrontend application, Optional<MeterMirror> mirror, DataDirectory folder) {
    this.settings = settings;
    this.application = application;
    this.mirror = mirror;
    running = RunningNode.start(settings, folder);
    end = running.ended().toCompletableFuture().whenCompleteAsync((_, _) -> {
      try {
        application.endCalls();
        application.closeClient();
      } finally {
        running.stopped().thenRun(folder::close); // A node that has not stopped in time may still write.
        mirror.ifPresent(MeterMirror::close);
      }
    }, application.virtualThreads()).thenApply(failure -> failure.map(application.failures()::explain));
  }

  /**
   * Begins to describe a node.
   *
   * @param config only its block {@code flotilla} is used. It must set {@code persistence.directory} and
   *     {@code raft.max-state-size}. If it names no nodes, this node founds a cluster of its own
   */
  public static Builder builder(Config config) {
    return new Builder(Objects.requireNonNull(config, "config"));
  }

  /** The node's id, {@code flotilla.node.id}. */
  public String id() {
    return settings.self().id();
  }

  /** The URL of the REST API. Empty unless {@code flotilla.http.enabled = on}. */
  public Optional<String> httpUrl() {
    return settings.servedUrl();
  }

  /** The client of the cluster's keys, leases, locks and watches. It has all permissions, and is closed with the node. */
  public CoordinationClient client() {
    return application.client();
  }

  /**
   * The group of the machine with this name. This node need not have the machine itself.
   *
   * @throws IllegalArgumentException if no machine can have this name
   */
  public MachineGroup group(String name) {
    return application.group(name);
  }

  /**
   * Removes the group of a machine, and deletes its data for good. Waits until all nodes have deleted their replicas, for about a minute at most.
   * All nodes must run, and each must lack the machine or have it as a {@link Builder#retiredMachine}.
   *
   * @return false if the group does not exist
   * @throws MachineException with {@code NOT_APPLIED} and the reason, or with {@code UNKNOWN} if the removal may have begun. Then call it again
   * @throws IllegalArgumentException if no machine can have this name
   */
  public boolean deleteGroup(String name) {
    return application.deleteGroup(name);
  }

  /** The reasons that {@code /readyz} would show. Empty if the node is ready. Blocks for a moment. */
  public List<String> whyNotReady() {
    List<String> silent = List.of("this node does not respond");
    return end.isDone() ? List.of("this node has stopped") : running.readiness().toCompletableFuture()
        .thenApply(ClusterAdmin.Readiness::reasons).orTimeout(READINESS_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> silent).join();
  }

  /**
   * Waits until each replica of this node has a leader and has caught up, and the groups of its machines exist.
   *
   * @throws IllegalStateException with the reasons, if the time is up or the node has stopped
   */
  public void awaitReady(Duration timeout) {
    awaitReadyWhile(() -> true, timeout);
  }

  private void awaitReadyWhile(BooleanSupplier isWorthIt, Duration timeout) {
    long startNanos = System.nanoTime();
    for (List<String> reasons = whyNotReady(); !reasons.isEmpty() && isWorthIt.getAsBoolean(); reasons = whyNotReady()) {
      throwIfEnded();
      if (Thread.currentThread().isInterrupted()) {
        throw new IllegalStateException("%s is not ready: %s; the wait was interrupted".formatted(id(), String.join("; ", reasons)));
      }
      if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0) {
        throw new IllegalStateException("%s is not ready: %s".formatted(id(), String.join("; ", reasons)));
      }
      end.copy().completeOnTimeout(Optional.empty(), LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS).join();
    }
  }

  private void throwIfEnded() {
    if (end.isDone()) {
      throw end.join().orElseGet(() -> new IllegalStateException(id() + " has stopped"));
    }
  }

  /**
   * Completes when the node has stopped, and has released its ports and its folder. After a failure, such as one of the disk, it
   * completes with an {@link IllegalStateException}. The application may then start a new node with the same configuration.
   * It also completes with that exception if the node has not stopped within a minute. The folder then stays locked until it has.
   */
  public CompletableFuture<Void> ended() {
    return end.thenAccept(failure -> {
      if (failure.isPresent()) {
        throw failure.get();
      }
    });
  }

  /** Hands the node's leaderships over, stops it, and waits for that. It may be called again. Only {@link #ended} reports failures. */
  @Override
  public void close() {
    stopBy(running::stop);
  }

  /** For tests: like {@link #close}, but without a handover. The other nodes must notice the loss and elect leaders. */
  public void crash() {
    stopBy(running::crash);
  }

  private void stopBy(Runnable stop) {
    try {
      application.closeClient();
    } finally {
      stop.run();
      end.join();
    }
  }

  /** Describes a node. Not thread-safe. */
  public static final class Builder {
    private final Config config;
    private final Map<String, Supplier<? extends StateMachine>> machines = new TreeMap<>();
    private final Map<String, Integer> versions = new TreeMap<>();
    private final Set<String> retired = new TreeSet<>();
    private Config pekko = ConfigFactory.empty();
    private Optional<MeterRegistry> metrics = Optional.empty();
    private Duration startTimeout = Duration.ofMinutes(1);

    private Builder(Config config) {
      this.config = config;
    }

    /**
     * Adds a state machine. The cluster creates the group {@code NAME_1} for it, on the nodes that have a machine of this name.
     *
     * @param name 1 to 27 lower-case letters, digits and hyphens, a letter first; not {@code kv}, {@code meta} or {@code flotilla…}
     * @param factory returns a new, empty machine at each call. This method calls it to check that
     * @throws IllegalArgumentException if the name is invalid or taken, or the factory returns no new machine
     */
    public Builder machine(String name, Supplier<? extends StateMachine> factory) {
      return machine(name, MachineService.FIRST_VERSION, factory);
    }

    /**
     * The same for a later version of the machine. The group changes to it once all its replicas have it: see
     * {@link StateMachine#useMachineVersion} and {@link MachineGroup#withMinVersion}.
     *
     * @param version at least 1, which is the default. The machine must also be able to act as each earlier version
     */
    public Builder machine(String name, int version, Supplier<? extends StateMachine> factory) {
      if (machines.containsKey(MachineService.checked(name))) {
        throw new IllegalArgumentException("machine '%s': the name is already taken".formatted(name));
      }
      requireNewMachines(name, factory);
      versions.put(name, MachineService.checkedVersion(name, version));
      machines.put(name, factory);
      return this;
    }

    /**
     * Like {@link #machine}, for a machine that the application gives up. Its existing replicas keep running. But this node does not create
     * its group, and agrees to {@link FlotillaNode#deleteGroup}.
     */
    public Builder retiredMachine(String name, Supplier<? extends StateMachine> factory) {
      return retiredMachine(name, MachineService.FIRST_VERSION, factory);
    }

    /** The same for a later version of the machine. */
    public Builder retiredMachine(String name, int version, Supplier<? extends StateMachine> factory) {
      machine(name, version, factory);
      retired.add(name);
      return this;
    }

    /** A replica that restarts applies its log again. A machine that it had used before would see each command twice. */
    @SuppressWarnings("ReferenceEquality") // Two empty machines may be equal.
    private static void requireNewMachines(String name, Supplier<? extends StateMachine> factory) {
      StateMachine first = factory.get();
      if (first == null || first == factory.get()) {
        throw new IllegalArgumentException("machine '%s': the factory must return a new machine at each call".formatted(name));
      }
    }

    /** Sets keys below {@code pekko} for the node's actor system, such as the size of its messages. Few nodes need this. */
    public Builder pekko(Config settings) {
      pekko = settings.withOnlyPath("pekko");
      return this;
    }

    /**
     * Adds the node's {@code flotilla.*} meters to the application's registry until the node stops. Their tag {@code flotilla.node} has
     * the node's id, so nodes that share a registry need different ids. Timers have only their count and total time. New meters and the
     * gauges of replicas are updated every 5 s.
     */
    public Builder metrics(MeterRegistry registry) {
      metrics = Optional.of(Objects.requireNonNull(registry, "registry"));
      return this;
    }

    /** Sets how long {@link #start} waits for a node that is alone. The default is a minute. */
    public Builder startTimeout(Duration timeout) {
      startTimeout = Objects.requireNonNull(timeout, "timeout");
      return this;
    }

    /**
     * Starts the node. If it is alone in its cluster, waits until it is ready. Otherwise it may need nodes that are not started
     * yet, so this returns once its ports are open: see {@link FlotillaNode#awaitReady}. After an exception, nothing is left running.
     *
     * @throws IllegalArgumentException if a setting is wrong, or a port is in use. The message has the key or port, and the rule
     * @throws IllegalStateException if the folder cannot be used, it has a replica of a machine that was not added, the time is up,
     *     or the thread is interrupted
     */
    public FlotillaNode start() {
      ApplicationFrontend application = new ApplicationFrontend(machines, versions, retired, ContextLoader.ofCaller());
      // Pekko and its configuration find classes and defaults through this loader. A pool's thread may have another one.
      return ContextLoader.FLOTILLA.call(() ->
          awaitStart(WholeStart.run("the node", () -> launch(application), FlotillaNode::crash)));
    }

    /** Returns once the node's ports are open, or it has ended. */
    private FlotillaNode launch(ApplicationFrontend application) {
      NodeSettings settings = EmbeddedConfig.read(config, pekko, application);
      ListeningPorts.check(settings);
      Optional<MeterMirror> mirror = metrics.map(registry -> new MeterMirror(registry, settings.self().id()));
      try {
        FlotillaNode node = new FlotillaNode(settings, application, mirror, DataDirectory.open(settings.folder(), settings.self().id()));
        CompletableFuture.anyOf(node.running.started().toCompletableFuture(), node.end).join();
        return node;
      } catch (DataDirectory.RefusedException | UncheckedIOException refused) {
        throw new IllegalStateException(refused.getMessage(), refused);
      }
    }

    private FlotillaNode awaitStart(FlotillaNode node) {
      try {
        node.throwIfEnded();
        node.awaitReadyWhile(node.application::isAlone, startTimeout);
        node.mirror.ifPresent(mirror -> mirror.start(node.running::meters, node.application.virtualThreads()));
        return node;
      } catch (RuntimeException failed) {
        node.crash();
        throw failed;
      }
    }
  }
}
