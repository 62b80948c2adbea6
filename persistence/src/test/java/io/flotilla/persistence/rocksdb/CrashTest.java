package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process at random moments with SIGKILL. Afterwards every acknowledged event must exist, and no temporary files may remain. */
@Tag("slow")
@Tag("consensus")
class CrashTest {
  /** One has segments, and the other has not. */
  private static final int FOLDERS = 2;
  private static final int KILLS = 5;
  private static final int MAX_ACKNOWLEDGEMENTS = 600;

  @TempDir Path folder;

  @Test
  void everyAcknowledgedEventSurvivesKill() throws InterruptedException, ExecutionException {
    long seed = Long.getLong("crash.seed", System.nanoTime());
    List<Future<Void>> runs = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(FOLDERS)) {
      for (int number = 0; number < FOLDERS; number++) {
        Crashes crashes = new Crashes(folder.resolve("data" + number), seed + number, TieredJournal.LEVEL - number);
        runs.add(threads.submit(() -> {
          crashes.run();
          return null;
        }));
      }
    }
    for (Future<Void> run : runs) {
      run.get();
    }
  }

  /** Kills and restarts the process on one data folder. */
  private static final class Crashes {
    private final Path directory;
    private final Path temporaryFiles;
    private final long seed;
    private final int level;

    /** For each actor, the highest number that was acknowledged as durable. */
    private final Map<String, Long> acknowledged = new TreeMap<>();

    Crashes(Path directory, long seed, int level) {
      this.level = level;
      this.directory = directory;
      this.temporaryFiles = directory.resolveSibling(directory.getFileName() + "-tmp");
      this.seed = seed;
    }

    void run() throws IOException, InterruptedException {
      Files.createDirectories(temporaryFiles);
      Random random = new Random(seed);
      for (int kill = 1; kill <= KILLS; kill++) {
        runAndKill(random.nextInt(MAX_ACKNOWLEDGEMENTS), "kill %d, crash.seed=%d".formatted(kill, seed));
      }
      assertThat(temporaryFiles).isEmptyDirectory();
      try (TestSystem system = TestSystem.start(directory)) {
        JournalClient journal = new JournalClient(system);
        acknowledged.forEach((id, count) ->
            assertThat(journal.replay(id).payloads()).hasSizeGreaterThanOrEqualTo(count.intValue()));
      }
    }

    private void runAndKill(int afterAcknowledgements, String run) throws IOException, InterruptedException {
      Process process = start();
      try (BufferedReader out = process.inputReader()) {
        int recovered = 0;
        int seen = 0;
        for (String line = out.readLine(); line != null; line = out.readLine()) { // after the kill, reads the rest of the output
          if (!line.startsWith("recovered ") && !line.startsWith("acknowledged ")) {
            continue; // On a slow machine Pekko prints warnings.
          }
          String[] words = line.split(" ", 3);
          long count = Long.parseLong(words[2]);
          if (words[0].equals("recovered")) {
            assertThat(count).as("%s: %s", run, words[1]).isGreaterThanOrEqualTo(acknowledged.getOrDefault(words[1], 0L));
            recovered++;
          } else {
            acknowledged.put(words[1], count);
            seen++;
          }
          if (recovered == WritingProcess.ACTORS && seen >= afterAcknowledgements) {
            process.toHandle().destroyForcibly(); // Process.destroyForcibly would close the pipe as well
          }
        }
        assertThat(recovered).as(run).isEqualTo(WritingProcess.ACTORS);
      } finally {
        process.destroyForcibly().waitFor();
      }
    }

    private Process start() throws IOException {
      return new ProcessBuilder(List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
              "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
              "-Djava.io.tmpdir=" + temporaryFiles,
              "-cp", System.getProperty("java.class.path"),
              WritingProcess.class.getName(), directory.toString(), Integer.toString(level)))
          .redirectError(ProcessBuilder.Redirect.INHERIT)
          .start();
    }
  }
}
