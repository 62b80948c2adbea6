package io.flotilla.files.node;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.files.chunk.Chains;
import io.flotilla.files.chunk.ChunkClient;
import io.flotilla.files.chunk.LocalChunks;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.files.platform.Threads;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of one node that its requests and its rounds share. */
public record FileNode(FileSettings settings, Chains chains, NamespaceClient namespace, Presence presence, Avoided avoided, ChunkClient client,
    Permits remoteReads) {

  private static final Logger LOG = LoggerFactory.getLogger(FileNode.class);
  /** Each needs a connection, and a thread on the other node. */
  private static final int MAX_REMOTE_READS = 32;

  /** One turn of work in the background. */
  public interface Chore {
    void run() throws IOException;
  }

  /** All requests to Raft groups go through {@code groups}. */
  public static FileNode of(NodeContext node, GroupClient groups, FilePlatform unwatched, FileSettings settings) {
    WatchedDisk disk = new WatchedDisk(unwatched.disk(), node.watchdog());
    FilePlatform platform = unwatched.withDisk(disk);
    RandomGenerator random = node.newRandom();
    Supplier<UUID> ids = () -> new UUID(random.nextLong(), random.nextLong());
    LocalChunks local = new LocalChunks(disk, settings.reserveBytes(), disk::isStalled);
    Chains chains = new Chains(node.self().id(), platform, local, settings.memberTimeout());
    NamespaceClient namespace = new NamespaceClient(new MachineClient(NamespaceClient.KIND, groups, node.directory(), ids.get()), platform, settings,
        new BucketGrowth(node.quotas()));
    int maxReads = Math.clamp(platform.network().maxConnections() / 8, 1, MAX_REMOTE_READS);
    return new FileNode(settings, chains, namespace, new Presence(chains, namespace, new RegistryClient(groups), settings, ids.get()),
        new Avoided(platform.threads()), new ChunkClient(platform, settings.memberTimeout()),
        new Permits("reads from other nodes", maxReads, platform.threads(), settings.requestTimeout()));
  }

  public String self() {
    return chains.self();
  }

  public FilePlatform platform() {
    return chains.platform();
  }

  public Threads threads() {
    return platform().threads();
  }

  public ChunkDisk disk() {
    return platform().disk();
  }

  public LocalChunks local() {
    return chains.local();
  }

  /** Runs the chore in a thread of its own until the node stops, with the pause of the rounds after each turn. */
  public void repeat(String name, Chore chore) {
    threads().start(name, () -> {
      while (true) {
        attempt(name, chore);
        threads().sleep(settings.roundPause());
      }
    });
  }

  /** Logs a failure instead of throwing it. */
  public void attempt(String name, Chore chore) {
    try {
      chore.run();
    } catch (CancellationException stopping) {
      throw stopping;
    } catch (StoreException | ClosedByInterruptException passing) {
      LOG.debug("The file store's {} must wait: {}", name, passing.getMessage());
    } catch (IOException failure) {
      LOG.warn("The file store's {} failed, and will be retried: {}", name, failure.toString());
    } catch (RuntimeException bug) {
      threads().reportBug(name, bug);
    }
  }
}
