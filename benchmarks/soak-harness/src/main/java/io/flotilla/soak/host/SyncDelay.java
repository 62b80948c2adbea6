package io.flotilla.soak.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;

/** The time that each sync of a host's node takes longer, through the library of {@code slow-sync.c}. */
public final class SyncDelay {
  private final Path file;

  SyncDelay(Path folder) throws IOException {
    file = folder.resolve("sync-delay");
    set(Duration.ZERO);
  }

  /** Applies to each sync that begins from now on. */
  public void set(Duration delay) throws IOException {
    Path next = Files.writeString(file.resolveSibling("sync-delay.next"), delay.toMillis() + "\n");
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  Map<String, String> environment() {
    return Map.of("SLOW_SYNC_FILE", file.toString());
  }
}
