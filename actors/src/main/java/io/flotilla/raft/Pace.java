package io.flotilla.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How fast a follower takes entries or a snapshot, measured by its answers. The leader keeps only as many bytes unanswered as
 * the follower takes in a third of the shortest election timeout, in addition to a round trip. Otherwise messages would queue
 * up before a slow link. They would delay heartbeats, seem lost, and be sent again until nothing else gets through.
 *
 * @param shortestNanos the quickest answer so far, as the time of a round trip. Negative before the first answer
 * @param flights the unanswered messages, oldest first
 */
public record Pace(long bytesPerSecond, long shortestNanos, List<Flight> flights) {
  private static final long KIB = 1024;
  private static final long FIRST_BYTES_PER_SECOND = 512 * KIB;
  private static final long MIN_BYTES_PER_SECOND = 8 * KIB;
  private static final long MIN_WINDOW_BYTES = 64 * KIB;
  private static final long MAX_WINDOW_BYTES = 16 * KIB * KIB;
  /** So few bytes say nothing about the link, and repeating them costs next to nothing. */
  private static final long FEW_BYTES = 16 * KIB;
  private static final long MAX_EXTRA_NANOS = Duration.ofSeconds(30).toNanos();
  private static final double NANOS_PER_SECOND = 1e9;

  /** The pace of a follower that has not answered yet. */
  static final Pace FIRST = new Pace(FIRST_BYTES_PER_SECOND, -1, List.of());

  /**
   * An unanswered message.
   *
   * @param lastIndex of its entries, or of its snapshot
   * @param queuedBytes its own bytes, and those that were unanswered when it was sent
   */
  public record Flight(long lastIndex, long bytes, long queuedBytes, long sentNanos) {}

  public Pace {
    flights = List.copyOf(flights);
  }

  /** Whether the leader may send another message. */
  public boolean hasRoom(RaftSettings settings) {
    return unansweredBytes() < windowBytes(settings);
  }

  /** The bytes that may be unanswered. */
  public long windowBytes(RaftSettings settings) {
    return bytesWithin(allowedNanos(settings));
  }

  /** Half the window, so that the link carries one append while the follower writes another. */
  long appendBytes(RaftSettings settings) {
    return windowBytes(settings) / 2;
  }

  /** A chunk is sent only when the one before it is answered. It gets twice the time, so that this pause counts for little. */
  long chunkBytes(RaftSettings settings) {
    return bytesWithin(allowedNanos(settings) + queueNanos(settings));
  }

  /** How much longer than a small message the oldest unanswered one may take before it counts as lost. */
  public long extraNanos() {
    long bytes = flights.isEmpty() ? 0 : flights.getFirst().bytes;
    return bytes < FEW_BYTES ? 0 : Math.min(MAX_EXTRA_NANOS, (long) (2 * NANOS_PER_SECOND * bytes / bytesPerSecond));
  }

  Pace sent(long lastIndex, long bytes, long nowNanos) {
    List<Flight> more = new ArrayList<>(flights);
    more.add(new Flight(lastIndex, bytes, unansweredBytes() + bytes, nowNanos));
    return new Pace(bytesPerSecond, shortestNanos, more);
  }

  /** The follower has answered the messages up to this index. Its disk explains {@code diskNanos} of the delay. */
  Pace answered(long index, long nowNanos, long diskNanos, RaftSettings settings) {
    Flight newest = null;
    List<Flight> left = new ArrayList<>();
    for (Flight flight : flights) {
      if (flight.lastIndex > index) {
        left.add(flight);
      } else {
        newest = flight;
      }
    }
    if (newest == null) {
      return this;
    }
    long delayNanos = Math.max(1, nowNanos - newest.sentNanos);
    long shortest = shortestNanos < 0 ? delayNanos : Math.min(shortestNanos, delayNanos);
    return new Pace(rateAfter(newest.queuedBytes, delayNanos - diskNanos, settings), shortest, left);
  }

  /**
   * One late answer at most halves the rate, because it may come from a pause of the JVM. A quick answer at most doubles what has been
   * tried, because many links let a short burst through at full speed.
   */
  private long rateAfter(long bytes, long delayNanos, RaftSettings settings) {
    if (bytes < FEW_BYTES) {
      return bytesPerSecond;
    }
    long allowedNanos = allowedNanos(settings);
    long measured = (long) (NANOS_PER_SECOND * bytes / Math.max(delayNanos, allowedNanos / 2));
    return delayNanos > allowedNanos
        ? Math.max(Math.max(measured, bytesPerSecond / 2), MIN_BYTES_PER_SECOND) : Math.max(measured, bytesPerSecond);
  }

  /** The messages count as lost. They may only be slow, so the next ones are small, and get more time. */
  Pace timedOut() {
    return unansweredBytes() < FEW_BYTES ? withoutFlights()
        : new Pace(Math.clamp(bytesPerSecond / 2, MIN_BYTES_PER_SECOND, FIRST_BYTES_PER_SECOND), shortestNanos, List.of());
  }

  Pace withoutFlights() {
    return new Pace(bytesPerSecond, shortestNanos, List.of());
  }

  private long unansweredBytes() {
    long bytes = 0;
    for (Flight flight : flights) {
      bytes += flight.bytes;
    }
    return bytes;
  }

  private long bytesWithin(long nanos) {
    return Math.clamp((long) (bytesPerSecond * (nanos / NANOS_PER_SECOND)), MIN_WINDOW_BYTES, MAX_WINDOW_BYTES);
  }

  private long allowedNanos(RaftSettings settings) {
    return Math.clamp(shortestNanos, 0, settings.electionTimeoutMin().toNanos()) + queueNanos(settings);
  }

  private static long queueNanos(RaftSettings settings) {
    return settings.electionTimeoutMin().toNanos() / 3;
  }
}
