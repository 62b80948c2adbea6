package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdQuery.Evaluate;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.store.Write;
import io.flotilla.etcd.wire.Done;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.ResponseHeader;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.traffic.ClientPort;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/** What the services of one gateway share. */
final class GatewayContext {
  final NodeContext node;
  final GatewaySettings settings;
  final Access access;
  final EtcdGroup group;
  final Replicas replicas;
  final Leadership leadership;
  final Alarms alarms;
  final Self self;
  final FairBudget answers;
  final Pacer pacer;
  final CallThrottle throttle;
  final Pages pages;
  final Feed feed;
  final RandomGenerator random;
  /** Renewals and deletions have lanes of their own, so they do not wait behind writes for which the group has no room. */
  private final WriteLanes adding;
  private final WriteLanes reclaiming;
  private final PutGrowth growth;
  private final CompactionMarks marks = new CompactionMarks();
  private final long memberId;
  private long clusterId;
  private long reportedRevision;
  private boolean isStopping;

  GatewayContext(NodeContext node, GatewaySettings settings, Access access, EtcdGroup group, FairBudget answers,
      Leadership leadership, Alarms alarms, Self self) {
    this.node = node;
    this.settings = settings;
    this.access = access;
    this.answers = answers;
    this.group = group;
    this.leadership = leadership;
    this.alarms = alarms;
    this.self = self;
    replicas = new Replicas(node);
    pacer = new Pacer(self::pause);
    throttle = new CallThrottle(node.throttles().of(ClientPort.ETCD), group.limit(), self);
    pages = new Pages(group, leadership, self, pacer, throttle);
    feed = new Feed(pages, self, pacer);
    random = node.newRandom();
    adding = new WriteLanes(group, self, random, true);
    reclaiming = new WriteLanes(group, self, random, false);
    growth = new PutGrowth(node.quotas());
    memberId = Replicas.memberIdOf(node.self().id());
  }

  Optional<ResponseHeader> header(long revision) {
    if (clusterId == 0) {
      clusterId = node.clusterId().map(id -> id & Long.MAX_VALUE).orElse(0L);
    }
    reportedRevision = Math.max(reportedRevision, revision);
    return Optional.of(new ResponseHeader(clusterId, memberId, revision, leadership.term()));
  }

  /** The highest revision in any header so far. The store has reached it, and a client may know that. */
  long reportedRevision() {
    return reportedRevision;
  }

  Body done(long revision) {
    return Body.of(new Done(header(revision)));
  }

  Access.Rights rightsOf(Call call) {
    return access.rightsOf(call.metadata);
  }

  /** The write is dropped if the call ends before it has been sent. */
  CompletionStage<Outcome> write(Call call, Write write) {
    return lanesOf(write).submit(write, () -> !call.isEnded());
  }

  /** For the gateway's own writes, whose errors concern no client. */
  void writeInBackground(Write write) {
    self.ignoreErrors(lanesOf(write).submit(write, () -> true));
  }

  private WriteLanes lanesOf(Write write) {
    return write.addsData() ? adding : reclaiming;
  }

  /** A transaction without puts and deletions is a query. */
  CompletionStage<Outcome.Executed> execute(Call call, Transaction transaction) {
    if (!CompactionMarks.isMark(transaction)) {
      return executeWithinQuotas(call, transaction);
    }
    return pages.state(GroupRequest.Kind.QUERY).thenCompose(state -> marks.maybeAdmit(state.revision(), state.floor())
        ? reclaiming.submit(transaction, () -> !call.isEnded()).thenApply(Outcome.Executed.class::cast)
        : executeWithinQuotas(call, transaction));
  }

  private CompletionStage<Outcome.Executed> executeWithinQuotas(Call call, Transaction transaction) {
    if (growth.hasForbiddenPut(transaction)) {
      return refuseUnlessItOnlyReads(transaction);
    }
    CompletionStage<? extends EtcdReply> reply = transaction.mayChangeKeys()
        ? write(call, maybeRestrict(call, transaction))
        : pages.ask(new Evaluate(transaction, Bounds.USUAL));
    return reply.thenApply(Outcome.Executed.class::cast);
  }

  /**
   * The retry of a creation or of a lock finds the key of its first attempt, and takes a branch without changes. Clients compare the
   * text of the error, so it cannot name the quota.
   */
  private CompletionStage<Outcome.Executed> refuseUnlessItOnlyReads(Transaction transaction) {
    if (!transaction.has(operation -> operation instanceof Transaction level && !level.conditions().isEmpty())) {
      return CompletableFuture.failedFuture(EtcdError.NO_SPACE.exception());
    }
    return pages.ask(new Evaluate(transaction.withoutChanges(), Bounds.USUAL)).thenApply(Outcome.Executed.class::cast).thenApply(outcome -> {
      EtcdError.NO_SPACE.unless(!transaction.changesKeysIn(outcome));
      return outcome;
    });
  }

  /** Only the sweep frees bytes, so it does not wait while a quota is full. */
  long sweepDelayMillis() {
    return growth.isAnyQuotaFull() ? 0 : settings.sweepDelay().toMillis();
  }

  /** Only the group knows which keys a lease has at the moment of the write. So the caller's rights travel along. */
  private Write maybeRestrict(Call call, Transaction transaction) {
    if (!transaction.namesLease(_ -> true)) {
      return transaction;
    }
    Access.Rights rights = rightsOf(call);
    return rights.mayWriteAll() ? transaction : new Write.Restricted(transaction, rights.writable());
  }

  /** Decides the conditions of a transaction that only reads, at any replica. */
  CompletionStage<Outcome.Executed> evaluateLocally(Transaction transaction) {
    return pages.askSerializably(new Evaluate(transaction, Bounds.USUAL)).thenApply(Outcome.Executed.class::cast);
  }

  boolean isStopping() {
    return isStopping;
  }

  void beginStop() {
    isStopping = true;
  }
}
