package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdQuery.Evaluate;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.store.Write;
import io.flotilla.etcd.wire.Done;
import io.flotilla.etcd.wire.ResponseHeader;
import io.flotilla.port.budget.FairBudget;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/** What the services of one gateway share. */
final class GatewayContext {
  /**
   * The state machine knows no term. Patroni leaves a node whose term is lower than one it has seen, so all headers
   * have the same.
   */
  private static final long TERM = 1;

  final NodeContext node;
  final GatewaySettings settings;
  final Access access;
  final Self self;
  final FairBudget answers;
  final Pacer pacer;
  final Pages pages;
  final Feed feed;
  final RandomGenerator random;
  /** Renewals and deletions have lanes of their own, so they do not wait behind writes for which the group has no room. */
  private final WriteLanes adding;
  private final WriteLanes reclaiming;
  private final long memberId;
  private long clusterId;
  private long reportedRevision;
  private boolean isStopping;

  GatewayContext(NodeContext node, GatewaySettings settings, Access access, EtcdGroup group, FairBudget answers,
      Self self) {
    this.node = node;
    this.settings = settings;
    this.access = access;
    this.answers = answers;
    this.self = self;
    pacer = new Pacer(self::pause);
    pages = new Pages(group, self, pacer);
    feed = new Feed(pages, self, pacer);
    random = node.newRandom();
    adding = new WriteLanes(group, self, random, true);
    reclaiming = new WriteLanes(group, self, random, false);
    memberId = memberIdOf(node.self().id());
  }

  /** Ids are positive, because some clients read them as signed numbers. */
  static long memberIdOf(String nodeId) {
    return UUID.nameUUIDFromBytes(nodeId.getBytes(UTF_8)).getMostSignificantBits() >>> 1;
  }

  Optional<ResponseHeader> header(long revision) {
    if (clusterId == 0) {
      clusterId = node.clusterId().map(id -> id & Long.MAX_VALUE).orElse(0L);
    }
    reportedRevision = Math.max(reportedRevision, revision);
    return Optional.of(new ResponseHeader(clusterId, memberId, revision, TERM));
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
    CompletionStage<? extends EtcdReply> reply =
        transaction.mayChangeKeys() ? write(call, transaction) : pages.ask(new Evaluate(transaction, Bounds.USUAL));
    return reply.thenApply(Outcome.Executed.class::cast);
  }

  boolean isStopping() {
    return isStopping;
  }

  void beginStop() {
    isStopping = true;
  }
}
