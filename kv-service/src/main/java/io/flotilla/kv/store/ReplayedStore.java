package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.Ownership;
import io.flotilla.kv.Part;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.StoredLease;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.raft.machine.layers.Span;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Looks into a state machine that has replayed the log of a stopped replica. Never use it on a running replica. A method
 * throws an {@link java.io.IOError} if it cannot read the records on disk.
 */
public final class ReplayedStore implements AutoCloseable {
  /**
   * How the group holds a range.
   *
   * @param copy how much is copied, if the group is taking over the range
   */
  public record Holding(KeyRange range, Ownership ownership, Optional<CopyProgress> copy, long keys) {}

  /**
   * A part of a transaction that is prepared, or committed and not yet forgotten.
   *
   * @param parts all parts of the transaction
   * @param keys the keys of a prepared part; none if it is committed
   */
  public record OpenVote(Part part, List<Part> parts, Vote vote, List<Key> keys) {}

  private final Store store;
  private final Moves moves;
  private final Votes votes;

  ReplayedStore(Store store, Moves moves, Votes votes) {
    this.store = store;
    this.moves = moves;
    this.votes = votes;
  }

  /** During a restore, the keys have higher revisions than the group. So this is then the one at which it would open. */
  public long revision() {
    return store.isClosed() ? store.restore().orElseThrow().revision() : store.revisions.latest();
  }

  /** Whether a restore has not ended, so that the group has only a part of its keys. */
  public boolean isClosed() {
    return store.isClosed();
  }

  /** The ranges are in order, and together they contain all keys. */
  public List<Holding> holdings() {
    List<Holding> holdings = new ArrayList<>();
    store.ranges.byStart().forEach((start, ownership) -> {
      byte[] end = Objects.requireNonNullElse(store.ranges.byStart().higherKey(start), new byte[0]);
      KeyRange range = new KeyRange(new String(start, StandardCharsets.UTF_8), new String(end, StandardCharsets.UTF_8));
      holdings.add(new Holding(range, ownership, moves.stateOf(range).copy(), countKeys(Spans.of(range))));
    });
    return holdings;
  }

  private long countKeys(Span span) {
    long[] count = {0};
    store.records.store().scan(span, (_, _) -> ++count[0] > 0);
    return count[0];
  }

  public List<OpenVote> openVotes() {
    List<OpenVote> open = new ArrayList<>();
    for (Votes.Stored stored : votes.view()) {
      switch (stored) {
        case Votes.Prepared(var request, _, var trial, _) -> open.add(new OpenVote(request.part(), request.parts(),
            new Vote.Yes(trial.findings(request.positions())), request.batch().keys().stream().distinct().toList()));
        case Votes.Committed(var part, var parts, var reply, _) ->
            open.add(new OpenVote(part, parts, new Vote.Committed(reply), List.of()));
        case Votes.Closed _, Votes.ChecksumOfPart _ -> { }
      }
    }
    return open;
  }

  /** Applies a prepared part, as {@link VoteCommand.Commit} does. */
  public void commit(Part part, KvReply reply) {
    Vote.Reply _ = votes.apply(new VoteCommand.Commit(part, reply));
  }

  /** Passes on the keys of the range, in order. Leaves out a key whose lease an unfinished copy does not have. */
  public void forEachKey(KeyRange range, Consumer<SavedKey> keys) {
    store.records.store().scan(Spans.of(range), (key, record) -> {
      Optional<SavedKey.Lease> lease = record.lease().flatMap(store.leases::find).map(this::saved);
      if (lease.isPresent() == record.lease().isPresent()) {
        keys.accept(new SavedKey(
            new Key(key), record.value(), record.version(), record.revision(), record.createdRevision(), lease));
      }
      return true;
    });
  }

  /** Closes the files of its records. */
  @Override
  public void close() {
    store.records.store().close();
  }

  private SavedKey.Lease saved(StoredLease lease) {
    long leftMillis = Math.clamp(lease.deadlineMillis() - timeMillisOf(lease), 0, lease.ttl().toMillis());
    return new SavedKey.Lease(lease.id().number(), lease.id().owner(), lease.ttl(), Duration.ofMillis(leftMillis));
  }

  /**
   * The time of a lease stands still while no group serves it. A copy has the deadlines of the former group, and those of a
   * restore count from its end.
   */
  private long timeMillisOf(StoredLease lease) {
    long move = store.ranges.of(lease.id().unit().utf8()).number();
    CopyProgress copy = moves.copies().get(move);
    if (copy != null) {
      return copy.current().timeMillis();
    }
    return store.isClosed() ? 0 : moves.frozenAtMillis().getOrDefault(move, store.revisions.timeMillis());
  }
}
