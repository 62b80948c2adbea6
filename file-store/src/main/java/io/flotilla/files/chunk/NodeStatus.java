package io.flotilla.files.chunk;

import io.flotilla.files.namespace.Piece;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;

/**
 * What one node knows about its own part of the file store.
 *
 * @param knownPorts the nodes whose chunk ports it knows
 */
public record NodeStatus(SortedSet<String> knownPorts, long freeBytes, Repairs repairs, Scrubbing scrubbing) {
  /** The list of pieces is cut off after this many. */
  public static final int MAX_LISTED_PIECES = 10_000;

  /**
   * The state of the rounds.
   *
   * @param storedBytes the size of the node's files, with dead pieces and without holes
   * @param pendingCopies the chunks that it must still rebuild
   * @param unreadablePieces for how many pieces it has found no good copy on any node that answers
   * @param sinceRound the time since the end of the last round, or since the node's start
   */
  public record Repairs(long files, long storedBytes, long pendingCopies, long copiedBytes, long damagedBlocks,
      long unreadablePieces, List<Piece> firstUnreadable, Duration sinceRound) {}

  /**
   * The state of scrubbing.
   *
   * @param isChecking an operator's check has not ended, or the node has not yet tried to repair all that it has found
   * @param pendingChunks how many chunks the current pass must still read
   * @param sincePass the time since the end of the last whole pass
   */
  public record Scrubbing(boolean isChecking, long pendingChunks, Duration sincePass) {}
}
