package io.flotilla.mapreduce.shuffle;

import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.TaskException;
import io.flotilla.mapreduce.sort.SegmentFile;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Fetches the segments of one partition from the output of all map tasks. Reads this node's own segments from disk, and fetches the others from
 * several nodes at once. Failed fetches are retried with exponential backoff. Segments that are still missing after that are lost.
 */
public final class Shuffle implements AutoCloseable {
  private static final long BEAT_MILLIS = 100;
  /** Number of nodes from which a reduce task fetches at once. */
  private static final int PARALLEL_FETCHES = 4;
  /** With too few attempts, a short network problem would cause whole map tasks to run again. */
  private static final int ATTEMPTS = 4;
  /** Doubles after each further failure. */
  private static final long FIRST_PAUSE_MILLIS = 200;

  private final WorkFolder folder;
  private final String node;
  private final int partition;
  private final Path scratch;
  private final DiskFloor floor;
  private final Optional<TlsFiles> tls;
  private final Map<Integer, FetchedSegment> fetched = new ConcurrentHashMap<>();
  private final SortedMap<Integer, String> lost = new ConcurrentSkipListMap<>();
  private final AtomicLong remoteBytes = new AtomicLong();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Optional<TaskException> noRoom = Optional.empty();

  /**
   * Creates a shuffle for one reduce attempt.
   *
   * @param node id of this node
   * @param scratch folder for fetched segments
   */
  public Shuffle(WorkFolder folder, String node, int partition, Path scratch, Optional<TlsSettings> tls, DiskFloor floor) {
    this.floor = floor;
    this.tls = tls.map(TlsSettings::withoutKey).map(TlsFiles::new); // Only the server has a key, because users' code runs beside this client.
    this.folder = folder;
    this.node = node;
    this.partition = partition;
    this.scratch = scratch;
  }

  /**
   * Fetches all segments.
   *
   * @param beat called regularly while waiting. If it throws an exception, the shuffle ends
   * @throws TaskException if this node's disk has no room. The map output is not lost then
   */
  public void fetch(List<MapOutput> outputs, Runnable beat) throws InterruptedException, TaskException {
    SortedMap<String, List<MapOutput>> remote = new TreeMap<>();
    for (MapOutput output : outputs) {
      if (output.node().equals(node)) {
        openLocal(output);
        beat.run();
      } else {
        remote.computeIfAbsent(output.host() + ":" + output.port(), _ -> new ArrayList<>()).add(output);
      }
    }
    fetchRemote(remote, beat);
    if (noRoom.isPresent()) {
      throw noRoom.get();
    }
  }

  /** Returns the fetched segments in the order of their map tasks. */
  public List<FetchedSegment> segments() {
    return List.copyOf(new TreeMap<>(fetched).values());
  }

  /** Map tasks whose output could not be fetched, with the reasons. */
  public SortedMap<Integer, String> lost() {
    return lost;
  }

  /** Number of fetched segments. */
  public int fetchedCount() {
    return fetched.size();
  }

  /** Number of bytes fetched over the network. */
  public long remoteBytes() {
    return remoteBytes.get();
  }

  @Override
  public void close() {
    closed.countDown();
  }

  private void openLocal(MapOutput output) {
    try {
      Path file = folder.mapOutput(output.attempt());
      fetched.put(output.attempt().task().number(), new FetchedSegment(file, SegmentFile.segmentOf(file, partition)));
    } catch (IOException e) {
      lost.put(output.attempt().task().number(), "this node no longer has the output of %s: %s".formatted(output.attempt(), e));
    }
  }

  private void fetchRemote(SortedMap<String, List<MapOutput>> remote, Runnable beat) throws InterruptedException {
    CountDownLatch running = new CountDownLatch(remote.size());
    Semaphore permits = new Semaphore(PARALLEL_FETCHES);
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      for (List<MapOutput> ofOneNode : remote.values()) {
        threads.execute(() -> {
          try {
            permits.acquire();
            try {
              fetchFrom(ofOneNode);
            } finally {
              permits.release();
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();   // the attempt is over
          } finally {
            running.countDown();
          }
        });
      }
      while (!running.await(BEAT_MILLIS, TimeUnit.MILLISECONDS)) {
        beat.run();
      }
    } finally {
      closed.countDown();
      threads.shutdownNow();   // interrupts, which closes the sockets of virtual threads
      threads.close();
    }
    remote.values().stream().flatMap(List::stream).map(output -> output.attempt().task().number())
        .filter(mapTask -> !fetched.containsKey(mapTask))
        .forEach(mapTask -> lost.putIfAbsent(mapTask, "the fetch from map task %d was interrupted".formatted(mapTask)));
  }

  /** Fetches all segments from one node. After a failure, continues with a new connection. */
  private void fetchFrom(List<MapOutput> outputs) throws InterruptedException {
    Deque<MapOutput> wanted = new ArrayDeque<>(outputs);
    String fault = "";
    int failures = 0;
    while (!wanted.isEmpty() && failures < ATTEMPTS) {
      int before = wanted.size();
      try (SegmentConnection connection = SegmentConnection.open(outputs.getFirst().host(), outputs.getFirst().port(), tls)) {
        while (!wanted.isEmpty()) {
          take(connection, wanted.element());
          wanted.remove();
        }
      } catch (TaskException e) {
        noRoom = Optional.of(e);
        return;
      } catch (IOException e) {
        fault = e.toString();
        failures = wanted.size() < before ? 1 : failures + 1;
        if (failures < ATTEMPTS && closed.await(FIRST_PAUSE_MILLIS << (failures - 1), TimeUnit.MILLISECONDS)) {
          return;
        }
      }
    }
    for (MapOutput output : wanted) {
      lost.put(output.attempt().task().number(),
          "the output of %s cannot be fetched from %s: %s".formatted(output.attempt(), output.node(), fault));
    }
  }

  private void take(SegmentConnection connection, MapOutput output) throws IOException {
    int mapTask = output.attempt().task().number();
    switch (connection.fetch(output, partition, scratch.resolve("fetched-" + mapTask), floor)) {
      case SegmentConnection.Answer.Fetched(var segment) -> {
        remoteBytes.addAndGet(segment.segment().lengthBytes());
        fetched.put(mapTask, segment);
      }
      case SegmentConnection.Answer.Gone(var reason) -> lost.put(mapTask, "%s has %s".formatted(output.node(), reason));
    }
  }
}
