package io.flotilla.raft.machine.meter;

import io.flotilla.codec.Since;
import java.util.List;

/** The commands for a group's meters. Each may arrive twice or late. */
public sealed interface MeterCommand {
  /** Keeps a meter for exactly these ranges. It changes nothing unless the group's {@link Readings} still have this number. */
  @Since(6)
  record TrackRanges(long number, List<MeteredRange> ranges) implements MeterCommand {}

  /** Advances the cursors over old records, until the step has cost about as much as reading this many bytes. */
  @Since(6)
  record CountRecords(long maxWorkBytes) implements MeterCommand {}
}
