package io.flotilla.persistence.segment;

import java.util.OptionalLong;

/** What the {@link LowerTier} needs of the segments, because its deletions cover them too. */
public interface UpperTier {
  /** Empty if no segment has a live event of this id. Ask the lower tier only afterwards, because the event may be moving there. */
  OptionalLong lastSequenceNr(String persistenceId);

  /** The lower tier has stored a deletion up to this number. Call it before the next change of the segments. */
  void onDeleted(String persistenceId, long upToSequenceNr);
}
