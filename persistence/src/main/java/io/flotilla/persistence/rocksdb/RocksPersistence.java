package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.DurableRecord;
import io.flotilla.persistence.JournalArchive;
import io.flotilla.persistence.SnapshotArchive;
import io.flotilla.persistence.rocksdb.PersistenceSettings.BlobUse;
import io.flotilla.settings.SettingsReader;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.serialization.SerializationExtension;

/**
 * The actor system's database, shared by its journal and its snapshot store. It is opened on first use, and closed after the system has
 * terminated. A node opens it before it starts any actor. So the node does not start if its folder is refused.
 */
public final class RocksPersistence implements Extension {
  private static final String WRITER_DISPATCHER = "flotilla.persistence.journal-dispatcher";
  private static final String BLOCKING_DISPATCHER = "pekko.actor.default-blocking-io-dispatcher";
  private static final Duration LOOK_AT_DISK_EVERY = Duration.ofMillis(250);

  private final DiskReserves reserves;
  private final BlobUse blobUse;
  private final RocksDatabase database;
  private final GroupSyncWriter writer;
  private final JournalStore journal;
  private final TieredJournal events;
  private final JournalSpace space;
  private final RocksRecords records;
  private final SnapshotStore snapshots;
  private final DurableRecord nodeRecord;
  private final QuarantineStore quarantine;
  private final JournalArchive journalArchive = new Archive();
  private volatile IntSupplier folderLevel = () -> 0;

  private RocksPersistence(ExtendedActorSystem system) {
    PersistenceSettings settings = PersistenceSettings.from(system.settings().config());
    reserves = DiskReserves.open(settings);
    DiskReserve reserve = reserves.ofDatabase();
    blobUse = PersistenceSettings.blobUse(system.settings().config());
    JournalFiles files = JournalFiles.open(settings, PersistenceSettings.segmentBytes(system.settings().config()),
        PersistenceSettings.wantsDirectIo(system.settings().config()));
    database = files.database();
    system.registerOnTermination(files::close);
    String oldHistorySuffix = SettingsReader.of(system.settings().config()).anyText(Format1Collisions.SUFFIX_KEY);
    new Format1Conversion(database, reserve).run(oldHistorySuffix);
    writer = new GroupSyncWriter(database, system.dispatchers().lookup(WRITER_DISPATCHER));
    journal = new JournalStore(database, writer, files.segments());
    events = new TieredJournal(journal, files.segments(), writer, SerializationExtension.get(system),
        () -> folderLevel.getAsInt() >= TieredJournal.LEVEL);
    space = new JournalSpace(database, journal, events, reserves, system.dispatchers().lookup(BLOCKING_DISPATCHER));
    records = new RocksRecords(database.directory(), PersistenceSettings.cacheBytes(system.settings().config()), reserve);
    system.registerOnTermination(records::close);
    system.scheduler().scheduleWithFixedDelay(Duration.ZERO, LOOK_AT_DISK_EVERY, this::lookAtDisk,
        system.dispatchers().lookup(BLOCKING_DISPATCHER));
    snapshots = new SnapshotStore(database, reserve, writer,
        new SnapshotFolders(records, system.dispatchers().lookup(BLOCKING_DISPATCHER)));
    nodeRecord = new NodeRecordStore(database, writer);
    quarantine = new QuarantineStore(files, writer, reserve.folder());
  }

  /**
   * Returns the database of a system, and opens it if necessary.
   *
   * @throws IllegalArgumentException a setting under {@code flotilla.persistence} is invalid
   * @throws IllegalStateException the database has data of format 1 that cannot be converted. The message gives the remedy
   * @throws io.flotilla.persistence.CorruptedDataException a file of the database is damaged
   * @throws java.io.UncheckedIOException the folder cannot be used, or another process uses it
   */
  public static RocksPersistence get(ClassicActorSystemProvider system) {
    return Id.INSTANCE.get(system);
  }

  /** Read access to the events that this system's journal has written. */
  public JournalArchive journalArchive() {
    return journalArchive;
  }

  /** Read access to the snapshots that this system's snapshot store has saved. */
  public SnapshotArchive snapshotArchive() {
    return snapshots;
  }

  /** The node's own record. */
  public DurableRecord nodeRecord() {
    return nodeRecord;
  }

  /** Whether each disk has space for more data. If not, accept only commands that free space. Does not access the disk. */
  public boolean hasRoom() {
    return reserves.hasRoom();
  }

  /** Completed with the cause when a write fails. After that nothing is written until another actor system opens the database. */
  public CompletionStage<RuntimeException> failure() {
    return writer.failure();
  }

  /** Adds a listener for the nanoseconds that each write has taken with its sync. It must not block. */
  public void reportSyncsTo(LongConsumer listener) {
    writer.reportSyncsTo(listener);
  }

  private void lookAtDisk() {
    reserves.look();
    records.followRoom();
    space.tidy();
    try {
      database.useBlobFiles(blobUse.isOnAt(folderLevel.getAsInt()), reserves.ofDatabase().hasRoom());
    } catch (UncheckedIOException | IllegalStateException e) {
      RocksOptions.LOG.debug("The database has not saved its options: {}", e.toString());
    }
  }

  /** Lets the database use the kinds of files that the level of a node's folder allows. */
  public void follow(IntSupplier level) {
    folderLevel = level;
  }

  TieredJournal events() {
    return events;
  }

  JournalStore journal() {
    return journal;
  }

  public QuarantineStore quarantine() {
    return quarantine;
  }

  DiskReserves reserves() {
    return reserves;
  }

  JournalSpace space() {
    return space;
  }

  RocksRecords records() {
    return records;
  }

  SnapshotStore snapshots() {
    return snapshots;
  }

  private final class Archive implements JournalArchive {
    @Override
    public List<Object> read(String persistenceId, long fromSequenceNr, long toSequenceNr) {
      List<Object> found = new ArrayList<>();
      events.replay(persistenceId, fromSequenceNr, toSequenceNr, Long.MAX_VALUE, event -> found.add(event.payload()));
      return found;
    }

    /** Holds only one event at a time. */
    @Override
    public void forEach(String persistenceId, long fromSequenceNr, long toSequenceNr, ObjLongConsumer<Object> visitor) {
      events.replay(persistenceId, fromSequenceNr, toSequenceNr, Long.MAX_VALUE,
          event -> visitor.accept(event.payload(), event.sequenceNr()));
    }
  }

  private static final class Id extends AbstractExtensionId<RocksPersistence> {
    static final Id INSTANCE = new Id();

    @Override
    public RocksPersistence createExtension(ExtendedActorSystem system) {
      return new RocksPersistence(system);
    }
  }
}
