package io.flotilla.metrics;

import io.flotilla.cluster.admin.Samples;
import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Measures this node for the console's charts. Thread-safe. */
public final class LoadMeter {
  private static final double NANOS_PER_MILLI = 1e6;

  private final Recorder latencies = new Recorder(2);
  private final List<File> disks;
  private long sampledNanos = System.nanoTime();

  /** {@code disks} has a folder on each disk of the store. A sample shows the disk with the least free space. */
  public LoadMeter(Set<Path> disks) {
    this.disks = disks.stream().map(Path::toFile).toList();
  }

  public void onRequest(long nanos) {
    latencies.recordValue(nanos);
  }

  /** Covers the time since the previous sample. */
  public synchronized Samples.Sample sample() {
    Histogram interval = latencies.getIntervalHistogram();
    long elapsedNanos = System.nanoTime() - sampledNanos;
    sampledNanos += elapsedNanos;
    Runtime jvm = Runtime.getRuntime();
    return new Samples.Sample(System.currentTimeMillis(), interval.getTotalCount() * 1e9 / elapsedNanos, interval.getValueAtPercentile(99) / NANOS_PER_MILLI,
        new Samples.Heap(jvm.totalMemory() - jvm.freeMemory(), jvm.maxMemory()), fullestDisk());
  }

  private Samples.Disk fullestDisk() {
    return disks.stream().map(disk -> new Samples.Disk(disk.getUsableSpace(), disk.getTotalSpace()))
        .min(Comparator.comparingLong(Samples.Disk::freeBytes)).orElseThrow();
  }
}
