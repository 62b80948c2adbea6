package io.flotilla.files.round;

import io.flotilla.files.platform.ChunkDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where scrubbing stands. It is stored, so that frequent restarts do not keep a pass from ending. Times are those of the wall clock.
 *
 * @param afterChunk the last chunk that the current pass has read; 0 between two passes
 * @param startedMillis when the current or last pass began
 * @param endedMillis when the last whole pass ended
 */
record ScrubPosition(long afterChunk, long startedMillis, long endedMillis) {
  private static final String NOTE = "scrub-position";
  private static final Pattern TEXT = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) ([0-9]{1,18})");

  /** If the note is missing or damaged, a pass is due at once. */
  static ScrubPosition read(ChunkDisk disk, long nowMillis) throws IOException {
    return disk.readNote(NOTE).map(TEXT::matcher).filter(Matcher::matches)
        .map(text -> new ScrubPosition(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)), Long.parseLong(text.group(3))))
        .orElse(new ScrubPosition(0, 0, nowMillis));
  }

  void write(ChunkDisk disk) throws IOException {
    disk.writeNote(NOTE, afterChunk + " " + startedMillis + " " + endedMillis);
  }

  /** A clock that was set back does not put the next pass off. */
  boolean isDue(long nowMillis, Duration interval) {
    return afterChunk > 0 || Math.abs(nowMillis - startedMillis) >= interval.toMillis();
  }
}
