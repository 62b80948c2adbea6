package io.flotilla.soak.load;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.flotilla.soak.check.LockHolders;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.host.Time;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** Competes for a lock that is one of etcd's keys, with a lease. It releases the lock by a delete, and sometimes by a revocation. */
final class LeaseContender implements Contender {
  private static final ByteSequence LOCK = EtcdStore.bytes("lock");
  private static final Duration TTL = Duration.ofSeconds(4);
  private static final Duration TRUST = TTL.minusSeconds(1);
  private static final int RELEASES_PER_LEASE = 32;
  private static final long NO_LEASE = 0;

  private final Client client;
  private final LockHolders holders;
  private final Rule watchRule;
  private long keptLease = NO_LEASE;
  private long releases;

  LeaseContender(Route route, LockHolders holders, Rule watchRule) throws SSLException {
    this.client = EtcdStore.connect(route);
    this.holders = holders;
    this.watchRule = watchRule;
  }

  /** After a failure, the lease is left to expire. That frees the lock, if a call with an unknown outcome has left it behind. */
  @Override
  public void compete() throws Exception {
    long beganNanos = Time.nowNanos();
    long lease = takeLease();
    TxnResponse attempt = EtcdStore.await(client.getKVClient().txn().If(isCreatedAt(0))
        .Then(Op.put(LOCK, ByteSequence.EMPTY, PutOption.builder().withLeaseId(lease).build())).commit());
    long revision = attempt.getHeader().getRevision();
    if (attempt.isSucceeded()) {
      Contender.hold(holders, revision, beganNanos + TRUST.toNanos());
      if (++releases % RELEASES_PER_LEASE == 0) {
        EtcdStore.await(client.getLeaseClient().revoke(lease));
        return;
      }
      EtcdStore.await(client.getKVClient().txn().If(isCreatedAt(revision)).Then(Op.delete(LOCK, DeleteOption.DEFAULT)).commit());
    } else {
      awaitReleaseAfter(revision);
    }
    keptLease = lease;
  }

  /** A renewed lease, or a new one if that has ended. */
  private long takeLease() throws Exception {
    long kept = keptLease;
    keptLease = NO_LEASE;
    return kept != NO_LEASE && maybeRenew(kept) ? kept : EtcdStore.await(client.getLeaseClient().grant(TTL.toSeconds())).getID();
  }

  private boolean maybeRenew(long lease) throws Exception {
    try {
      EtcdStore.await(client.getLeaseClient().keepAliveOnce(lease));
      return true;
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof EtcdException refusal && refusal.getErrorCode() == ErrorCode.NOT_FOUND) {
        return false;
      }
      throw failure;
    }
  }

  private static Cmp isCreatedAt(long revision) {
    return new Cmp(LOCK, Cmp.Op.EQUAL, CmpTarget.createRevision(revision));
  }

  /** The lock exists at this revision, and no client changes an existing one. So the next event must be its deletion. */
  private void awaitReleaseAfter(long revision) throws Exception {
    CompletableFuture<WatchEvent> first = new CompletableFuture<>();
    WatchOption option = WatchOption.builder().withRevision(revision + 1).withRequireLeader(true).build();
    try (Watch.Watcher _ = client.getWatchClient().watch(LOCK, option,
        response -> response.getEvents().forEach(first::complete), first::completeExceptionally)) {
      WatchEvent event = first.get(WAIT.toMillis(), TimeUnit.MILLISECONDS);
      watchRule.check(event.getEventType() == WatchEvent.EventType.DELETE && event.getKeyValue().getModRevision() > revision,
          () -> "after revision %d, the first event of etcd's lock is %s at %d".formatted(revision, event.getEventType(),
              event.getKeyValue().getModRevision()));
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
