package io.flotilla.simulation.cluster;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.BackupQuery;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;

/** The law that the replicas of a store have equal records at one index, wherever they keep them. */
public final class SameRecords {
  /** The event of a run in which a replica in memory was compared with one on disk. */
  public static final String MIXED = "replicas in memory and on disk have the same records";

  private static final byte[] GET_STATE = KvQuery.CODEC.encode(new BackupQuery.GetBackupState());
  /** A comparison reads all records, so it is made only at some indexes, and more rarely in a large store. */
  private static final int STRIDE = 4;
  private static final int LARGE_STRIDE = 128;
  private static final int LARGE_KEYS = 64;

  private record Place(String log, long index) {}

  private record Seen(long keys, long checksum, boolean isOnDisk) {}

  private final World world;
  private final Map<Place, Seen> first = new HashMap<>();
  private boolean hasMixed;

  public SameRecords(World world) {
    this.world = world;
  }

  /** Observes a replica of the store with this log, if the run keeps any records on disk. */
  public StateMachine around(StateMachine machine, String log) {
    if (!(machine instanceof KvStateMachine store) || !world.recordLimits().areInUse()) {
      return machine;
    }
    return new ForwardingMachine(store) {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        byte[] result = super.apply(index, timeMillis, command);
        if (index % STRIDE == 0) {
          world.look(() -> maybeCompare(new Place(log, index), store));
        }
        return result;
      }
    };
  }

  private void maybeCompare(Place place, KvStateMachine store) {
    long keys = BackupState.CODEC.decodeTrusted(store.query(GET_STATE).orElseThrow()).contents().keys();
    if (keys > LARGE_KEYS && place.index % LARGE_STRIDE != 0) {
      return;
    }
    CRC32C checksum = new CRC32C();
    store.replayed().forEachKey(KeyRange.ALL, saved -> add(saved, checksum));
    Seen seen = new Seen(keys, checksum.getValue(), store.spilling().orElseThrow().usage().isOnDisk());
    Seen other = first.computeIfAbsent(place, _ -> seen);
    world.check(seen.keys == other.keys && seen.checksum == other.checksum, "SameRecords", "at %s, replicas have %s and %s",
        place, other, seen);
    if (!hasMixed && seen.isOnDisk != other.isOnDisk) {
      hasMixed = true;
      world.event(MIXED);
    }
  }

  private static void add(SavedKey saved, CRC32C checksum) {
    checksum.update(saved.key().utf8());
    checksum.update(saved.value());
    int rest = Objects.hash(saved.version(), saved.revision(), saved.createdRevision(), saved.lease());
    checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(rest).array());
  }
}
