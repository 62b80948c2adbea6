package io.flotilla.persistence;

/** How far one step has brought a pass that frees the space of deleted data. */
public enum CompactionStep {
  /** The next step continues the pass. */
  UNFINISHED,
  FINISHED,
  /** The pass has ended, but has left out files that the disk had no room to rewrite. */
  LACKED_ROOM
}
