package io.flotilla.simulation.world;

import io.flotilla.persistence.CommitDelay;
import io.flotilla.persistence.ContentWithFiles;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.SavedHistory;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.BrokenInvariant;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.SnapshotHeader;
import io.flotilla.raft.actor.SpilledContent;
import java.io.ByteArrayOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/**
 * A node's disk, with journals and snapshots as bytes. It performs one task at a time, and each takes some time. After a crash of the node, all
 * acknowledged writes are on the disk. Of the other writes, some or all may be there, in order, and the one after them perhaps in part. After a
 * failed write all other writes fail, until the node restarts.
 */
public final class Disk {
  /** A read or a write. {@code inPart} does the part of a write that a crash leaves. */
  private record Task(boolean isWrite, Supplier<Object> work, Runnable inPart, CompletableFuture<Object> done) {}

  private static final Duration LONGEST_STOP = Duration.ofSeconds(1);

  private final World world;
  private final String name;
  private final RandomGenerator random;
  private final Records codec;
  private final SimulatedRecords records;
  private final TreeMap<String, JournalRecords> journals = new TreeMap<>();
  private final TreeMap<String, TreeMap<Long, SavedSnapshot>> snapshots = new TreeMap<>();
  private final TreeMap<String, DurableReplica> replicas = new TreeMap<>();
  /** By persistence id, completed when its spills have ended. */
  private final Map<String, CompletableFuture<?>> spills = new HashMap<>();
  private final Deque<Task> tasks = new ArrayDeque<>();
  private DiskConditions conditions = DiskConditions.FAST;
  private final Map<String, byte[]> ownRecords = new TreeMap<>();
  private final Map<String, Long> copiedJournalBytes = new TreeMap<>();
  private Optional<SimulatedFolderLevel> level = Optional.empty();
  private boolean mounted = true;
  private boolean failed;
  private Runnable onFailure = () -> { };
  private long crashes;
  private LongSupplier syncNanos = () -> 0;
  /** So many of the next tasks have already waited for a slow sync. */
  private int syncedTasks;
  private long commitDelayNanos;
  private long nextSyncNanos;
  private CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);

  /** A snapshot on the disk. */
  record SavedSnapshot(SnapshotMetadata metadata, Records.Stored header, byte[] content, Optional<SimulatedFolder> folder) {}

  Disk(World world, String name, RandomGenerator random) {
    this.world = world;
    this.name = name;
    this.random = random;
    codec = new Records(world.kernel().system());
    records = new SimulatedRecords(world, this, name, random);
  }

  /** The records that replicas keep on this disk. */
  public SimulatedRecords records() {
    return records;
  }

  DiskConditions conditions() {
    return conditions;
  }

  /** Sets the disk's conditions. Tasks in progress keep the old ones. */
  public void become(DiskConditions now) {
    world.event("disk of %s: %s", name, now);
    conditions = now;
  }

  void delaySyncsBy(LongSupplier nanos) {
    syncNanos = nanos;
  }

  /** From now on, no task finishes until {@link #thaw}, even if the node restarts. */
  public void freeze() {
    if (thawed.isDone()) {
      world.event("disk of %s hangs", name);
      thawed = new CompletableFuture<>();
    }
  }

  public void thaw() {
    if (!thawed.isDone()) {
      world.event("disk of %s works again", name);
      thawed.complete(null);
    }
  }

  /** Completes after the time of the slowest write. It does not wait for other tasks, because it has its own file. */
  public CompletableFuture<?> probe() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    afterDelayAndThaw(conditions.write().max().toNanos() + syncNanos.getAsLong(), () -> done.complete(null));
    return done;
  }

  private void afterDelayAndThaw(long delayNanos, Runnable action) {
    world.after(Duration.ofNanos(delayNanos), () -> {
      if (thawed.isDone()) {
        action.run();
      } else {
        var _ = thawed.thenRun(() -> afterDelayAndThaw(0, action));
      }
    });
  }

  /** What a replica would find if its node crashed now and lost every write that is not acknowledged. */
  public DurableReplica durable(String persistenceId) {
    return replicas.computeIfAbsent(persistenceId, _ -> new DurableReplica());
  }

  /** Size of a journal in bytes, as the replica's next recovery would read it. */
  public long journalBytes(String persistenceId) {
    return journal(persistenceId).bytes();
  }

  /** Size of the newest snapshot's content in bytes; 0 if there is none. */
  public long snapshotBytes(String persistenceId) {
    return newest(persistenceId, SnapshotSelectionCriteria.latest()).map(saved -> (long) saved.content.length).orElse(0L);
  }

  /** Size of the newest snapshots of all replicas in bytes. */
  public long snapshotBytes() {
    return snapshots.keySet().stream().mapToLong(this::snapshotBytes).sum();
  }

  /** Whether the node has room for more data. */
  public boolean hasRoom() {
    return conditions.space() == DiskConditions.Space.ENOUGH;
  }

  /** The node's own record. Writing it takes no time. */
  public DurableRecord nodeRecord() {
    return ownRecord("node");
  }

  public DurableRecord quarantineRecord() {
    return ownRecord("quarantine");
  }

  /** Stands for a copy of all replicas, but keeps only the sizes of their journals. */
  public String keepCopy() {
    journals.forEach((id, journal) -> copiedJournalBytes.merge(id, journal.bytes(), Math::max));
    return "a copy on " + name;
  }

  /** 0 if no copy has this journal. */
  public long copiedJournalBytes(String persistenceId) {
    return copiedJournalBytes.getOrDefault(persistenceId, 0L);
  }

  private DurableRecord ownRecord(String key) {
    return new DurableRecord() {
      @Override
      public Optional<byte[]> read() {
        return Optional.ofNullable(ownRecords.get(key));
      }

      @Override
      public void write(byte[] content) {
        ownRecords.put(key, content.clone());
      }
    };
  }

  /** The level of the data folder. If there is no folder yet, a program with this highest level creates it. */
  public FolderLevel folderLevel(int highestLevel) {
    level = level.or(() -> Optional.of(new SimulatedFolderLevel(highestLevel)));
    return level.get();
  }

  /** Moves the data away, and returns the action that puts it back in place of any later data. The node must not be running. */
  public Runnable takeOut() {
    TreeMap<String, JournalRecords> formerJournals = new TreeMap<>(journals);
    TreeMap<String, TreeMap<Long, SavedSnapshot>> formerSnapshots = new TreeMap<>(snapshots);
    TreeMap<String, DurableReplica> formerReplicas = new TreeMap<>(replicas);
    Map<String, byte[]> formerRecords = new TreeMap<>(ownRecords);
    Optional<SimulatedFolderLevel> formerLevel = level;
    lose();
    return () -> {
      lose();
      journals.putAll(formerJournals);
      snapshots.putAll(formerSnapshots);
      replicas.putAll(formerReplicas);
      ownRecords.putAll(formerRecords);
      level = formerLevel;
      world.event("the earlier data of %s is back", name);
    };
  }

  /** Returns the action that reverts the journals and snapshots to this moment, once, while the node is down. Records must be in memory. */
  public Runnable takeImage() {
    Map<String, JournalRecords> formerJournals = new TreeMap<>(journals);
    formerJournals.replaceAll((_, journal) -> journal.copy());
    Map<String, TreeMap<Long, SavedSnapshot>> formerSnapshots = new TreeMap<>(snapshots);
    formerSnapshots.replaceAll((_, saved) -> new TreeMap<>(saved));
    return () -> {
      journals.clear();
      journals.putAll(formerJournals);
      snapshots.clear();
      snapshots.putAll(formerSnapshots);
      world.event("the disk of %s is reverted", name);
    };
  }

  /** Fills this empty disk with what the other one has acknowledged. Records must be in memory. */
  public void copyFrom(Disk original) {
    original.journals.forEach((id, journal) -> journals.put(id, journal.copy()));
    original.snapshots.forEach((id, saved) -> snapshots.put(id, new TreeMap<>(saved)));
    ownRecords.putAll(original.ownRecords);
    original.level.ifPresent(folder -> folderLevel(folder.creatorLevel()).raiseTo(folder.level()));
    world.event("the data of %s is copied to %s", original.name, name);
  }

  /** Deletes everything on the disk. The node must not be running. */
  public void lose() {
    world.event("the data of %s is lost", name);
    journals.clear();
    snapshots.clear();
    replicas.clear();
    records.onLost();
    ownRecords.clear();
    level = Optional.empty();
  }

  // Power

  /** Sets what happens after a failed write. A real node needs some time to stop. */
  void onFailure(Runnable action) {
    onFailure = action;
  }

  void crash() {
    mounted = false;
    crashes++;
    int unfinished = tasks.size();
    int survive = random.nextInt(unfinished + 1);
    for (int i = 0; i < survive; i++) {
      Object _ = tasks.removeFirst().work.get();
    }
    if (!tasks.isEmpty()) {
      tasks.removeFirst().inPart.run();
    }
    tasks.clear();
    syncedTasks = 0;
    spills.clear();
    records.onCrash();
    world.event("disk of %s did %d of %d unfinished tasks", name, survive, unfinished);
  }

  void mount() {
    mounted = true;
    failed = false;
  }

  private CompletableFuture<Object> read(Supplier<Object> work) {
    return ask(false, work, () -> { });
  }

  private CompletableFuture<Object> write(Supplier<Object> work) {
    return ask(true, work, () -> { });
  }

  /** Lets a fiber wait for as long as a write takes. After a crash it waits forever. */
  void awaitWrite() {
    CompletableFuture<Object> done = new CompletableFuture<>();
    enqueue(new Task(true, () -> true, () -> { }, done));
    Object _ = world.kernel().await(done);
  }

  private CompletableFuture<Object> ask(boolean isWrite, Supplier<Object> work, Runnable inPart) {
    if (isWrite && (failed || conditions.space() == DiskConditions.Space.NONE)) {
      fail();
      return noSpace();
    }
    CompletableFuture<Object> done = new CompletableFuture<>();
    enqueue(new Task(isWrite, work, inPart, done));
    return done;
  }

  private void enqueue(Task task) {
    if (mounted) {
      tasks.add(task);
      if (tasks.size() == 1) {
        doNextLater();
      }
    }
  }

  private void fail() {
    if (!failed) {
      failed = true;
      long before = crashes;
      world.after(Duration.ofNanos(random.nextLong(LONGEST_STOP.toNanos())), () -> {
        if (crashes == before) {
          onFailure.run();
        }
      });
    }
  }

  private CompletableFuture<Object> noSpace() {
    return CompletableFuture.failedFuture(new IOException("no space left on the disk of " + name));
  }

  private void doNextLater() {
    boolean isWrite = tasks.getFirst().isWrite;
    if (isWrite && syncedTasks == 0 && world.nowNanos() < nextSyncNanos) {
      unlessCrashed(nextSyncNanos - world.nowNanos(), this::doNextLater);
    } else {
      unlessCrashed((isWrite ? conditions.write() : conditions.read()).nanos(random) + maybeSync(), this::doNext);
    }
  }

  private void unlessCrashed(long delayNanos, Runnable action) {
    long before = crashes;
    afterDelayAndThaw(delayNanos, () -> {
      if (crashes == before) {
        action.run();
      }
    });
  }

  /** The extra time of a slow sync, which serves all tasks that wait by now. */
  private long maybeSync() {
    if (syncedTasks > 0 || !tasks.getFirst().isWrite) {
      return 0;
    }
    syncedTasks = tasks.size();
    long nanos = syncNanos.getAsLong();
    commitDelayNanos = CommitDelay.nanosAfter(nanos);
    return nanos;
  }

  private void doNext() {
    if (syncedTasks == 1) {
      nextSyncNanos = world.nowNanos() + commitDelayNanos;
    }
    syncedTasks = Math.max(0, syncedTasks - 1);
    Task task = tasks.removeFirst();
    if (!tasks.isEmpty()) {
      doNextLater();
    }
    try {
      boolean _ = task.done.complete(task.work.get());
    } catch (RuntimeException failed) {
      boolean _ = task.done.completeExceptionally(failed);
    }
  }

  // Journals

  private JournalRecords journal(String persistenceId) {
    return journals.computeIfAbsent(persistenceId, _ -> new JournalRecords());
  }

  CompletableFuture<Object> append(String persistenceId, long sequenceNr, Object event) {
    Records.Stored stored = codec.encode(event);
    world.trace().fact(stored.bytes().length);
    return ask(true, () -> {
      journal(persistenceId).append(sequenceNr, stored);
      if (event instanceof RaftLogEvent raft) {
        note(persistenceId, raft);
      }
      if (world.trace().isRead()) {
        world.line("disk of %s holds %s %d: %s", name, persistenceId, sequenceNr, event);
      }
      return stored;
    }, () -> journal(persistenceId).tear(sequenceNr, stored));
  }

  /** Fails the run if an event does not fit the log on the disk. Then it should not have been written. */
  private void note(String persistenceId, RaftLogEvent event) {
    try {
      durable(persistenceId).on(event);
    } catch (BrokenInvariant broken) {
      world.fail(broken);
    }
  }

  /** Every recovery reads this, even if there are no events to replay. It waits for earlier writes, so it fails if they fail. */
  CompletableFuture<Object> highestSequenceNr(String persistenceId) {
    return failed ? noSpace() : read(() -> {
      recoverDurable(persistenceId);
      return journal(persistenceId).highestSequenceNr();
    });
  }

  CompletableFuture<Object> deleteUpTo(String persistenceId, long sequenceNr) {
    return write(() -> {
      journal(persistenceId).deleteUpTo(sequenceNr);
      return sequenceNr;
    });
  }

  /** Reads events in order, and passes each one to the reader, decoded. */
  CompletableFuture<Object> replay(String persistenceId, long from, long to, long max, BiConsumer<Long, Object> reader) {
    return read(() -> {
      journal(persistenceId).between(from, to).entrySet().stream().limit(max)
          .forEach(entry -> reader.accept(entry.getKey(), codec.decode(entry.getValue())));
      return max;
    });
  }

  /**
   * Computes the durable state again from the disk. It may differ from the state after the last write, because a snapshot may replace more than
   * the log after it.
   */
  private void recoverDurable(String persistenceId) {
    DurableReplica replica = durable(persistenceId);
    replica.forget();
    long after = newest(persistenceId, SnapshotSelectionCriteria.latest()).map(saved -> {
      if (codec.decode(saved.header) instanceof SnapshotHeader header) {
        replica.on(header);
      }
      return saved.metadata.sequenceNr();
    }).orElse(0L);
    journal(persistenceId).between(after + 1, Long.MAX_VALUE).values().forEach(stored -> {
      if (codec.decode(stored) instanceof RaftLogEvent event) {
        replica.on(event);
      }
    });
  }

  // Snapshots

  CompletableFuture<Object> save(SnapshotMetadata metadata, Object snapshot) {
    StreamedSnapshot streamed = snapshot instanceof StreamedSnapshot bulky ? bulky : new StreamedSnapshot(snapshot, _ -> { });
    return streamed.content() instanceof SpilledContent ? spillAndSave(metadata, streamed) : saveWithFiles(metadata, streamed);
  }

  /** The fiber stands for the snapshot's thread. */
  private CompletableFuture<Object> spillAndSave(SnapshotMetadata metadata, StreamedSnapshot snapshot) {
    CompletableFuture<CompletableFuture<Object>> spilled = new CompletableFuture<>();
    CompletableFuture<Object> saved = spilled.thenCompose(saving -> saving);
    if (mounted) {
      long before = crashes;
      world.kernel().go("spill", () -> {
        if (crashes == before) {
          spilled.complete(saveWithFiles(metadata, snapshot));
        }
      });
      spills.merge(metadata.persistenceId(), saved, CompletableFuture::allOf);
    }
    return saved;
  }

  private CompletableFuture<Object> saveWithFiles(SnapshotMetadata metadata, StreamedSnapshot snapshot) {
    try {
      Optional<SnapshotFiles> files = snapshot.content().files();
      Optional<SimulatedFolder> folder = files.isPresent() ? Optional.of(records.keep(files.get())) : Optional.empty();
      return publish(new SavedSnapshot(metadata, codec.encode(snapshot.header()), bytesOf(snapshot), folder));
    } catch (IOException | IOError failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private CompletableFuture<Object> publish(SavedSnapshot saved) {
    SnapshotMetadata metadata = saved.metadata;
    world.trace().fact(saved.content.length);
    if (conditions.space() == DiskConditions.Space.NONE) {
      return noSpace();   // some space is reserved for the log, so only the snapshot fails
    }
    return write(() -> {
      snapshots.computeIfAbsent(metadata.persistenceId(), _ -> new TreeMap<>()).put(metadata.sequenceNr(), saved);
      world.line("disk of %s holds a snapshot of %s up to %d", name, metadata.persistenceId(), metadata.sequenceNr());
      return saved;
    });
  }

  private static byte[] bytesOf(StreamedSnapshot snapshot) {
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      snapshot.content().writeTo(bytes);
      return bytes.toByteArray();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  CompletableFuture<Object> load(String persistenceId, SnapshotSelectionCriteria criteria) {
    return read(() -> newest(persistenceId, criteria).map(saved ->
        SelectedSnapshot.create(saved.metadata,
            new StreamedSnapshot(codec.decode(saved.header), content(saved)))));
  }

  /** Waits for earlier spills, like the real snapshot store. */
  CompletableFuture<Object> delete(String persistenceId, SnapshotSelectionCriteria criteria) {
    return spills.getOrDefault(persistenceId, CompletableFuture.completedFuture(null)).handle((_, _) -> true)
        .thenCompose(_ -> deleteNow(persistenceId, criteria));
  }

  /** Writes only if there is something to delete. Pekko tries to delete every snapshot that could not be saved. */
  private CompletableFuture<Object> deleteNow(String persistenceId, SnapshotSelectionCriteria criteria) {
    return newest(persistenceId, criteria).isEmpty() ? read(() -> false) : write(() -> {
      Collection<SavedSnapshot> all = snapshots.computeIfAbsent(persistenceId, _ -> new TreeMap<>()).values();
      all.stream().filter(saved -> matches(criteria, saved.metadata)).forEach(saved -> saved.folder.ifPresent(SimulatedFolder::delete));
      return all.removeIf(saved -> matches(criteria, saved.metadata));
    });
  }

  /** By persistence id, the number of snapshots with files. */
  Map<String, Long> folderCounts() {
    Map<String, Long> counts = new TreeMap<>();
    snapshots.forEach((id, all) -> counts.put(id, all.values().stream().filter(saved -> saved.folder.isPresent()).count()));
    return counts;
  }

  /** Reads events of a journal, to send them to other nodes. This takes no time. */
  public List<Object> read(String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return journal(persistenceId).between(fromSequenceNr, toSequenceNr).values().stream().map(codec::decode).toList();
  }

  /** Reads the content of a snapshot, to send it to other nodes. This takes no time. */
  public Optional<StoredContent> find(String persistenceId, long sequenceNr) {
    return Optional.ofNullable(snapshots.computeIfAbsent(persistenceId, _ -> new TreeMap<>()).get(sequenceNr)).map(Disk::content);
  }

  /**
   * What a replica would recover from if its node lost power now. This takes no time. Its files are copies on a disk that does not fail.
   *
   * @param skippedBytes the snapshot's content begins after so many bytes
   */
  public SavedHistory historyOf(String persistenceId, int skippedBytes) {
    SimulatedRecords other = new Disk(world, "a copy of " + name, new SplittableRandom(0)).records;
    Optional<SavedSnapshot> latest = newest(persistenceId, SnapshotSelectionCriteria.latest()).map(saved ->
        new SavedSnapshot(saved.metadata, saved.header, Arrays.copyOfRange(saved.content, skippedBytes, saved.content.length),
            saved.folder.map(folder -> folder.copyTo(other))));
    List<Object> events = read(persistenceId, latest.map(saved -> saved.metadata.sequenceNr()).orElse(0L) + 1, Long.MAX_VALUE);
    return new SavedHistory() {
      @Override
      public Optional<StreamedSnapshot> snapshot() {
        return latest.map(saved -> new StreamedSnapshot(codec.decode(saved.header), content(saved)));
      }

      @Override
      public void forEachEvent(Consumer<Object> reader) {
        events.forEach(reader);
      }
    };
  }

  private static StoredContent content(SavedSnapshot saved) {
    MemorySnapshotSpool memory = new MemorySnapshotSpool();
    try {
      long _ = memory.write(0, saved.content);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return saved.folder.isPresent() ? new ContentWithFiles(memory.content(), saved.folder.get()) : memory.content();
  }

  private Optional<SavedSnapshot> newest(String persistenceId, SnapshotSelectionCriteria criteria) {
    return snapshots.computeIfAbsent(persistenceId, _ -> new TreeMap<>()).descendingMap().values().stream()
        .filter(saved -> matches(criteria, saved.metadata)).findFirst();
  }

  private static boolean matches(SnapshotSelectionCriteria criteria, SnapshotMetadata metadata) {
    return metadata.sequenceNr() <= criteria.maxSequenceNr() && metadata.sequenceNr() >= criteria.minSequenceNr();
  }
}
