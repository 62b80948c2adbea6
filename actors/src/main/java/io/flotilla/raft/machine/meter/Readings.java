package io.flotilla.raft.machine.meter;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;

/**
 * All meters of a group, ordered by their ranges.
 *
 * @param number counts the changes of the list of ranges
 */
@Since(6)
public record Readings(long number, List<Meter> meters) {
  public static final RecordCodec<Readings> CODEC = RecordCodec.of(Readings.class);

  public Readings {
    meters = List.copyOf(meters);
  }

  public List<MeteredRange> ranges() {
    return meters.stream().map(Meter::range).toList();
  }

  /** Whether a command has had an effect since the earlier readings. */
  public boolean hasAdvancedFrom(Readings earlier) {
    return number != earlier.number || !meters.stream().map(Meter::countedRange).toList()
        .equals(earlier.meters.stream().map(Meter::countedRange).toList());
  }

  public boolean isComplete() {
    return meters.stream().allMatch(Meter::isComplete);
  }
}
