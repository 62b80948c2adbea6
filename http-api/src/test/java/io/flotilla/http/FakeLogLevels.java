package io.flotilla.http;

import io.flotilla.http.cluster.LogLevels;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.event.Level;

/** Keeps the last change. Its clock stands at the epoch. */
final class FakeLogLevels implements LogLevels {
  private volatile List<Change> changes = List.of();

  @Override
  public String configured() {
    return "info";
  }

  @Override
  public List<Change> changes() {
    return changes;
  }

  @Override
  public void change(String logger, Level level, Duration time) {
    changes = List.of(new Change(logger, level, Instant.EPOCH.plus(time)));
  }

  @Override
  public void reset() {
    changes = List.of();
  }
}
