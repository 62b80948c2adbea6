package io.flotilla.cli.store;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Renews a lease over HTTP after each third of its TTL, until it is closed or lost. */
final class RenewedLease implements AutoCloseable {
  /** A node that does not answer within this fraction of the TTL (1/5) is skipped, so that there is time to try the others. */
  private static final int ATTEMPTS_PER_TTL = 5;

  private final Endpoints endpoints;
  private final Request keepAlive;
  private final Duration ttl;
  private final PrintWriter err;
  private final CompletableFuture<String> lost = new CompletableFuture<>();
  private final Thread renewer = Thread.ofVirtual().unstarted(this::renew);
  /** When the last acknowledged request was sent. */
  private volatile long sentNanos;

  private RenewedLease(Endpoints endpoints, Request keepAlive, Duration ttl, long sentNanos, PrintWriter err) {
    this.endpoints = endpoints.withTimeout(ttl.dividedBy(ATTEMPTS_PER_TTL));
    this.keepAlive = keepAlive;
    this.ttl = ttl;
    this.sentNanos = sentNanos;
    this.err = err;
  }

  /** Creates a lease and returns its id. */
  static String grant(Endpoints endpoints, String key, String ttl) throws IOException {
    return Endpoints.ok(endpoints.write(Request.json("POST", "/v1/leases", Map.of("key", key, "ttl", ttl)))).path("lease").asString();
  }

  static String pathOf(String id) {
    return "/v1/leases/" + Endpoints.encode(id);
  }

  /** Renews the lease once, and continues in the background. */
  static RenewedLease start(Endpoints endpoints, String id, PrintWriter err) throws IOException {
    Request keepAlive = Request.of("POST", pathOf(id) + "/keepalive");
    long sentNanos = System.nanoTime();
    String ttl = Endpoints.ok(endpoints.send(keepAlive)).path("ttl").asString();
    RenewedLease lease = new RenewedLease(endpoints, keepAlive, ConfigFactory.parseMap(Map.of("ttl", ttl)).getDuration("ttl"), sentNanos, err);
    lease.renewer.start();
    lease.giveUpIfLate();
    return lease;
  }

  /** If renewals fail, the lease counts as lost this long before it can expire. So its holder has time to stop. */
  Duration grace() {
    return ttl.dividedBy(10);
  }

  /** Completes with the reason. */
  CompletableFuture<String> lost() {
    return lost;
  }

  private void renew() {
    try {
      while (!lost.isDone()) {
        Pause.of(ttl.dividedBy(3).minusNanos(System.nanoTime() - sentNanos));
        long nowNanos = System.nanoTime();
        Endpoints.Answer answer = endpoints.untilAnswered(keepAlive, err);
        if (answer.isOk()) {
          sentNanos = nowNanos;
        } else {
          lost.complete(Endpoints.Problem.detail(answer.body()).orElseGet(answer::problem));
        }
      }
    } catch (InterruptedException _) {
      lost.complete("the lease is no longer renewed");
    }
  }

  private void giveUpIfLate() {
    long leftNanos = sentNanos + Lease.trustedPartOf(ttl).minus(grace()).toNanos() - System.nanoTime();
    if (leftNanos > 0) {
      CompletableFuture.delayedExecutor(leftNanos, TimeUnit.NANOSECONDS).execute(this::giveUpIfLate);
    } else {
      lost.complete("the lease could not be renewed in time");
    }
  }

  @Override
  public void close() {
    renewer.interrupt();
  }
}
