package io.flotilla.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Heartbeat;
import io.flotilla.work.Pause;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Shows other commands that one is running: the file {@code RUN.create} or {@code RUN.prune}, which is written once,
 * and {@code RUN.alive}, which is written again and again. A prune deletes the mark of a command that seems dead. If
 * that command goes on after all, it notices the loss, and fails. So a wrong clock costs no data.
 */
public final class RunMark implements Closeable {
  static final String FOLDER = "running/";
  static final Duration DEAD_AFTER = Duration.ofMinutes(5);
  static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

  private static final Duration BEAT = Duration.ofSeconds(30);
  private static final String CREATE = ".create";
  private static final String PRUNE = ".prune";
  private static final String ALIVE = ".alive";
  private static final Pattern NAME = Pattern.compile(FOLDER + "[0-9a-f]{16}\\.(create|prune|alive)");
  private static final byte[] TEXT = "A command of Flotilla is using this repository.\n".getBytes(UTF_8);

  /** The files of another command. */
  record Other(List<Storage.Item> files, boolean isAlive) {
    boolean creates() {
      return files.stream().anyMatch(file -> file.name().endsWith(CREATE));
    }

    boolean prunes() {
      return files.stream().anyMatch(file -> file.name().endsWith(PRUNE));
    }
  }

  private final Storage storage;
  private final long run;
  private final String name;
  private final Heartbeat heartbeat;

  private RunMark(Storage storage, long run, String kind) throws IOException {
    this.storage = storage;
    this.run = run;
    this.name = prefix() + kind;
    storage.write(name, TEXT);
    heartbeat = new Heartbeat(BEAT, () -> {
      beat();
      return BEAT;
    });
  }

  /** {@code run} must be random. */
  public static RunMark ofCreate(Storage storage, long run) throws IOException {
    return new RunMark(storage, run, CREATE);
  }

  static RunMark ofPrune(Storage storage, long run) throws IOException {
    return new RunMark(storage, run, PRUNE);
  }

  static boolean hasPrune(Storage storage) throws IOException {
    return storage.list(FOLDER).stream().anyMatch(item -> item.name().endsWith(PRUNE));
  }

  static boolean hasCreate(Storage storage) throws IOException {
    return storage.list(FOLDER).stream().anyMatch(item -> isOfMark(item.name()) && item.name().endsWith(CREATE));
  }

  static boolean isOfMark(String name) {
    return NAME.matcher(name).matches();
  }

  public String name() {
    return name;
  }

  public PackWriter newPacks(int packBytes, CommandContext context) {
    return new PackWriter(storage, run, packBytes, context.tasks(2));
  }

  void requireHeld() throws IOException {
    if (storage.list(FOLDER).stream().noneMatch(item -> item.name().equals(name))) {
      throw new CommandFailedException("this command has paused for so long that a prune has assumed that it had died; rerun it");
    }
  }

  /** Only for a {@code create} that has lost its mark. Otherwise it and a prune would wait for each other. */
  void awaitPrunes() throws IOException, InterruptedException {
    while (others().stream().anyMatch(other -> other.isAlive() && other.prunes())) {
      Pause.of(LOOK_AGAIN);
    }
  }

  /** It compares only times of the storage's own clock. */
  List<Other> others() throws IOException {
    beat();
    Map<String, List<Storage.Item>> byRun =
        storage.list(FOLDER).stream().filter(item -> isOfMark(item.name()))
        .collect(Collectors.groupingBy(item -> item.name().substring(0, item.name().lastIndexOf('.'))));
    Instant now = latestOf(byRun.getOrDefault(prefix(), List.of()));
    byRun.remove(prefix());
    return byRun.values().stream().map(files -> new Other(files, latestOf(files).plus(DEAD_AFTER).isAfter(now))).toList();
  }

  private static Instant latestOf(List<Storage.Item> files) {
    return files.stream().map(Storage.Item::modified).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
  }

  private void beat() throws IOException {
    storage.write(prefix() + ALIVE, TEXT);
  }

  private String prefix() {
    return FOLDER + HexFormat.of().toHexDigits(run);
  }

  /** It also works after Ctrl-C. */
  @Override
  public void close() throws IOException {
    boolean wasInterrupted = Thread.interrupted();
    try {
      heartbeat.close();
      storage.delete(prefix() + ALIVE);
      storage.delete(name);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
