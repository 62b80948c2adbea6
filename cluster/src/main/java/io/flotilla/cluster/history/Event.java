package io.flotilla.cluster.history;

import io.flotilla.codec.Since;

/**
 * Something that one node has seen.
 *
 * @param timeMillis by that node's wall clock
 * @param text a sentence without its full stop. It contains only ids, and no user's text
 */
@Since(3)
public record Event(long timeMillis, Kind kind, String text) {
  public enum Kind { START, FAILURE, RETURN, ELECTION, MOVE }
}
