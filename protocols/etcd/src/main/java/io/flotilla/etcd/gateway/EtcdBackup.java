package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdQuery.AtPosition;
import io.flotilla.etcd.store.EtcdQuery.ListLeases;
import io.flotilla.etcd.store.EtcdQuery.ReadChanges;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdQuery.Wanted;
import io.flotilla.etcd.store.EtcdReply.Changes;
import io.flotilla.etcd.store.EtcdReply.LeasePage;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Reads all leases, and all keys as of one revision, while clients write. It holds back the sweep as long as its pages
 * are taken, so a compaction does no harm. Only one page may be in progress. A result fails with an
 * {@link EtcdException} if the group does not answer.
 */
public final class EtcdBackup {
  /** So a backup whose reader has died frees the history after this time. */
  private static final Duration HOLD = Duration.ofMinutes(5);
  private static final int RENEWALS_IN_A_HOLD = 10;

  private final EtcdGroup group;
  private final LongSupplier nanos;
  private final long id;
  private final long revision;
  private final boolean hasLeader;
  private long heldNanos;
  /** Empty once all leases have been read. */
  private OptionalLong afterLease = OptionalLong.of(0);
  /** Empty once all keys have been read. */
  private Optional<KeySpan> unread = Optional.of(KeySpan.ALL);

  private EtcdBackup(EtcdGroup group, LongSupplier nanos, long id, long revision, boolean hasLeader) {
    this.group = group;
    this.nanos = nanos;
    this.id = id;
    this.revision = revision;
    this.hasLeader = hasLeader;
    heldNanos = nanos.getAsLong();
  }

  /** Empty if the store is closed for an import. {@code id} must differ from that of each other backup. */
  public static CompletionStage<Optional<EtcdBackup>> begin(EtcdGroup group, long id, LongSupplier nanos) {
    return hold(group, id, HOLD).thenApply(state -> unlessClosed(state, new EtcdBackup(group, nanos, id, state.revision(), true)));
  }

  /** Reads what a replica has, which may be outdated. Nothing holds the sweep, so a page fails if the group returns and compacts. */
  public static CompletionStage<Optional<EtcdBackup>> beginWithoutLeader(EtcdGroup group) {
    return group.state(Kind.STALE_QUERY).thenApply(state -> unlessClosed(state, new EtcdBackup(group, () -> 0, 0, state.revision(), false)));
  }

  private static Optional<EtcdBackup> unlessClosed(State state, EtcdBackup backup) {
    return state.latestImport().isLoading() ? Optional.empty() : Optional.of(backup);
  }

  private static CompletionStage<State> hold(EtcdGroup group, long id, Duration duration) {
    return group.send(new EtcdCommand.HoldSweep(id, duration.toMillis()), false).thenApply(State.class::cast);
  }

  /** Frees the history. If the group does not answer, the hold ends by itself. */
  public CompletionStage<?> end() {
    return hasLeader ? hold(group, id, Duration.ZERO).handle((_, _) -> id) : completedFuture(id);
  }

  public long revision() {
    return revision;
  }

  /** Keeps the revision readable. Call this while other parts of the backup are being read. */
  public CompletionStage<?> maybeRenew() {
    if (!hasLeader || nanos.getAsLong() - heldNanos < HOLD.toNanos() / RENEWALS_IN_A_HOLD) {
      return completedFuture(null);
    }
    heldNanos = nanos.getAsLong();
    return hold(group, id, HOLD);
  }

  /** A page of the deletions that the backup's revision has made. */
  public CompletionStage<Changes> lastDeletions(Position from) {
    return group.ask(new ReadChanges(KeySpan.ALL, from, revision, new Wanted(false, true, false, false)), kindAtRevision())
        .thenApply(reply -> {
          EtcdError.COMPACTED.unless(reply instanceof Changes);
          return (Changes) reply;
        });
  }

  /** Each replica that has the hold has the same pages. A lease read would slow down the writes at followers. */
  private Kind kindAtRevision() {
    return hasLeader ? Kind.UNCONFIRMED_QUERY : Kind.STALE_QUERY;
  }

  /** The next leases or keys. The list is empty after the last ones. */
  public CompletionStage<List<? extends Saved>> nextPage() {
    return maybeRenew().thenCompose(_ -> afterLease.isPresent() ? nextLeases(afterLease.getAsLong())
        : unread.map(this::nextKeys).orElseGet(() -> completedFuture(List.of())));
  }

  private CompletionStage<List<? extends Saved>> nextLeases(long after) {
    return group.ask(new ListLeases(after), hasLeader ? Kind.QUERY : Kind.STALE_QUERY).thenCompose(reply -> {
      EtcdError.TIMED_OUT.unless(((LeasePage) reply).revision() >= revision); // Without a leader, a replica that lags may answer.
      List<Saved.SavedLease> leases = ((LeasePage) reply).leases();
      afterLease = leases.isEmpty() ? OptionalLong.empty() : OptionalLong.of(leases.getLast().id());
      return leases.isEmpty() ? nextPage() : completedFuture(leases);
    });
  }

  private CompletionStage<List<? extends Saved>> nextKeys(KeySpan keys) {
    return group.ask(Scan.of(keys, new AtPosition(Position.after(revision))), kindAtRevision()).thenCompose(reply -> {
      Scanned page = (Scanned) reply;
      unread = page.next().map(keys::from);
      return page.entries().isEmpty()
          ? nextPage()
          : completedFuture(page.entries().stream().map(Saved.SavedEntry::of).toList());
    });
  }
}
