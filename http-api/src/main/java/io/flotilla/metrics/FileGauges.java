package io.flotilla.metrics;

import io.flotilla.files.FileAdmin;
import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.StoreException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Metrics of this node's chunks, and of the file store's namespace. Thread-safe. */
public final class FileGauges implements GaugeRefresh {
  private static final String PREFIX = "flotilla.files.";
  private static final long REFRESH_MILLIS = 250;

  private record Totals(long objects, long liveBytes, long shortChains) {}

  private final MeterRegistry registry;
  private final FileAdmin admin;
  private volatile NodeStatus own;
  private volatile Optional<Totals> totals = Optional.empty();
  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);

  public FileGauges(MeterRegistry registry, FileAdmin admin) {
    this.registry = registry;
    this.admin = admin;
    own = admin.ownStatus();
    total("objects", "objects in all buckets", Totals::objects);
    total("live.bytes", "file data that is referenced or pinned, without its copies", Totals::liveBytes);
    total("short.chains", "chunks with too few copies", Totals::shortChains);
    counter("in.bytes", "data that this node has written for clients", admin::bytesIn);
    counter("out.bytes", "data that this node has read for clients", admin::bytesOut);
    counter("copied.bytes", "bytes that this node has written to rebuild chunks", () -> own.repairs().copiedBytes());
    counter("damaged.blocks", "bad blocks found on this node's disk", () -> own.repairs().damagedBlocks());
    gauge("stored.bytes", "size of this node's chunks", () -> own.repairs().storedBytes());
    gauge("pending.copies", "chunks that this node must still rebuild", () -> own.repairs().pendingCopies());
    gauge("unreadable.pieces", "pieces for which this node finds no good copy", () -> own.repairs().unreadablePieces());
    gauge("round.age.seconds", "time since the last round ended", () -> own.repairs().sinceRound().toSeconds());
    gauge("scrub.age.seconds", "time since the last scrubbing pass finished", () -> own.scrubbing().sincePass().toSeconds());
  }

  /** While the disk or the namespace is slow, the gauges keep their former values, and no second read starts. */
  @Override
  public synchronized CompletionStage<?> refresh(Set<String> groupIds) {
    if (reading.isDone()) {
      reading = CompletableFuture.runAsync(this::read, Thread.ofVirtual().name("files-gauges")::start);
    }
    return reading.copy().completeOnTimeout(null, REFRESH_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void read() {
    try {
      own = admin.ownStatus();
      totals = admin.roster().map(roster -> {
        NamespaceReply.Summary namespace = admin.summary();
        return new Totals(namespace.objects(), namespace.all().liveBytes(), namespace.shortChains(roster.fullChainSize()));
      });
    } catch (StoreException | CancellationException _) {
      totals = Optional.empty();
    }
  }

  private void total(String name, String description, ToDoubleFunction<Totals> value) {
    gauge(name, description, () -> totals.map(value::applyAsDouble).orElse(Double.NaN));
  }

  private void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder(PREFIX + name, value).description(description).register(registry);
  }

  private void counter(String name, String description, Supplier<Number> value) {
    FunctionCounter.builder(PREFIX + name, this, _ -> value.get().doubleValue()).description(description).register(registry);
  }
}
