package io.flotilla.scenarios.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Lets calls in different JVMs detect each other, with marker files. */
final class Marks {
  private static final String WORKING = "working-";
  private static final String HAS_LOOKED = "looked-";

  private Marks() {}

  /**
   * Keeps a marker file of this process for this time. Returns the processes that had one at the same time. The first
   * calls of a job wait for each other, because a slow machine may start the second JVM much later than the first.
   */
  static List<Long> workAtTheSameTime(Path folder, Duration time) throws IOException {
    long self = ProcessHandle.current().pid();
    Path mark = Files.writeString(folder.resolve(WORKING + self), "");
    awaitTwo(folder, WORKING);
    List<Long> together = processes(folder, WORKING).stream().filter(pid -> ProcessHandle.of(pid).isPresent()).toList();
    Files.writeString(folder.resolve(HAS_LOOKED + self), "");
    awaitTwo(folder, HAS_LOOKED);
    pass(time);
    Files.deleteIfExists(mark);
    return together;
  }

  /** Returns at once if two processes have already seen each other. */
  private static void awaitTwo(Path folder, String prefix) throws IOException {
    while (processes(folder, prefix).size() < 2 && processes(folder, HAS_LOOKED).size() < 2) {
      pass(Duration.ofMillis(20));
    }
  }

  private static List<Long> processes(Path folder, String prefix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith(prefix))
          .map(name -> Long.valueOf(name.substring(prefix.length()))).sorted().toList();
    }
  }

  static void pass(Duration time) {
    long deadline = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
