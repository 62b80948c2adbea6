package io.flotilla.kv.store;

import io.flotilla.cluster.client.KeptReply;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.BackupQuery;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.ChangesQuery;
import io.flotilla.kv.Claim;
import io.flotilla.kv.CopyPage;
import io.flotilla.kv.GroupLoad;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.Failed;
import io.flotilla.kv.KvReply.Invalid;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership;
import io.flotilla.kv.Ownership.Phase;
import io.flotilla.kv.RangeSize;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.StoreStatistics;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.VoteQuery;
import io.flotilla.kv.WriteChecksum;
import io.flotilla.kv.WriteCommand;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.CodecCheck;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.UnknownEntryException;
import io.flotilla.raft.machine.meter.Meters;
import io.flotilla.raft.machine.meter.Readings;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key-value store as a deterministic state machine. Its commands are encoded {@link KvCommand}s, its queries {@link KvQuery}s, and the
 * results of reads and writes {@link KvReply}s. The reply to malformed bytes is {@link Invalid}.
 */
public final class KvStateMachine implements StateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(KvStateMachine.class);
  private static final byte[] CHECK_DEADLINES = KvCommand.CODEC.encode(new KvCommand.CheckDeadlines());
  /** Overdue votes are reported again after this time. */
  private static final long REPORT_MILLIS = 250;
  /** A group with leases writes an entry at least this often. Only entries save the time, so a restart of all nodes loses the time since then. */
  private static final long SAVE_TIME_MILLIS = 10_000;

  private final Supplier<TreeStore> stores;
  private final Ownership initial;
  private final Runnable onOverdueVotes;
  private final ViewBudget views;
  private final UsedKeys used = new UsedKeys();
  /** The part of {@link #used} that other replicas do not see. */
  private final UsedKeys queried = new UsedKeys();
  /** The readers of parked queries, by the identity of their bytes. This is only a cache. */
  private final Map<Object, ChangesReader> parked = new WeakHashMap<>();
  private final Spilling spilling = new RecordsOnDisk();
  /** The files of the snapshot that is restored next. */
  private Optional<SnapshotFiles> files = Optional.empty();
  private Store store;
  private Sessions sessions;
  private Moves moves;
  private Votes votes;
  private WriteFreeze writeFreeze;
  private int level = Level.FIRST;
  /** Not a part of the replicated state. */
  private long reportedMillis;

  /**
   * Creates the state machine of a group. In a new cluster, {@link ShardMap#FIRST_GROUP} serves all keys.
   *
   * @param generation 0 for the first groups of a cluster, otherwise the registry's number when the group was added. Moves with lower numbers
   *     were meant for an earlier group with the same id
   * @param onOverdueVotes wakes the node's resolver. It must not block
   * @param views is shared by all replicas of the node
   */
  public KvStateMachine(String groupId, long generation, Runnable onOverdueVotes, ViewBudget views) {
    this(groupId, generation, onOverdueVotes, views, TreeStore::new);
  }

  /** Creates a state machine without a resolver, for a group that stands alone. */
  public KvStateMachine(String groupId, long generation) {
    this(groupId, generation, TreeStore::new);
  }

  /** Creates a state machine whose records are in a store from {@code stores}. */
  KvStateMachine(String groupId, long generation, Supplier<TreeStore> stores) {
    this(groupId, generation, () -> { }, ViewBudget.ofHeap(), stores);
  }

  private KvStateMachine(String groupId, long generation, Runnable onOverdueVotes, ViewBudget views,
      Supplier<TreeStore> stores) {
    this.views = views;
    this.onOverdueVotes = onOverdueVotes;
    this.stores = stores;
    boolean isFirst = groupId.equals(ShardMap.FIRST_GROUP) && generation == 0;
    initial = new Ownership(isFirst ? Phase.SERVING : Phase.ABSENT, generation, ShardMap.FIRST_GROUP);
    clear();
  }

  private void clear() {
    sessions = new Sessions();
    store = new Store(stores.get(), initial, sessions, () -> level);
    votes = new Votes(store, sessions, initial.number());
    moves = new Moves(store, sessions, votes);
    writeFreeze = new WriteFreeze(store, views);
    parked.clear();
  }

  /** The state for a tool that has replayed a log. It is outdated after {@link #restore}. */
  public ReplayedStore replayed() {
    return new ReplayedStore(store, moves, votes);
  }

  /** They are outdated after {@link #restore}. */
  public Meters meters() {
    return store.records.store().meters;
  }

  @Override
  public void useLevel(int next) {
    level = next;
  }

  @Override
  public CommandCheck commandCheck() {
    return new CodecCheck(KvCommand.CODEC, level, KvStateMachine::refusalOf);
  }

  private static byte[] refusalOf(MalformedException malformed) {
    return KvResult.CODEC.encode(new Invalid(malformed.getMessage()));
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    KvCommand decoded;
    try {
      decoded = KvCommand.CODEC.decode(command, level);
    } catch (MalformedException e) {
      UnknownEntryException.throwUnlessUnchecked(index, level, e.getMessage());
      return refusalOf(e);
    }
    store.revisions.setTime(timeMillis);
    store.keyLocks.expire();
    store.cacheHolds.expire();
    votes.expire();
    writeFreeze.expire();
    return switch (decoded) {
      case WriteCommand write -> once(write, checksumOf(write), timeMillis, () -> execute(write, Optional.empty(), index));
      case KvCommand.ClaimedWrite(var write, var claim) ->
          once(write, checksumOf(write), timeMillis, () -> execute(write, Optional.of(claim), index));
      case KvCommand.ClaimedRead(var read, var claim) -> KvResult.CODEC.encode(read(read, Optional.of(claim)));
      case KvCommand.Partial partial -> applyPartial(partial, OptionalInt.empty(), timeMillis);
      case KvCommand.WithChecksum(var checksum, var partial) -> applyPartial(partial, OptionalInt.of(checksum), timeMillis);
      case VoteCommand vote -> Vote.Reply.CODEC.encode(votes.apply(vote));
      case KvCommand.CheckDeadlines _ -> {
        if (nextReportMillis() < timeMillis) {
          reportedMillis = timeMillis;
          onOverdueVotes.run();
        }
        yield KvResult.CODEC.encode(store.expireLeases());
      }
      case KvCommand.RaiseRevision(var revision) -> {
        parked.clear();
        store.raiseRevision(revision);
        yield new byte[0];
      }
      case MoveCommand move -> {
        parked.clear();
        yield MoveState.CODEC.encode(moves.apply(move));
      }
      case BackupCommand backup -> {
        writeFreeze.apply(backup, index);
        yield BackupState.CODEC.encode(backupState());
      }
      case CacheHold.Take(var hold) -> CacheHold.Reply.CODEC.encode(store.cacheHolds.take(hold, store.keyLocks::hasWaitingWriter));
      case CacheHold.Release(var hold) -> {
        store.cacheHolds.release(hold);
        yield new byte[0];
      }
      case KvCommand.ChangeMeters(var change) -> {
        meters().apply(change);
        yield new byte[0];
      }
      case RestoreCommand restore -> {
        parked.clear();
        new Loader(store).apply(restore, backupState());
        yield BackupState.CODEC.encode(backupState());
      }
    };
  }

  private byte[] applyPartial(KvCommand.Partial command, OptionalInt checksum, long timeMillis) {
    return switch (command) {
      case KvCommand.Refuse(var write, var refusal) ->
          once(write, checksum, timeMillis, () -> votes.isPrepared(write.stamp()) ? new KvResult.TryLater() : refusal);
      case VoteCommand.Prepare prepare -> {
        used.add(prepare.batch().firstKey());
        yield Vote.Reply.CODEC.encode(votes.apply(prepare, checksum));
      }
    };
  }

  private OptionalInt checksumOf(WriteCommand command) {
    return level >= KeptReply.LEVEL ? OptionalInt.of(WriteChecksum.of(command.write())) : OptionalInt.empty();
  }

  private BackupState backupState() {
    BackupState.Contents contents = new BackupState.Contents(store.records.store().count(), store.leases.byId().size(),
        store.keyLocks.hasLockedWrites(), votes.hasOverdueWrites(), store.ranges.isMoving(), !store.cacheHolds.isEmpty());
    return new BackupState(level, store.revisions.latest(), store.ranges.served(KeyRange.ALL), contents, writeFreeze.current(),
        store.restore());
  }

  /** Only the group that serves the first key decides about a write. That group has the sessions of all groups that served the key before. */
  private byte[] once(WriteCommand command, OptionalInt checksum, long timeMillis, Supplier<KvResult> decide) {
    List<Key> keys = command.write().keys();
    if (keys.isEmpty()) {
      return KvResult.CODEC.encode(new Invalid("a batch must have at least one check or operation"));
    }
    Ownership ownership = store.ranges.of(keys.getFirst().utf8());
    return ownership.isServed() ? sessions.once(command, checksum, timeMillis, decide)
        : KvResult.CODEC.encode(new KvResult.Elsewhere(ownership.other()));
  }

  /** The session stores a failure like any reply. Otherwise a delayed copy of the write could be applied after its client was told that it failed. */
  private KvResult execute(WriteCommand command, Optional<Claim> claim, long index) {
    used.add(command.write().firstKey());
    try {
      return store.apply(command, claim);
    } catch (RuntimeException | AssertionError | StackOverflowError bug) {
      LOG.error("The write at index {} failed and has no effect", index, bug);
      return new Failed();
    }
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    ChangesReader known = parked.isEmpty() ? null : parked.remove(query);
    if (known != null) {
      return changes(query, known);
    }
    KvQuery decoded;
    try {
      decoded = KvQuery.CODEC.decode(query);
    } catch (MalformedException e) {
      return Optional.of(refusalOf(e));
    }
    return switch (decoded) {
      case KvRequest.Read read -> Optional.of(KvResult.CODEC.encode(read(read, Optional.empty())));
      case VoteQuery.ReadPart part -> Optional.of(Vote.Reply.CODEC.encode(votes.read(part)));
      case VoteQuery.AwaitTurn(var owner) -> store.keyLocks.isTurnOf(owner) ? Optional.of(new byte[0]) : Optional.empty();
      case VoteQuery.ListOverdue _ -> Optional.of(VoteQuery.Overdue.CODEC.encode(votes.overdue()));
      case BackupQuery.GetBackupState _ -> Optional.of(BackupState.CODEC.encode(backupState()));
      case BackupQuery.ReadCut page -> Optional.of(BackupQuery.Page.CODEC.encode(writeFreeze.read(page)));
      case CacheHold.AwaitWanted(var hold) -> store.cacheHolds.isUndisturbed(hold) ? Optional.empty() : Optional.of(new byte[0]);
      case ChangesQuery changes -> changes(query, new ChangesReader(store, changes));
      case StoreStatistics.Query _ -> Optional.of(StoreStatistics.CODEC.encode(store.statistics()));
      case KvQuery.GetMeters _ -> Optional.of(Readings.CODEC.encode(meters().readings()));
      case MoveQuery.GetState(var range) -> Optional.of(MoveState.CODEC.encode(moves.stateOf(range)));
      case MoveQuery.AwaitOwner(var key) -> Optional.of(store.ranges.of(key))
          .filter(ownership -> ownership.phase() != Phase.TAKING_OVER)
          .map(ownership -> MoveState.CODEC.encode(new MoveState(ownership, Optional.empty())));
      case MoveQuery.ReadPage page -> Optional.of(CopyPage.CODEC.encode(moves.read(page)));
      case MoveQuery.Measure(var range) -> Optional.of(RangeSize.CODEC.encode(RangeSample.of(store.records.store(), range).size()));
      // A closed group looks empty. Otherwise the planner would begin one move after another, which the group refuses.
      case MoveQuery.MeasureShards shards ->
          Optional.of(GroupLoad.CODEC.encode(used.loadOf(shards, store.isClosed() ? new TreeStore() : store.records.store())));
      case MoveQuery.MeasureReads(var shards) -> Optional.of(GroupLoad.CODEC.encode(queried.loadIfUsed(shards, store.records.store())));
    };
  }

  private Optional<byte[]> changes(byte[] query, ChangesReader reader) {
    Optional<ChangesQuery.Reply> reply = reader.maybeAnswer();
    if (reply.isEmpty()) {
      parked.put(query, reader);
    }
    return reply.map(ChangesQuery.Reply.CODEC::encode);
  }

  private KvResult read(KvRequest.Read read, Optional<Claim> claim) {
    byte[] first = read.firstKey();
    Ownership ownership = store.ranges.of(first);
    if (!ownership.isServed()) {
      return new KvResult.Elsewhere(ownership.other());
    }
    used.add(first);
    if (claim.isEmpty()) { // A read with a claim is in the log.
      queried.add(first);
    }
    return store.read(read, claim);
  }

  @Override
  public Optional<Alarm> alarm() {
    long latestMillis = store.revisions.timeMillis() + SAVE_TIME_MILLIS;
    long dueMillis = Math.min(nextReportMillis(), store.nextToExpire().map(lease -> Math.min(lease.deadlineMillis(), latestMillis)).orElse(Long.MAX_VALUE));
    dueMillis = Math.min(dueMillis, writeFreeze.dueMillis());
    dueMillis = Math.min(dueMillis, store.cacheHolds.dueMillis());
    return dueMillis == Long.MAX_VALUE ? Optional.empty() : Optional.of(new Alarm(dueMillis, CHECK_DEADLINES));
  }

  private long nextReportMillis() {
    return Math.max(votes.dueMillis().orElse(Long.MAX_VALUE), reportedMillis + REPORT_MILLIS);
  }

  @Override
  public void offerForCheck(StateParts parts) {
    CheckedParts.offer(parts, store, sessions, moves, votes, writeFreeze);
  }

  @Override
  public SnapshotContent snapshot() {
    return SnapshotFormat.contentOf(store, sessions, moves, votes, writeFreeze);
  }

  /** {@inheritDoc} The old state is released first, so that two states are never in memory. */
  @Override
  public void restore(InputStream content) throws IOException {
    Optional<SnapshotFiles> ofContent = files;
    files = Optional.empty();
    spilling.close();
    clear();
    try {
      SnapshotFormat.read(content, ofContent, store, sessions, moves, votes, writeFreeze);
    } catch (IllegalArgumentException invalidKey) {
      throw new IOException("Key-value snapshot is corrupted", invalidKey);
    }
  }

  /**
   * {@inheritDoc} Counts keys, values, leases, history, sessions and the objects around them. Does not count old values that a snapshot in progress
   * still needs. If every value changes during a snapshot, the memory doubles.
   */
  @Override
  public long sizeBytes() {
    return store.sizeBytes() + sessions.sizeBytes() + votes.sizeBytes() + writeFreeze.sizeBytes();
  }

  @Override
  public Optional<Spilling> spilling() {
    return Optional.of(spilling);
  }

  private final class RecordsOnDisk implements Spilling {
    @Override
    public Usage usage() {
      return store.records.store().usage(level > Level.FIRST);
    }

    @Override
    public Spill freeze(RecordDatabases databases) {
      return store.records.store().freeze(databases);
    }

    @Override
    public void spillNow(RecordDatabases databases) throws IOException {
      store.records.store().spillNow(databases);
    }

    @Override
    public void restoreWith(SnapshotFiles next) {
      files = Optional.of(next);
    }

    @Override
    public void close() {
      store.records.store().close();
    }
  }
}
