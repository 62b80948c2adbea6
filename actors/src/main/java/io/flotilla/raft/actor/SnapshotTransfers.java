package io.flotilla.raft.actor;

import io.flotilla.persistence.StoredContent;
import io.flotilla.raft.Effect;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.RaftMessage.InstallSnapshot;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.SnapshotBundle.Chunk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Reads chunks of saved snapshots, and stores chunks that arrive. Both happen on threads that may block. The peer receives the results as
 * {@link Event}s. Not thread-safe.
 */
final class SnapshotTransfers {
  sealed interface Event extends RaftPeer.Command {}

  record ChunkRead(PeerId to, InstallSnapshot chunk) implements Event {}

  /** The snapshot was deleted, or the offset is past its end. */
  record ChunkMissing(Effect.SendSnapshotChunk wanted) implements Event {}

  record ChunkReadFailed(PeerId to, Throwable cause) implements Event {}

  record ChunkStored(long lastIncludedIndex, long nextOffset) implements Event {}

  record ContentSpooled(Effect.InstallSnapshot install, StoredContent content) implements Event {}

  /** The disk could not store or read the chunks of the leader's snapshot. */
  record SpoolFailed(Throwable cause) implements Event {}

  /** It is time to look for files that no transfer needs any longer. */
  enum Tidy implements Event { INSTANCE }

  private record Bundled(SavedSnapshot snapshot, SnapshotBundle bundle) {}

  /** The only chunk of each snapshot for a witness. */
  private static final Optional<Chunk> NO_CONTENT = Optional.of(new Chunk(new byte[0], true));
  private static final Duration TIDY_DELAY = Duration.ofSeconds(5);
  /** A transfer with files can take hours. So a short pause of the follower must not make it begin again. */
  private static final Duration PATIENCE_WITH_FILES = Duration.ofMinutes(1);
  /** A full follower has no room for a snapshot. But one that never returns must not keep its leader full. */
  private static final Duration PATIENCE_WITH_FULL_DISK = Duration.ofMinutes(5);

  private final ActorContext<RaftPeer.Command> context;
  private final TimerScheduler<RaftPeer.Command> timers;
  private final ReplicaSpec replica;
  private final ActorRef<RaftLog.Command> log;
  private final Predicate<PeerId> wasFull;
  private final BundleSpool spool;
  private final Executor blocking;
  private final Set<PeerId> reading = new HashSet<>();

  /** By last included index: the latest, the one before it unless that has files, and those that are being sent. */
  private final TreeMap<Long, SavedSnapshot> saved = new TreeMap<>();

  /** Completed when the last chunk is stored. Each chunk waits for the one before it, so they are stored in order. */
  private CompletableFuture<Void> spooled = CompletableFuture.completedFuture(null);
  private boolean hasSpooledFiles;
  /** The threads that read chunks use it. */
  private volatile Optional<Bundled> latestBundle = Optional.empty();

  SnapshotTransfers(ActorContext<RaftPeer.Command> context, TimerScheduler<RaftPeer.Command> timers, ReplicaSpec replica,
      ActorRef<RaftLog.Command> log, Predicate<PeerId> wasFull) {
    this.context = context;
    this.timers = timers;
    this.replica = replica;
    this.log = log;
    this.wasFull = wasFull;
    this.spool = new BundleSpool(replica.spool(), replica.databases());
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
  }

  /** Call this before the core learns of the snapshot. From then on, no transfer of an older one begins. */
  void onSaved(RaftState state, SavedSnapshot snapshot) {
    // Without an event in between, the store has replaced the former snapshot. Deleting that one would delete the new one.
    saved.values().removeIf(former -> former.sequenceNr() == snapshot.sequenceNr());
    saved.put(snapshot.lastIncludedIndex(), snapshot);
    tidy(state);
  }

  /** Deletes files that no transfer needs. An old snapshot would keep every file that a compaction has replaced since. */
  void tidy(RaftState state) {
    deleteOld(state, SavedSnapshot::hasFiles);
  }

  /** Deletes all snapshots before the latest that no transfer needs. */
  void deleteFormer(RaftState state) {
    deleteOld(state, _ -> true);
  }

  private void deleteOld(RaftState state, Predicate<SavedSnapshot> isUnwanted) {
    List<SavedSnapshot> old = saved.values().stream()
        .filter(snapshot -> isUnwanted.test(snapshot) && snapshot.lastIncludedIndex() < saved.lastKey()).toList();
    List<SavedSnapshot> unneeded = old.stream().filter(snapshot -> !isBeingSent(state, snapshot)).toList();
    for (SavedSnapshot snapshot : unneeded) {
      saved.remove(snapshot.lastIncludedIndex());
      log.tell(new RaftLog.Command.DeleteSnapshot(snapshot.sequenceNr()));
    }
    if (hasSpooledFiles && !isReceiving(state)) {
      discardSpool();
    }
    if (hasSpooledFiles || unneeded.size() < old.size()) {
      timers.startSingleTimer(Tidy.INSTANCE, TIDY_DELAY);
    }
  }

  private boolean isBeingSent(RaftState state, SavedSnapshot snapshot) {
    return answeringFollowers(state).stream().anyMatch(progress ->
        progress.mode() instanceof Progress.Mode.Snapshotting(var index, _) && index == snapshot.lastIncludedIndex());
  }

  private static boolean isReceiving(RaftState state) {
    return state.role() instanceof Role.Follower follower
        && follower.incoming().filter(incoming -> incoming.lastIncludedIndex() > state.commitIndex()).isPresent();
  }

  /** The followers for which this leader keeps snapshots and entries. A node without room keeps none. */
  private List<Progress> answeringFollowers(RaftState state) {
    if (!(state.role() instanceof Role.Leader leader) || !replica.hasRoom().getAsBoolean()) {
      return List.of();
    }
    boolean hasFiles = saved.values().stream().anyMatch(SavedSnapshot::hasFiles);
    long silentSince = replica.clock().nanos() - (hasFiles ? PATIENCE_WITH_FILES : state.settings().electionTimeoutMax()).toNanos();
    return leader.followers().values().stream().filter(progress -> progress.lastHeardNanos() > silentSince).toList();
  }

  /**
   * What followers still need when there is a newer snapshot. A snapshot that is being sent stays on disk, with the log after it. Otherwise a
   * busy leader would restart the transfer with each new snapshot, and no follower would ever catch up.
   */
  RaftLog.Needed needed(RaftState state) {
    tidy(state); // The coming snapshot may fail, and then delete nothing.
    long logAfter = Long.MAX_VALUE;
    for (Progress progress : answeringFollowers(state)) {
      logAfter = Math.min(logAfter, progress.mode() instanceof Progress.Mode.Snapshotting(var lastIncludedIndex, _)
          ? lastIncludedIndex : progress.matchIndex());
    }
    while (saved.size() > 1 && saved.firstKey() < logAfter) {
      saved.pollFirstEntry();
    }
    return new RaftLog.Needed(saved.isEmpty() ? Long.MAX_VALUE : saved.firstEntry().getValue().sequenceNr(), logAfter, 0);
  }

  /** The same for a snapshot at this index that reclaims the retained log. */
  RaftLog.Needed neededAtLeast(RaftState state, long index) {
    RaftLog.Needed needed = needed(state);
    long matchIndex = Math.min(index, awaitedMatchIndex(state));
    return new RaftLog.Needed(needed.snapshotSequenceNr(), needed.logAfter(), Math.min(matchIndex, needed.logAfter()));
  }

  /** The lowest match index among the followers for which even a full leader keeps its log. */
  long awaitedMatchIndex(RaftState state) {
    return Stream.concat(presentFollowers(state), followersHeardWithin(state, PATIENCE_WITH_FULL_DISK, wasFull))
        .mapToLong(Progress::matchIndex).min().orElse(Long.MAX_VALUE);
  }

  boolean isSending(RaftState state) {
    return presentFollowers(state).anyMatch(progress -> progress.mode() instanceof Progress.Mode.Snapshotting);
  }

  private Stream<Progress> presentFollowers(RaftState state) {
    return followersHeardWithin(state, state.settings().electionTimeoutMax(), _ -> true);
  }

  private Stream<Progress> followersHeardWithin(RaftState state, Duration time, Predicate<PeerId> isWanted) {
    long oldestNanos = replica.clock().nanos() - time.toNanos();
    return state.role() instanceof Role.Leader leader
        ? leader.followers().keySet().stream().filter(isWanted).map(peer -> leader.followers().get(peer))
            .filter(progress -> progress.lastHeardNanos() >= oldestNanos)
        : Stream.empty();
  }

  /** The content of a saved snapshot. Blocks. */
  StoredContent find(SavedSnapshot snapshot) {
    return replica.snapshotArchive().find(replica.persistenceId(), snapshot.sequenceNr())
        .orElseThrow(() -> new IllegalStateException("%s no longer has %s".formatted(replica, snapshot)));
  }

  /** Reads a chunk in the background. Only one chunk is read at a time for each follower. */
  void read(PeerId self, Effect.SendSnapshotChunk effect) {
    SavedSnapshot snapshot = saved.get(effect.lastIncludedIndex());
    if (!reading.add(effect.to())) {
      return;
    }
    if (snapshot == null) {
      context.getSelf().tell(new ChunkMissing(effect));
      return;
    }
    context.pipeToSelf(inBackground(() -> effect.to().isWitness() ? NO_CONTENT : chunk(snapshot, effect.offset(), effect.maxBytes())),
        (chunk, failure) -> failure != null
            ? new ChunkReadFailed(effect.to(), failure)
            : chunk.<Event>map(read -> new ChunkRead(effect.to(), new InstallSnapshot(effect.term(), self,
                snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm(), snapshot.membership(), effect.offset(), read.data(),
                read.done(), effect.timeMillis()))).orElseGet(() -> new ChunkMissing(effect)));
  }

  void onRead(PeerId to) {
    reading.remove(to);
  }

  void store(InstallSnapshot chunk) {
    if (chunk.offset() == 0 && SnapshotBundle.listingBytes(chunk.data()).isPresent()) {
      hasSpooledFiles = true;
      timers.startSingleTimer(Tidy.INSTANCE, TIDY_DELAY);
    }
    inOrder(() -> write(chunk), nextOffset -> new ChunkStored(chunk.lastIncludedIndex(), nextOffset));
  }

  /** Opens the content once all chunks are stored. */
  void open(Effect.InstallSnapshot install) {
    inOrder(this::content, content -> new ContentSpooled(install, content));
  }

  /** The next run of the replica would not know these files. It overwrites the other content of the spool. */
  void onStopped() {
    if (hasSpooledFiles) {
      spooled = spooled.thenRunAsync(spool::discardFiles, blocking);
    }
  }

  /** Clears the spool once the snapshot is saved. */
  void discardSpool() {
    hasSpooledFiles = false;
    spooled = spooled.thenRunAsync(() -> {
      try {
        spool.clear();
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
    try (var _ = replica.watchdog().disk().begin()) {
      Optional<StoredContent> content = replica.snapshotArchive().find(replica.persistenceId(), snapshot.sequenceNr());
      if (content.isEmpty() || content.get().files().isPresent() != snapshot.hasFiles()) { // It is being deleted.
        return Optional.empty();
      }
      return bundleOf(snapshot, content.get()).read(offset, (int) Math.min(replica.settings().catchUpMessageBytes(), maxBytes));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** To list and measure all files for each chunk would take quadratic time. */
  private SnapshotBundle bundleOf(SavedSnapshot snapshot, StoredContent content) throws IOException {
    Optional<Bundled> known = latestBundle.filter(bundled -> bundled.snapshot().equals(snapshot));
    if (known.isPresent()) {
      return known.get().bundle();
    }
    SnapshotBundle bundle = new SnapshotBundle(content);
    latestBundle = snapshot.hasFiles() ? Optional.of(new Bundled(snapshot, bundle)) : Optional.empty();
    return bundle;
  }

  private long write(InstallSnapshot chunk) {
    try (var _ = replica.watchdog().disk().begin()) {
      return spool.write(chunk.offset(), chunk.data());
    } catch (IOException full) {
      throw new UncheckedIOException(full);
    }
  }

  private StoredContent content() {
    try {
      return spool.content();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
