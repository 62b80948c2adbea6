package io.flotilla.cli.common;

import io.flotilla.terminal.Terminal;
import io.flotilla.text.Quantities;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import me.tongfei.progressbar.ProgressBar;

/**
 * Shows on standard error how far one step of a command is: a bar on a terminal, and otherwise a line every five seconds.
 * A quick step shows nothing. One thread at a time may use it.
 */
public final class ProgressDisplay implements Progress {
  private static final Duration BAR_AFTER = Duration.ofMillis(500);
  private static final Duration LINE_EVERY = Duration.ofSeconds(5);
  private static final long MEBIBYTE = 1 << 20;

  private final PrintWriter err;
  private final String step;
  private final Unit unit;
  private final long total;
  private final boolean hasTerminal = Terminal.showsErrors();
  private Optional<ProgressBar> bar = Optional.empty();
  private long shownNanos = System.nanoTime();
  private long done;

  /** {@code step} is a word such as "verifying". {@code total} may be {@link #UNKNOWN}. */
  public ProgressDisplay(PrintWriter err, String step, Unit unit, long total) {
    this.err = err;
    this.step = step;
    this.unit = unit;
    this.total = total;
  }

  /** For reading a file or a pipe. */
  public static ProgressDisplay ofFile(PrintWriter err, String step, Path file) throws IOException {
    return new ProgressDisplay(err, step, Unit.BYTES, Files.isRegularFile(file) ? Files.size(file) : UNKNOWN);
  }

  @Override
  public void advance(long units) {
    done += units;
    if (bar.isPresent()) {
      bar.get().stepTo(done);
    } else if (System.nanoTime() - shownNanos > (hasTerminal ? BAR_AFTER : LINE_EVERY).toNanos()) {
      show();
    }
  }

  /** Leaves the bar on the screen. */
  @Override
  public void close() {
    bar.ifPresent(ProgressBar::close);
  }

  private String noun() {
    return switch (unit) {
      case BYTES  -> "byte";
      case KEYS   -> "key";
      case ZNODES -> "znode";
      case CHUNKS -> "chunk";
      case ROWS   -> "row";
    };
  }

  private void show() {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - shownNanos);
    shownNanos = System.nanoTime();
    if (hasTerminal) {
      bar = Optional.of(Terminal.progressBar(step, total)
          .setUnit(unit == Unit.BYTES ? " MiB" : " " + noun() + "s", unit == Unit.BYTES ? MEBIBYTE : 1)
          .startsFrom(done, elapsed).build());
    } else {
      String amount = unit == Unit.BYTES ? Quantities.bytes(done) : Quantities.count(done, noun());
      err.println(step + ": " + amount + (total > 0 ? " (%s%%)".formatted(Math.min(100, 100 * done / total)) : ""));
      err.flush();
    }
  }
}
