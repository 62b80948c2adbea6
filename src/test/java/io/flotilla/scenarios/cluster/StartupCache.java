package io.flotilla.scenarios.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Creates caches of loaded and linked classes, like the launcher. The scenarios start dozens of JVMs, and a start with a cache takes a third of
 * the time. The caches are created once in each test run, by trial runs of one node and one command. The tests also work without them, but take
 * longer.
 */
final class StartupCache {
  private static final Path FOLDER = Path.of("target", "trial-run").toAbsolutePath();
  private static final CompletableFuture<Optional<Path>> OF_NODES = begin(Program.NODE, StartupCache::runNode);
  private static final CompletableFuture<Optional<Path>> OF_COMMANDS = begin(Program.COMMAND, StartupCache::runCommand);

  /** Runs the program for which the cache is created, with these JVM options. */
  private interface TrialRun {
    void run(List<String> command, Path scratch) throws IOException, InterruptedException;
  }

  private StartupCache() {}

  static Optional<Path> of(Program program) {
    return (program == Program.NODE ? OF_NODES : OF_COMMANDS).join();
  }

  private static CompletableFuture<Optional<Path>> begin(Program program, TrialRun trial) {
    return CompletableFuture.supplyAsync(() -> make(program, trial), Thread.ofPlatform()::start);
  }

  private static Optional<Path> make(Program program, TrialRun trial) {
    try {
      Path scratch = FOLDER.resolve(program.name());
      Path cache = scratch.resolve("classes.aot");
      clear(scratch);
      List<String> command = new ArrayList<>(Cli.java());
      command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:AOTCacheOutput=" + cache, "-cp", program.classPath(), program.mainClass()));
      trial.run(command, scratch);
      return Files.exists(cache) ? Optional.of(cache) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static void clear(Path folder) throws IOException {
    Files.createDirectories(folder);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
    Files.createDirectories(folder);
  }

  private static Process start(List<String> command, Path scratch) throws IOException {
    return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(scratch.resolve("out").toFile()).start();
  }

  private static void runNode(List<String> command, Path scratch) throws IOException, InterruptedException {
    int port = LocalCluster.freePorts(2);
    Path config = Files.writeString(scratch.resolve("node.conf"), NodeProcess.certificateIn(scratch) + """
        flotilla {
          node.id = trial
          persistence.directory = "%s"
          http.port = %d
          remoting.port = %d
          cluster.initial-nodes = [{ id = trial, host = 127.0.0.1, port = %d }]
        }
        """.formatted(scratch.resolve("data"), port, port + 1, port + 1));
    command.addAll(List.of("--config", config.toString()));
    Process node = start(command, scratch);
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest question = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/readyz".formatted(port))).build();
      Await.until("the node of the trial run is ready or has ended",
          () -> !node.isAlive() || http.send(question, BodyHandlers.discarding()).statusCode() == 200);
    } finally {
      node.destroy();
      awaitEnd(node);
    }
  }

  /** Runs a command that fails because no node listens on the port. Until then it has loaded nearly all classes that commands use. */
  private static void runCommand(List<String> command, Path scratch) throws IOException, InterruptedException {
    int port = LocalCluster.freePorts(1);
    command.addAll(List.of("kv", "get", "--endpoint", "http://127.0.0.1:" + port, "--timeout", "1", "key"));
    awaitEnd(start(command, scratch));
  }

  /** Waits until the process has ended, because it writes the cache at its end. */
  private static void awaitEnd(Process process) throws InterruptedException {
    if (!process.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
  }
}
