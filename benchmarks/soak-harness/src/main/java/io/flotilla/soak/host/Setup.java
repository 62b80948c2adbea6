package io.flotilla.soak.host;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What the script has prepared.
 *
 * @param work a folder that the script deletes after the run
 * @param logs the folder for the output of the nodes and commands
 * @param faketime the library libfaketimeMT
 * @param roundTrip the delay between two hosts, there and back. Zero: the script has not compiled the delay line
 */
public record Setup(Path work, Path logs, Path faketime, Duration roundTrip) {
  /** The unpacked archive under test. */
  public Path current() {
    return work.resolve("current");
  }

  /** The unpacked archive of the release with which the cluster starts. */
  public Path former() {
    return work.resolve("former");
  }

  /**
   * Halves the time of each later start. The launcher creates missing class caches for the command {@code up}, and then that command refuses
   * the number of nodes. The caches are kept for later runs with the same archives.
   */
  public void createClassCaches() throws IOException, InterruptedException {
    for (Path archive : List.of(former(), current())) {
      new ProcessBuilder(launcherOf(archive).toString(), "up", "--nodes", "0").redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    }
  }

  static Path launcherOf(Path archive) {
    return archive.resolve("bin/flotilla");
  }

  Path slowSync() {
    return work.resolve("slow-sync.so");
  }

  Path nodeConfiguration() {
    return work.resolve("node.conf");
  }
}
