package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.ChangesQuery;
import io.flotilla.kv.CopyPage;
import io.flotilla.kv.DividedBatch;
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
import io.flotilla.kv.StoreStatistics;
import io.flotilla.kv.WriteCommand;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private static final byte[] EXPIRE_LEASES = KvCommand.CODEC.encode(new KvCommand.ExpireLeases());
  /** A group with leases writes an entry at least this often. Only entries save the time, so a restart of all nodes loses the time since then. */
  private static final long SAVE_TIME_MILLIS = 10_000;

  private final Supplier<TreeStore> stores;
  private final Ownership initial;
  private final UsedKeys used = new UsedKeys();
  /** The readers of parked queries, by the identity of their bytes. This is only a cache. */
  private final Map<Object, ChangesReader> parked = new WeakHashMap<>();
  private Store store;
  private Sessions sessions;
  private Moves moves;

  /**
   * Creates the state machine of a group. In a new cluster, {@link ShardMap#FIRST_GROUP} serves all keys.
   *
   * @param generation 0 for the first groups of a cluster, otherwise the registry's number when the group was added. Moves with lower numbers
   *     were meant for an earlier group with the same id
   */
  public KvStateMachine(String groupId, long generation) {
    this(groupId, generation, TreeStore::new);
  }

  /** Creates a state machine whose records are in a store from {@code stores}. */
  KvStateMachine(String groupId, long generation, Supplier<TreeStore> stores) {
    this.stores = stores;
    boolean isFirst = groupId.equals(ShardMap.FIRST_GROUP) && generation == 0;
    initial = new Ownership(isFirst ? Phase.SERVING : Phase.ABSENT, generation, ShardMap.FIRST_GROUP);
    clear();
  }

  private void clear() {
    store = new Store(stores.get(), initial);
    sessions = new Sessions();
    moves = new Moves(store, sessions);
    parked.clear();
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    KvCommand decoded;
    try {
      decoded = KvCommand.CODEC.decode(command);
    } catch (MalformedException e) {
      return KvResult.CODEC.encode(new Invalid(e.getMessage()));
    }
    store.revisions.setTime(timeMillis);
    return switch (decoded) {
      case WriteCommand write -> once(write, timeMillis, () -> KvResult.CODEC.encode(execute(write, index)));
      case DividedBatch(var batch, var refusal) -> once(batch, timeMillis, () -> KvResult.CODEC.encode(refusal));
      case KvCommand.ExpireLeases _ -> KvResult.CODEC.encode(store.expireLeases());
      case MoveCommand move -> {
        parked.clear();
        yield MoveState.CODEC.encode(moves.apply(move));
      }
    };
  }

  /** Only the group that serves the first key decides about a write. That group has the sessions of all groups that served the key before. */
  private byte[] once(WriteCommand command, long timeMillis, Supplier<byte[]> decide) {
    List<Key> keys = command.write().keys();
    if (keys.isEmpty()) {
      return KvResult.CODEC.encode(new Invalid("a batch must have at least one write"));
    }
    Ownership ownership = store.ranges.of(keys.getFirst().utf8());
    // The session must not store a redirection. Otherwise the group that serves the key would get it with the sessions, and repeat it.
    return ownership.isServed() ? sessions.once(command, timeMillis, decide) : KvResult.CODEC.encode(new KvResult.Elsewhere(ownership.other()));
  }

  /** The session stores a failure like any reply. Otherwise a delayed copy of the write could be applied after its client was told that it failed. */
  private KvReply execute(WriteCommand command, long index) {
    used.add(command.write().firstKey());
    try {
      return store.apply(command);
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
      return Optional.of(KvResult.CODEC.encode(new Invalid(e.getMessage())));
    }
    return switch (decoded) {
      case KvRequest.Read read -> Optional.of(KvResult.CODEC.encode(read(read)));
      case ChangesQuery changes -> changes(query, new ChangesReader(store, changes));
      case StoreStatistics.Query _ -> Optional.of(StoreStatistics.CODEC.encode(store.statistics()));
      case MoveQuery.GetState(var range) -> Optional.of(MoveState.CODEC.encode(moves.stateOf(range)));
      case MoveQuery.AwaitOwner(var key) -> Optional.of(store.ranges.of(key))
          .filter(ownership -> ownership.phase() != Phase.TAKING_OVER)
          .map(ownership -> MoveState.CODEC.encode(new MoveState(ownership, Optional.empty())));
      case MoveQuery.ReadPage page -> Optional.of(CopyPage.CODEC.encode(moves.read(page)));
      case MoveQuery.Measure(var range) -> Optional.of(RangeSize.CODEC.encode(RangeSample.of(store.records.store(), range).size()));
      case MoveQuery.MeasureShards shards -> Optional.of(GroupLoad.CODEC.encode(used.loadOf(shards, store.records.store())));
    };
  }

  private Optional<byte[]> changes(byte[] query, ChangesReader reader) {
    Optional<ChangesQuery.Reply> reply = reader.maybeAnswer();
    if (reply.isEmpty()) {
      parked.put(query, reader);
    }
    return reply.map(ChangesQuery.Reply.CODEC::encode);
  }

  private KvResult read(KvRequest.Read read) {
    byte[] first = read.firstKey();
    Ownership ownership = store.ranges.of(first);
    if (!ownership.isServed()) {
      return new KvResult.Elsewhere(ownership.other());
    }
    used.add(first);
    return store.read(read);
  }

  @Override
  public Optional<Alarm> alarm() {
    long latestMillis = store.revisions.timeMillis() + SAVE_TIME_MILLIS;
    return store.leases.nextToExpire().map(lease -> new Alarm(Math.min(lease.deadlineMillis(), latestMillis), EXPIRE_LEASES));
  }

  @Override
  public SnapshotContent snapshot() {
    return SnapshotFormat.contentOf(store, sessions, moves);
  }

  /** {@inheritDoc} The old state is released first, so that two states are never in memory. */
  @Override
  public void restore(InputStream content) throws IOException {
    clear();
    try {
      SnapshotFormat.read(content, store, sessions, moves);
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
    return store.sizeBytes() + sessions.sizeBytes();
  }
}
