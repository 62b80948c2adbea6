package io.flotilla.etcd.store;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.raft.machine.meter.MeterCommand;
import java.util.List;

/** The commands in the group's log. Each may arrive twice or late. */
public sealed interface EtcdCommand {
  RecordCodec<EtcdCommand> CODEC = RecordCodec.of(EtcdCommand.class);

  /**
   * Writes that were waiting at a gateway. A session has one batch in progress, so each batch confirms the reply to the
   * one before.
   */
  record Batch(long session, long sequence, Bounds bounds, List<Write> writes) implements EtcdCommand {}

  /** The alarm. It ends the leases that are due, and sweeps up to this many changes. */
  record Expire(int maxChanges) implements EtcdCommand {}

  /**
   * The revision in the first reply stays readable for this time. The same id renews the hold, or ends it with a time
   * of 0.
   */
  record HoldSweep(long id, long millis) implements EtcdCommand {}

  /**
   * After copies of the data folders were put back: continues at this revision, if it is higher, and compacts all
   * earlier ones.
   */
  record RaiseRevision(long revision) implements EtcdCommand {}

  /** Begins the sweep up to the floor, without waiting for reads in progress. */
  @Since(5)
  record SweepNow() implements EtcdCommand {}

  @Since(6)
  record ChangeMeters(MeterCommand command) implements EtcdCommand {}

  /** Sets the URL of a node's port. It is empty if the node has none. */
  record Announce(String node, String url) implements EtcdCommand {}

  /** The reply is the {@link EtcdReply.State} afterwards, or {@link EtcdReply.ImportRefused}. */
  sealed interface ImportStep extends EtcdCommand {
    long attempt();
  }

  /** Closes a store without keys and leases, and drops its history. It must still be at this revision. */
  record BeginImport(long attempt, long revision, String source) implements ImportStep {}

  /** {@code after} is the number of items in the earlier pages. */
  record LoadPage(long attempt, long after, List<Saved> items) implements ImportStep {}

  /** Opens the store, at this revision or a higher one. */
  record FinishImport(long attempt, long items, long revision) implements ImportStep {}

  /** Drops what was loaded, and opens the empty store. */
  record GiveUpImport(long attempt) implements ImportStep {}
}
