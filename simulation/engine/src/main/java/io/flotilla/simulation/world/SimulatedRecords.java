package io.flotilla.simulation.world;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.io.ByteArrayOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The part of a {@link Disk} on which replicas keep records. A spill runs in a fiber, and each of its steps is a write of the
 * disk. So replicas go on between these steps, and a crash can come after any of them. A read cannot wait, so its time delays
 * the node's next blocking call. As on a real node, only the folders of saved snapshots outlast a crash.
 */
public final class SimulatedRecords {
  /** The steps of a spill, then those of a leader's snapshot, then those that both may need. */
  public enum Step { CREATE, CLEAR, WRITE, CHECKPOINT, RECEIVE, APPEND, VERIFY, KEEP, OPEN }

  private static final long CAPACITY_BYTES = 1L << 30;
  private static final int CALLS_PER_RANDOM_FAILURE = 10;

  private final World world;
  private final Disk disk;
  private final String name;
  private final RandomGenerator random;
  private final List<SimulatedDatabase> databases = new ArrayList<>();
  /** The checkpoints and arriving files that no snapshot has taken yet. */
  private final List<Object> looseFolders = new ArrayList<>();
  private final Map<Step, Integer> steps = new EnumMap<>(Step.class);
  private long crashes;
  private long unpaidReadNanos;
  private long mayFailUntilNanos;
  private boolean failsNextRead;
  private boolean isDamaged;

  SimulatedRecords(World world, Disk disk, String name, RandomGenerator random) {
    this.world = world;
    this.disk = disk;
    this.name = name;
    this.random = random;
  }

  /** The place for one replica, until the node's next crash. */
  public RecordDatabases databasesOf(String persistenceId) {
    long before = crashes;
    return new RecordDatabases() {
      @Override
      public RecordDatabase create() throws IOException {
        if (crashes != before) {
          throw misuse(name + " has crashed");
        }
        spill(Step.CREATE, List.of());
        return open(persistenceId, new CopyOnWriteTree<>());
      }

      @Override
      public Incoming receive() throws IOException {
        store(Step.RECEIVE);
        return new IncomingFiles(persistenceId);
      }
    };
  }

  /** How much more the disk can take. */
  public long roomBytes() {
    return disk.hasRoom() ? CAPACITY_BYTES - databases.stream().mapToLong(RecordDatabase::sizeBytes).sum() : 0;
  }

  // For scenarios

  /** How often the disk has completed this step. */
  public int count(Step step) {
    return steps.getOrDefault(step, 0);
  }

  /** Whether a replica of the node has a database. */
  public boolean isInUse() {
    return !databases.isEmpty();
  }

  /** Lets at most one read or one step of a spill fail within this time. */
  public void mayFailWithin(Duration time) {
    mayFailUntilNanos = world.nowNanos() + time.toNanos();
  }

  /** The node's next blocking call, such as a command on these records, takes this much longer. */
  public void delayNextCall(Duration time) {
    unpaidReadNanos += time.toNanos();
  }

  public void failNextRead() {
    failsNextRead = true;
  }

  /** From now on, all calls of the databases find a damaged file, until the data is lost. */
  public void damage() {
    world.event("a file with records of %s is damaged", name);
    isDamaged = true;
  }

  /** What takes space although no replica needs it. Spills and transfers in progress count too. */
  List<String> leftovers() {
    List<String> found = new ArrayList<>();
    if (!looseFolders.isEmpty()) {
      found.add("%s has %d folders without a snapshot".formatted(name, looseFolders.size()));
    }
    Map<String, Integer> open = new TreeMap<>();
    for (SimulatedDatabase database : databases) {
      String id = database.persistenceId();
      boolean isErased = disk.journalBytes(id) == 0 && disk.snapshotBytes(id) == 0;
      if (open.merge(id, 1, Integer::sum) > 1 || isErased || database.readers() != 0) {
        found.add("%s has a database that it no longer needs, or %d open readers".formatted(id, database.readers()));
      }
    }
    disk.folderCounts().forEach((id, folders) -> {
      if (folders > open.getOrDefault(id, 0)) {
        found.add("%s has %d folders of snapshots, and %d databases".formatted(id, folders, open.getOrDefault(id, 0)));
      }
    });
    return found;
  }

  // For the disk

  void onCrash() {
    crashes++;
    databases.clear();
    looseFolders.clear();
    unpaidReadNanos = 0;
  }

  void onLost() {
    isDamaged = false;
  }

  /** A snapshot takes these files over. */
  SimulatedFolder keep(SnapshotFiles files) throws IOException {
    SimulatedFolder folder = (SimulatedFolder) files;
    looseFolders.remove(folder);
    folder.requireExisting();
    onDone(Step.KEEP);
    return folder;
  }

  /** The time of the reads since the previous call. */
  long takeReadNanos() {
    long nanos = unpaidReadNanos;
    unpaidReadNanos = 0;
    return nanos;
  }

  // For databases and folders

  RecordDatabase open(String persistenceId, CopyOnWriteTree<byte[]> records) {
    requireBlocking();
    databases.add(new SimulatedDatabase(this, persistenceId, records));
    onDone(Step.OPEN);
    return databases.getLast();
  }

  void onClosed(SimulatedDatabase database) {
    if (databases.remove(database)) {
      requireBlocking();
    }
  }

  SimulatedFolder checkpoint(String persistenceId, CopyOnWriteTree<byte[]> records) {
    SimulatedFolder folder = new SimulatedFolder(this, persistenceId, records);
    looseFolders.add(folder);
    return folder;
  }

  void onRead() {
    if (world.isLooking()) {
      return;
    }
    requireBlocking();
    requireIntact();
    unpaidReadNanos += disk.conditions().read().nanos(random);
    if (failsNextRead || failsAtRandom()) {
      failsNextRead = false;
      throw new IOError(failure("read"));
    }
  }

  /** Waits for the disk, and makes the changes. If it fails, it has made some of them. */
  void spill(Step step, List<Runnable> changes) throws IOException {
    disk.awaitWrite();
    requireIntact();
    boolean fails = isFull() || failsAtRandom();
    changes.subList(0, fails ? random.nextInt(changes.size() + 1) : changes.size()).forEach(Runnable::run);
    if (fails) {
      throw failure("write");
    }
    onDone(step);
  }

  /** A step of a leader's snapshot. The blocking call around it has taken the time. */
  private void store(Step step) throws IOException {
    requireBlocking();
    if (isFull()) {
      throw failure("write");
    }
    onDone(step);
  }

  /** The law DiskOffDispatcher. */
  void requireBlocking() {
    world.check(world.kernel().mayBlock(), "DiskOffDispatcher", "%s uses its records on disk in the thread of an actor", name);
  }

  private void requireIntact() {
    if (isDamaged) {
      throw new IOError(new CorruptedDataException("A file with records of %s is damaged".formatted(name)));
    }
  }

  private boolean isFull() {
    return disk.conditions().space() == DiskConditions.Space.NONE;
  }

  private boolean failsAtRandom() {
    boolean fails = world.nowNanos() < mayFailUntilNanos && random.nextInt(CALLS_PER_RANDOM_FAILURE) == 0;
    if (fails) {
      mayFailUntilNanos = 0;
    }
    return fails;
  }

  private IOException failure(String call) {
    world.event("disk of %s fails to %s records", name, call);
    return new IOException("the disk of %s cannot %s records".formatted(name, call));
  }

  /** A failure that no disk causes. If a replica stops because of it, the cause makes the run fail. */
  static IOException misuse(String message) {
    return new IOException(new IllegalStateException(message));
  }

  private void onDone(Step step) {
    steps.merge(step, 1, Integer::sum);
    world.line("records of %s: %s", name, step);
  }

  private final class IncomingFiles implements RecordDatabases.Incoming {
    private final String persistenceId;
    private final SortedMap<String, ByteArrayOutputStream> files = new TreeMap<>();
    private Optional<SimulatedFolder> finished = Optional.empty();

    IncomingFiles(String persistenceId) {
      this.persistenceId = persistenceId;
      looseFolders.add(this);
    }

    @Override
    public void append(String file, byte[] bytes) throws IOException {
      if (file.contains("/")) {
        throw misuse("no database has a file " + file);
      }
      store(Step.APPEND);
      files.computeIfAbsent(file, _ -> new ByteArrayOutputStream()).writeBytes(bytes);
    }

    @Override
    public SnapshotFiles finish() throws IOException {
      store(Step.VERIFY);
      if (!looseFolders.remove(this)) {
        throw misuse("the arriving files of " + persistenceId + " are deleted");
      }
      SortedMap<String, byte[]> arrived = new TreeMap<>();
      files.forEach((file, bytes) -> arrived.put(file, bytes.toByteArray()));
      finished = Optional.of(checkpoint(persistenceId, RecordFiles.decode(arrived)));
      return finished.get();
    }

    @Override
    public void discard() {
      looseFolders.remove(this);
      finished.filter(looseFolders::remove).ifPresent(SimulatedFolder::delete);
    }
  }
}
