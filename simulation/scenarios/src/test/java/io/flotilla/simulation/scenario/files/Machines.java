package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.files.platform.ChunkNetwork;
import io.flotilla.files.platform.Link;
import io.flotilla.files.platform.Threads;
import io.flotilla.files.process.ChunkFolder;
import io.flotilla.files.process.ProcessThreads;
import io.flotilla.files.process.SocketNetwork;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A disk for chunks and any number of chunk ports, real or simulated. The contract tests use both alike. */
abstract class Machines {
  static final Duration PATIENCE = Duration.ofMinutes(1);

  @FunctionalInterface
  interface Check {
    void run(Machines machines) throws Exception;
  }

  enum Kind {
    REAL, SIMULATED;

    void run(Path folder, Check check) throws Exception {
      (this == REAL ? new Real(folder) : new Simulated()).run(check);
    }
  }

  abstract void run(Check check) throws Exception;

  abstract Threads threads();

  /** The disk as a node finds it after a start. */
  abstract ChunkDisk openDisk() throws IOException;

  abstract ChunkNetwork listen() throws IOException;

  /** Connects from another machine. */
  Link connect(ChunkNetwork to) throws IOException {
    Link link = listen().connect(new ChunkPort("node", to.host(), to.port(), ""), PATIENCE);
    link.setTimeout(PATIENCE);
    return link;
  }

  private static final class Real extends Machines {
    private final Path folder;
    private final Threads threads = new ProcessThreads();
    private final List<ChunkNetwork> ports = new ArrayList<>();

    Real(Path folder) {
      this.folder = folder;
    }

    @Override
    void run(Check check) throws Exception {
      try {
        check.run(this);
      } finally {
        ports.forEach(ChunkNetwork::close);
        threads.stop().toCompletableFuture().join();
      }
    }

    @Override
    Threads threads() {
      return threads;
    }

    @Override
    ChunkDisk openDisk() throws IOException {
      return ChunkFolder.open(folder);
    }

    @Override
    ChunkNetwork listen() throws IOException {
      ports.add(SocketNetwork.listen(new SocketNetwork.Settings("127.0.0.1", "127.0.0.1", 0, Optional.empty(), 10), threads));
      return ports.getLast();
    }
  }

  private static final class Simulated extends Machines {
    private final World world = World.of(1);
    private final SimulatedThreads threads = startNode();
    private final SimulatedDisk disk = new SimulatedDisk(threads.node, _ -> { });
    private final Map<String, SimulatedPort> ports = new HashMap<>();

    private SimulatedThreads startNode() {
      Node node = world.addNode("n" + (world.nodes().size() + 1), _ -> { });
      node.start();
      return new SimulatedThreads(node);
    }

    @Override
    void run(Check check) {
      try (world) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        threads.start("check", () -> {
          try {
            check.run(this);
            done.complete(null);
          } catch (Exception failure) {
            done.completeExceptionally(failure);
          }
        });
        world.kernel().await(done);
      }
    }

    @Override
    Threads threads() {
      return threads;
    }

    @Override
    ChunkDisk openDisk() {
      disk.losePower();
      return disk;
    }

    @Override
    ChunkNetwork listen() {
      SimulatedPort port = new SimulatedPort(startNode(), ports::get);
      ports.put(port.host(), port);
      return port;
    }
  }
}
