package io.flotilla.raft.machine;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The side of a state machine that can keep its records on disk. The latest changes are in a tree in memory, and a snapshot
 * <em>spills</em> them into a database. Each replica decides for itself when to begin, so no reply may depend on it.
 *
 * <p>Calls come one at a time, together with those of the {@link StateMachine}. Once the machine is on disk, they come from
 * threads that may block, except as {@link #answersFromMemory} and {@link #appliesFromMemory} allow. A failed read must throw an
 * {@link java.io.IOError}, which ends this run of the replica. An exception would leave a command without effect on this replica only.
 */
public interface Spilling {
  /**
   * Where the records are. The trees count towards {@link StateMachine#sizeBytes}, and the database does not.
   *
   * @param maySpill false while the group is at a level whose older programs could not read the snapshot
   * @param isOnDisk true from the first {@link #freeze} on, and after a snapshot with files was restored
   * @param treeBytes memory that the next spill would free
   * @param frozenBytes memory of the trees whose spill has begun, or has failed
   * @param needsSnapshot whether a snapshot would free space on the disk, or save a restart the work of {@link #spillNow}
   */
  record Usage(boolean maySpill, boolean isOnDisk, long treeBytes, long frozenBytes, long diskBytes, boolean needsSnapshot) {
    public static final Usage NONE = new Usage(false, false, 0, 0, 0, false);

    public Usage needingSnapshot() {
      return new Usage(maySpill, isOnDisk, treeBytes, frozenBytes, diskBytes, true);
    }
  }

  /** Writes the frozen trees, on the snapshot's thread, while further commands are applied. */
  @FunctionalInterface
  interface Spill {
    /** Returns the records as of the freeze. After a failure the trees stay, and the next spill writes them too. */
    SnapshotFiles write() throws IOException;

    /** The same spill with a step of the database's compaction, whose result the listener gets. */
    default Spill compacting(Consumer<CompactionStep> listener) {
      return this;
    }
  }

  /** This call must be quick, and must not block. */
  Usage usage();

  /** Whether the query is certain to be answered quickly and without the disk. It then needs no other thread. Must not block. */
  default boolean answersFromMemory(byte[] query) {
    return false;
  }

  /** The same for a command. The answer must also hold after other commands for which it is true. */
  default boolean appliesFromMemory(byte[] command) {
    return false;
  }

  /** Freezes the tree, and begins an empty one. From now on, {@link StateMachine#snapshot} leaves out the records. */
  Spill freeze(RecordDatabases databases);

  /**
   * Writes all trees of a machine on disk to its database, on this thread and without a snapshot. Waits for a spill in
   * progress. One that has not begun will fail, because the database is then ahead of its snapshot.
   */
  void spillNow(RecordDatabases databases) throws IOException;

  /** Gives the next {@link StateMachine#restore} the files of its snapshot. */
  void restoreWith(SnapshotFiles files);

  /** Closes the database. This is the last call. */
  void close();

  /** Restores any state machine from a saved snapshot. */
  static void restore(StateMachine machine, StoredContent snapshot) throws IOException {
    Optional<SnapshotFiles> files = snapshot.files();
    if (files.isPresent()) {
      machine.spilling().orElseThrow(() -> new IOException("the snapshot has files, which this state machine cannot use"))
          .restoreWith(files.get());
    }
    try (InputStream in = snapshot.open(0)) {
      machine.restore(in);
    }
  }
}
