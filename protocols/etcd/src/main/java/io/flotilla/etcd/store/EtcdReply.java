package io.flotilla.etcd.store;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.raft.machine.meter.Readings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The replies to commands and queries. */
public sealed interface EtcdReply permits Outcome, EtcdReply.Outcomes, EtcdReply.State, EtcdReply.Members,
    EtcdReply.Scanned, EtcdReply.Encoded,
    EtcdReply.Changes, EtcdReply.Swept, EtcdReply.LeasePage, EtcdReply.KeyPage, EtcdReply.ImportRefused,
    EtcdReply.Malformed, EtcdReply.Metered {
  RecordCodec<EtcdReply> CODEC = RecordCodec.of(EtcdReply.class);

  /** One for each write of a batch. There are none for a batch that a later one of its session has overtaken. */
  record Outcomes(List<Outcome> outcomes) implements EtcdReply {}

  /** {@code sweptBelow}: the sweep has removed what only reads below this revision need. */
  record State(long revision, long floor, long sweptBelow, Usage usage, long leases, Import latestImport)
      implements EtcdReply {}

  /** The URLs of the ports, by node. */
  record Members(long revision, SortedMap<String, String> urls) implements EtcdReply {
    /** Leaves out the nodes that are no longer in the cluster. */
    public SortedMap<String, String> in(Set<String> nodes) {
      SortedMap<String, String> current = new TreeMap<>(urls);
      current.keySet().retainAll(nodes);
      return current;
    }
  }

  /**
   * A page of a scan.
   *
   * @param revision the latest one of the store
   * @param keys how many the page has passed, whatever the filter and the limit
   * @param matching how many of them the filter admits
   * @param next the key at which the next page begins
   */
  record Scanned(long revision, Position at, List<Entry> entries, long keys, long matching, Optional<byte[]> next)
      implements EtcdReply {}

  /**
   * Like {@link Scanned}, with encoded entries.
   *
   * @param sizeBytes of the encoded entries, even if they were only measured
   */
  @Since(5)
  record Encoded(long revision, Position at, long keys, long matching, Optional<byte[]> next, int entries,
      Optional<byte[]> lastKey, long sizeBytes, byte[] bytes) implements EtcdReply {}

  /**
   * A page of the log. The first change lacks its previous version if both would be too large together.
   *
   * @param next no wanted change before this position is missing. It may be inside a revision
   */
  record Changes(List<Change> changes, Position next) implements EtcdReply {
    /** The last revision whose changes have all been passed. */
    public long completeRevision() {
      return next.revision() - 1;
    }
  }

  /** The changes that were asked for are gone. */
  record Swept(long floor) implements EtcdReply {}

  record LeasePage(long revision, List<Saved.SavedLease> leases) implements EtcdReply {}

  record KeyPage(List<byte[]> keys) implements EtcdReply {}

  @Since(6)
  record Metered(Readings readings) implements EtcdReply {}

  record ImportRefused(String reason) implements EtcdReply {}

  record Malformed(String reason) implements EtcdReply {}
}
