package io.flotilla.soak.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** The time of day that a host's node sees, through libfaketime. The monotonic clock stays correct. */
public final class WallClock {
  private final Path file;

  WallClock(Path folder) throws IOException {
    file = folder.resolve("clock");
    set(Duration.ZERO);
  }

  /** The node sees the new offset within a second. */
  public void set(Duration offset) throws IOException {
    Path next = Files.writeString(file.resolveSibling("clock.next"), String.format(Locale.ROOT, "%+d%n", offset.toSeconds()));
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  Map<String, String> environment() {
    return Map.of(
        "FAKETIME_TIMESTAMP_FILE", file.toString(),
        "FAKETIME_CACHE_DURATION", "1",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        "NO_FAKE_STAT", "1",
        // With this fix, each timed wait of the JVM would return at once.
        "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }
}
