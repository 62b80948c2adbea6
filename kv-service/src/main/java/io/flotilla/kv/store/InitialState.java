package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.KvCommand;
import io.flotilla.persistence.SnapshotContent;
import java.util.Map;

/** The state of a cluster that begins with keys, for tools that write data folders. */
public final class InitialState {
  private InitialState() {}

  /**
   * A snapshot of {@link ShardMap#FIRST_GROUP} with these records. It has no sessions, and no history for watchers.
   *
   * @param revision the first change gets the revision after this one
   */
  public static SnapshotContent of(Map<byte[], Versioned> records, long revision) {
    TreeStore store = new TreeStore();
    records.forEach(store::put);
    KvStateMachine machine = new KvStateMachine(ShardMap.FIRST_GROUP, 0, () -> store);
    byte[] _ = machine.apply(1, 0, KvCommand.CODEC.encode(new KvCommand.RaiseRevision(revision)));
    return machine.snapshot();
  }
}
