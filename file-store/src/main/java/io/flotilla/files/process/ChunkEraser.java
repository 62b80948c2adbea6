package io.flotilla.files.process;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.node.NamespaceClient;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a node's chunks once their namespace's group is removed, also after a restart. Before the removal, it writes a
 * {@link DeletionNote}, because afterwards no namespace can confirm that the chunks were its own. Without a note it has no thread.
 */
public final class ChunkEraser implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkEraser.class);
  private static final Duration NAMESPACE_LIMIT = Duration.ofSeconds(3);
  private static final Duration REGISTRY_LIMIT = Duration.ofSeconds(10);
  /** Queries need no session. */
  private static final UUID NO_SESSION = new UUID(0, 0);

  private final NodeContext node;
  private final Path folder;
  private final ExecutorService watcher = Executors.newSingleThreadExecutor(Thread.ofVirtual().name("files: eraser").factory());

  private ChunkEraser(NodeContext node, Path folder) {
    this.node = node;
    this.folder = folder;
  }

  public static ChunkEraser start(NodeContext node, Path folder) {
    ChunkEraser eraser = new ChunkEraser(node, folder);
    if (DeletionNote.existsIn(folder)) {
      eraser.watcher.execute(eraser::eraseWhenRemoved);
    }
    return eraser;
  }

  @Override
  public CompletionStage<Optional<String>> prepareDeletion(String groupId, long generation) {
    return groupId.equals(NamespaceClient.GROUP)
        ? CompletableFuture.supplyAsync(() -> prepare(generation), Thread::startVirtualThread)
        : CompletableFuture.completedFuture(Optional.empty());
  }

  private synchronized Optional<String> prepare(long generation) {
    try {
      Optional<String> stored = DeletionNote.namespaceOf(folder);
      if (stored.isEmpty()) {
        return Optional.empty();
      }
      if (!(askNamespace() instanceof MachineClient.Result.Replied(var reply))) {
        return Optional.of("cannot check its chunks, because the group does not respond (try again, or delete its folder files)");
      }
      if (stored.equals(((NamespaceReply.Nodes) NamespaceReply.CODEC.decodeTrusted(reply)).tableId().map(UUID::toString))) {
        new DeletionNote(node.folderId().orElseThrow(), generation, stored.get()).writeTo(folder);
        watcher.execute(this::eraseWhenRemoved);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("cannot use its folder files: " + e);
    }
  }

  private MachineClient.Result askNamespace() {
    return new MachineClient(NamespaceClient.KIND, node.groups(), node.directory(), NO_SESSION)
        .queryNow(NamespaceQuery.CODEC.encode(new NamespaceQuery.GetNodes()), NAMESPACE_LIMIT).toCompletableFuture().join();
  }

  private void eraseWhenRemoved() {
    try {
      RegistryClient meta = new RegistryClient(node.groups());
      Registry registry = Registry.EMPTY;
      for (Optional<DeletionNote> note = ownNote(); note.isPresent(); note = ownNote()) {
        if (note.get().isGroupGoneIn(registry)) {
          note.get().erase(folder);
          LOG.info("{} has deleted the chunks of the removed group {}", node.self().id(), NamespaceClient.GROUP);
        } else {
          registry = meta.readNewerThan(registry.number(), REGISTRY_LIMIT).toCompletableFuture().get().orElse(registry);
          node.time().after(ClientTime.RETRY_PAUSE).toCompletableFuture().get();
        }
      }
    } catch (InterruptedException | ClosedByInterruptException _) {
      // The node stops. It continues after its next start.
    } catch (IOException | ExecutionException e) {
      LOG.error("{} cannot delete the chunks in {}; it tries again after its next start", node.self().id(), folder, e);
    }
  }

  private Optional<DeletionNote> ownNote() throws IOException {
    return DeletionNote.readFrom(folder).filter(note -> node.folderId().equals(Optional.of(note.dataFolderId())));
  }

  @Override
  public CompletionStage<?> stop() {
    watcher.shutdownNow();
    return watcher.isTerminated() ? CompletableFuture.completedFuture(null)
        : CompletableFuture.runAsync(watcher::close, Thread::startVirtualThread);
  }
}
