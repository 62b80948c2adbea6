package io.flotilla.mapreduce.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills a child if its processes together use too much memory. Otherwise the kernel would kill a process, and Kubernetes then ends
 * the whole container. The watch polls, because a node can rarely create cgroups, and a limit on the address space would stop
 * programs that reserve much more than they use, such as a JVM. Thread-safe.
 */
final class MemoryWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryWatch.class);
  /** The pause between two looks when a task is near its limit. A core usually fills some tens of megabytes in this time. */
  private static final long MIN_PAUSE_MILLIS = 10;
  /** About the most that all cores can fill, with huge pages. */
  private static final long FILL_BYTES_PER_MILLI = (8L << 20) * Runtime.getRuntime().availableProcessors();

  private final Map<Child, Long> limitBytes = new ConcurrentHashMap<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("child-memory").factory());
  /** False while there are no children to watch, so that an idle node does no work. */
  private boolean isLooking;
  /** The machine's processes at the latest look, by pid. Only new ones are read, because there may be thousands. */
  private volatile Map<Long, LinuxProcess> known = Map.of();

  /** Watches the child until it ends. */
  synchronized void add(Child child, long bytes) {
    limitBytes.put(child, bytes);
    if (!isLooking) {
      lookAfter(MIN_PAUSE_MILLIS);
    }
  }

  private synchronized void lookAfter(long pauseMillis) {
    limitBytes.keySet().removeIf(child -> !child.isUsable());
    isLooking = !limitBytes.isEmpty() && !thread.isShutdown();
    if (isLooking) {
      var _ = thread.schedule(this::look, pauseMillis, TimeUnit.MILLISECONDS);
    } else {
      known = Map.of(); // Other processes could get these pids before the next look.
    }
  }

  /** The next look comes before any task can reach its limit. */
  private void look() {
    long roomBytes = 0;
    try {
      known = currentProcesses();
      roomBytes = limitBytes.entrySet().stream().mapToLong(child -> enforce(child.getKey(), child.getValue())).min().orElse(0);
    } catch (RuntimeException bug) {
      LOG.error("Cannot measure the memory of tasks", bug);
      limitBytes.keySet().forEach(child -> child.kill("was killed, because its memory could not be measured"));
    } finally {
      lookAfter(Math.max(MIN_PAUSE_MILLIS, roomBytes / FILL_BYTES_PER_MILLI));
    }
  }

  private Map<Long, LinuxProcess> currentProcesses() {
    Map<Long, LinuxProcess> current = new HashMap<>();
    for (Long pid : LinuxProcess.allPids()) {
      Optional.ofNullable(known.get(pid)).or(() -> LinuxProcess.of(pid)).ifPresent(process -> current.put(pid, process));
    }
    return current;
  }

  /** Returns how much more the child may use. */
  private long enforce(Child child, long bytes) {
    List<LinuxProcess> members = new ArrayList<>(known.values());
    members.removeIf(process -> !child.owns(process));
    long usedBytes = usedBytes(members, bytes);
    if (usedBytes > bytes) {
      child.kill("was killed, because the task's processes used %d MiB of memory; the limit is flotilla.mapreduce.task-memory = %d MiB"
          .formatted(Math.ceilDiv(usedBytes, 1 << 20), bytes >> 20));
    }
    return bytes - usedBytes;
  }

  /** Takes the slow measurement only if the quick upper and lower bounds leave a doubt. On busy cores, a task grows much during it. */
  private static long usedBytes(List<LinuxProcess> members, long limitBytes) {
    long sumBytes = 0;
    long largestBytes = 0;
    for (LinuxProcess member : members) {
      long heldBytes = member.heldBytes();
      sumBytes += heldBytes;
      largestBytes = Math.max(largestBytes, heldBytes);
    }
    if (sumBytes <= limitBytes || largestBytes > limitBytes) {
      return sumBytes;
    }
    long programBytes = members.stream().mapToLong(LinuxProcess::programBytes).sum();
    if (programBytes > limitBytes) {
      return programBytes;
    }
    // A process that ends during a measurement leaves its share to the others, so that share may count twice.
    long firstBytes = proportionalBytes(members);
    return firstBytes <= limitBytes ? firstBytes : proportionalBytes(members);
  }

  private static long proportionalBytes(List<LinuxProcess> members) {
    return members.stream().mapToLong(LinuxProcess::proportionalBytes).sum();
  }

  @Override
  public synchronized void close() {
    thread.shutdownNow();
  }
}
