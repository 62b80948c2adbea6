package io.flotilla.persistence.segment;

import java.util.List;
import java.util.Optional;

/** The database below the segments. Each change is atomic. It is durable on return, with all earlier ones, even without {@code fsync}. */
public interface LowerTier {
  /** Empty if no segment was ever begun. */
  Optional<SegmentList> segmentList();

  void save(SegmentList list);

  /** The events up to this number are in this tier, or deleted. 0 if there are none. */
  long floorOf(String persistenceId);

  /** Stores events that leave the segments. */
  void take(List<EventWrite> writes);
}
