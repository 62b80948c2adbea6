package io.flotilla.raft.machine.meter;

import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.layers.Span;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The meters of one state machine. A new meter counts the old records in steps. Meanwhile, changes before its cursor adjust it, and
 * a later step finds the other ones. Not thread-safe.
 */
public final class Meters {
  /** The work for a record whose value is not read. It is a part of the stored format, because old logs are replayed. */
  public static final int ROW_WORK_BYTES = 1024;

  /** The records of the machine. */
  @FunctionalInterface
  public interface Source {
    /** Offers the records of the span in their order, until the visitor refuses one. */
    void visit(Span span, Visitor visitor);
  }

  @FunctionalInterface
  public interface Visitor {
    boolean takes(byte[] key, Amount amount, long workBytes);
  }

  private final Source source;
  private long number;
  private Meter[] meters = {};
  /** For each meter, the nearest earlier one with a higher end, or -1. So a change skips the neighbours of its own ranges. */
  private int[] outer = {};

  public Meters(Source source) {
    this.source = source;
  }

  public boolean isEmpty() {
    return meters.length == 0;
  }

  // Changes of records

  /** The numbers are negative for a record that is removed. */
  public void add(byte[] key, long bytes, long keys) {
    for (int i = lastEndingAfter(key, lastStartingUpTo(key)); i >= 0; i = lastEndingAfter(key, i - 1)) {
      meters[i] = meters[i].changed(key, new Amount(bytes, keys));
    }
  }

  private int lastEndingAfter(byte[] key, int upToIndex) {
    int i = upToIndex;
    while (i >= 0 && Arrays.compareUnsigned(meters[i].range().end(), key) <= 0) {
      i = outer[i];
    }
    return i;
  }

  private int lastStartingUpTo(byte[] key) {
    int low = 0;
    int high = meters.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(meters[middle].range().start(), key) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }

  /** An unknown amount has entered or left the span. */
  public void onUnknownChange(Span span) {
    restartUnless(meter -> meter.hasCountedNothing(span));
  }

  /** All records of one span have moved to another one. */
  public void onMoved(Span from, Span to) {
    restartUnless(meter -> (meter.hasCountedAll(from) && meter.hasCountedAll(to))
        || (meter.hasCountedNothing(from) && meter.hasCountedNothing(to)));
  }

  private void restartUnless(Predicate<Meter> isStillExact) {
    Arrays.setAll(meters, i -> isStillExact.test(meters[i]) ? meters[i] : meters[i].restarted());
  }

  /** Whether a change of this key concerns a meter, now or later. */
  public boolean covers(byte[] key) {
    return lastEndingAfter(key, lastStartingUpTo(key)) >= 0;
  }

  // Commands

  public void apply(MeterCommand command) {
    switch (command) {
      case MeterCommand.TrackRanges track when track.number() == number -> track(track.ranges());
      case MeterCommand.TrackRanges _ -> { }
      case MeterCommand.CountRecords(long maxWorkBytes) -> count(maxWorkBytes);
    }
  }

  private void track(List<MeteredRange> ranges) {
    Map<MeteredRange, Meter> kept = Arrays.stream(meters).collect(Collectors.toMap(Meter::range, meter -> meter));
    restore(new Readings(number + 1,
        ranges.stream().sorted().distinct().map(range -> kept.getOrDefault(range, Meter.begin(range))).toList()));
  }

  private void count(long maxWorkBytes) {
    long leftBytes = maxWorkBytes;
    for (int i = 0; i < meters.length && leftBytes > 0; i++) {
      if (!meters[i].isComplete()) {
        Step step = new Step(meters[i].range().span().from(meters[i].cursor()), leftBytes);
        meters[i] = meters[i].advanced(step.cursor, step.amount);
        leftBytes = step.leftBytes - ROW_WORK_BYTES;
      }
    }
  }

  /** Counts the span in one step, which may take long. */
  public Amount amountIn(Span span) {
    return new Step(span, Long.MAX_VALUE).amount;
  }

  /** Counts the first records of a span. */
  private final class Step {
    Amount amount = Amount.NONE;
    byte[] cursor;
    long leftBytes;

    Step(Span span, long maxWorkBytes) {
      cursor = span.end();
      leftBytes = maxWorkBytes;
      source.visit(span, this::takes);
    }

    private boolean takes(byte[] key, Amount more, long workBytes) {
      if (leftBytes <= 0) {
        cursor = key;
        return false;
      }
      amount = amount.plus(more);
      leftBytes -= workBytes;
      return true;
    }
  }

  // Snapshots

  public Readings readings() {
    return new Readings(number, Arrays.asList(meters));
  }

  /** Empty if the group has never had a meter. So a snapshot below the level has no part that older programs lack. */
  public Optional<Readings> ifUsed() {
    return number == 0 ? Optional.empty() : Optional.of(readings());
  }

  public void offerForCheck(StateParts parts) {
    ifUsed().ifPresent(readings -> parts.add("meters", out -> out.write(Readings.CODEC.encode(readings))));
  }

  /** Call this after the records are restored. Otherwise they would be added again. */
  public void restore(Readings readings) {
    number = readings.number();
    meters = readings.meters().toArray(Meter[]::new);
    outer = new int[meters.length];
    for (int i = 0; i < meters.length; i++) {
      outer[i] = lastEndingAfter(meters[i].range().end(), i - 1);
    }
  }
}
