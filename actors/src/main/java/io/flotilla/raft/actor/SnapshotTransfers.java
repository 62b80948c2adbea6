package io.flotilla.raft.actor;

import io.flotilla.persistence.StoredContent;
import io.flotilla.raft.Effect;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.RaftMessage.InstallSnapshot;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Reads chunks of saved snapshots, and stores chunks that arrive. Both happen on threads that may block. The peer receives the results as
 * {@link Event}s. Not thread-safe.
 */
final class SnapshotTransfers {
  sealed interface Event extends RaftPeer.Command {}

  /** {@code chunk} is empty if the snapshot was deleted or the offset is past its end. The core then requests a chunk again. */
  record ChunkRead(PeerId to, Optional<InstallSnapshot> chunk) implements Event {}

  record ChunkReadFailed(PeerId to, Throwable cause) implements Event {}

  record ChunkStored(long lastIncludedIndex, long nextOffset) implements Event {}

  record ContentSpooled(Effect.InstallSnapshot install, StoredContent content) implements Event {}

  /** The disk could not store or read the chunks of the leader's snapshot. */
  record SpoolFailed(Throwable cause) implements Event {}

  private record Chunk(byte[] data, boolean done) {}

  private final ActorContext<RaftPeer.Command> context;
  private final ReplicaSpec replica;
  private final Executor blocking;
  private final Set<PeerId> reading = new HashSet<>();

  /** By last included index: the latest, the one before it, and those that are being sent. */
  private final TreeMap<Long, SavedSnapshot> saved = new TreeMap<>();

  /** Completed when the last chunk is stored. Each chunk waits for the one before it, so they are stored in order. */
  private CompletableFuture<Void> spooled = CompletableFuture.completedFuture(null);

  SnapshotTransfers(ActorContext<RaftPeer.Command> context, ReplicaSpec replica) {
    this.context = context;
    this.replica = replica;
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
  }

  void onSaved(SavedSnapshot snapshot) {
    saved.put(snapshot.lastIncludedIndex(), snapshot);
  }

  /**
   * What followers still need when there is a newer snapshot. A snapshot that is being sent stays on disk, with the log after it. Otherwise a
   * busy leader would restart the transfer with each new snapshot, and no follower would ever catch up.
   */
  RaftLog.Needed needed(RaftState state) {
    long silentSince = replica.clock().nanos() - state.settings().electionTimeoutMax().toNanos();
    long logAfter = Long.MAX_VALUE;
    if (state.role() instanceof Role.Leader leader && replica.hasRoom().getAsBoolean()) {
      for (Progress progress : leader.followers().values()) {
        if (progress.lastHeardNanos() > silentSince) {
          logAfter = Math.min(logAfter, progress.mode() instanceof Progress.Mode.Snapshotting(var lastIncludedIndex, _)
              ? lastIncludedIndex : progress.matchIndex());
        }
      }
    }
    while (saved.size() > 1 && saved.firstKey() < logAfter) {
      saved.pollFirstEntry();
    }
    return new RaftLog.Needed(saved.isEmpty() ? Long.MAX_VALUE : saved.firstEntry().getValue().sequenceNr(), logAfter);
  }

  /** The content of a saved snapshot. Blocks. */
  StoredContent find(SavedSnapshot snapshot) {
    return replica.snapshotArchive().find(replica.persistenceId(), snapshot.sequenceNr())
        .orElseThrow(() -> new IllegalStateException("%s no longer has %s".formatted(replica, snapshot)));
  }

  /** Reads a chunk in the background. Only one chunk is read at a time for each follower. */
  void read(PeerId self, Effect.SendSnapshotChunk effect) {
    SavedSnapshot snapshot = saved.get(effect.lastIncludedIndex());
    if (snapshot == null || !reading.add(effect.to())) {
      return;
    }
    context.pipeToSelf(inBackground(() -> chunk(snapshot, effect.offset(), effect.maxBytes())),
        (chunk, failure) -> failure != null
            ? new ChunkReadFailed(effect.to(), failure)
            : new ChunkRead(effect.to(), chunk.map(read -> new InstallSnapshot(effect.term(), self,
                snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm(), snapshot.membership(), effect.offset(), read.data,
                read.done, effect.timeMillis()))));
  }

  void onRead(PeerId to) {
    reading.remove(to);
  }

  void store(InstallSnapshot chunk) {
    inOrder(() -> write(chunk), nextOffset -> new ChunkStored(chunk.lastIncludedIndex(), nextOffset));
  }

  /** Opens the content once all chunks are stored. */
  void open(Effect.InstallSnapshot install) {
    inOrder(this::content, content -> new ContentSpooled(install, content));
  }

  /** Clears the spool once the snapshot is saved. */
  void discardSpool() {
    spooled = spooled.thenRunAsync(() -> {
      try {
        replica.spool().clear();
      } catch (IOException _) {
        // The next snapshot overwrites it.
      }
    }, blocking);
  }

  private <T> void inOrder(Supplier<T> work, Function<T, RaftPeer.Command> result) {
    CompletableFuture<T> done = spooled.thenApplyAsync(_ -> work.get(), blocking);
    spooled = done.handle((_, _) -> null);
    context.pipeToSelf(done, (value, failure) -> failure != null ? new SpoolFailed(failure) : result.apply(value));
  }

  private <T> CompletableFuture<T> inBackground(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, blocking);
  }

  private Optional<Chunk> chunk(SavedSnapshot snapshot, long offset, long maxBytes) {
    try {
      Optional<StoredContent> content = replica.snapshotArchive().find(replica.persistenceId(), snapshot.sequenceNr());
      if (content.isEmpty() || offset > content.get().sizeBytes()) {
        return Optional.empty();
      }
      try (InputStream in = content.get().open(offset)) {
        byte[] data = in.readNBytes((int) Math.min(replica.settings().catchUpMessageBytes(), maxBytes));
        return Optional.of(new Chunk(data, offset + data.length == content.get().sizeBytes()));
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private long write(InstallSnapshot chunk) {
    try {
      return replica.spool().write(chunk.offset(), chunk.data());
    } catch (IOException full) {
      throw new UncheckedIOException(full);
    }
  }

  private StoredContent content() {
    try {
      return replica.spool().content();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
