package io.flotilla.metrics.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.SlowDispatcher;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.gateway.GatewayEvents;
import io.flotilla.etcd.socket.PortMetrics;
import io.flotilla.etcd.wire.ClusterMessages;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Method;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Collects all series of one port. Thread-safe. */
public final class EtcdSeries implements GatewayEvents, PortMetrics {
  /** Powers of two, as in etcd. So its alerts, which interpolate within a bucket, fire at the same latencies. */
  private static final Duration[] BUCKETS = IntStream.range(0, 14).mapToObj(power -> Duration.ofMillis(1L << power)).toArray(Duration[]::new);

  private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final GatewayEvents own;
  private final Executor slowWork;
  private final CallSeries calls = new CallSeries(registry);
  private final GroupSeries group;
  private final LongAdder pending = new LongAdder();
  private final Counter failed = counter("etcd.server.proposals.failed", "writes of this node's clients that the group has not decided");
  private final Counter leaderChanges = counter("etcd.server.leader.changes.seen", "leaders that this node has seen");
  private final Counter received = counter("etcd.network.client.grpc.received.bytes", "messages from clients");
  private final Counter sent = counter("etcd.network.client.grpc.sent.bytes", "messages to clients");
  private final Timer syncs = histogram("etcd.disk.wal.fsync.duration", "writes of the log, which all groups share, with their sync").register(registry);
  private CompletableFuture<byte[]> latestScrape = completedFuture(new byte[0]);

  /** {@code own} has the metrics under Flotilla's names, and gets the ended calls too. */
  public EtcdSeries(NodeContext node, GatewayEvents own) {
    this.own = own;
    slowWork = SlowDispatcher.of(node.system());
    group = new GroupSeries(registry, node);
    ProcessSeries.bindTo(registry);
    Gauge.builder("etcd.server.proposals.pending", pending::sum).description("writes of this node's clients in progress").register(registry);
    Gauge.builder("etcd.server.version", () -> 1).description("always 1").tag("server_version", ClusterMessages.VERSION).register(registry);
  }

  static Timer.Builder histogram(String name, String description) {
    return Timer.builder(name).description(description).serviceLevelObjectives(BUCKETS);
  }

  private Counter counter(String name, String description) {
    return Counter.builder(name).description(description).register(registry);
  }

  public void synced(long durationNanos) {
    syncs.record(durationNanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void started(Method method) {
    calls.started(method);
  }

  @Override
  public void ended(Method method, Code code, long durationNanos) {
    calls.ended(method, code, durationNanos);
    own.ended(method, code, durationNanos);
  }

  @Override
  public void leaderChanged() {
    leaderChanges.increment();
  }

  @Override
  public void proposed() {
    pending.increment();
  }

  @Override
  public void proposalsEnded(int count, boolean haveFailed) {
    pending.add(-count);
    if (haveFailed) {
      failed.increment(count);
    }
  }

  @Override
  public void received(int messageBytes) {
    received.increment(messageBytes);
  }

  @Override
  public void sent(int messageBytes) {
    sent.increment(messageBytes);
  }

  /** Scrapers that ask at the same time share the work. */
  @Override
  public synchronized CompletionStage<byte[]> scrape() {
    if (latestScrape.isDone()) {
      latestScrape = group.refresh().thenApplyAsync(_ -> registry.scrape().getBytes(UTF_8), slowWork).toCompletableFuture();
    }
    return latestScrape;
  }
}
