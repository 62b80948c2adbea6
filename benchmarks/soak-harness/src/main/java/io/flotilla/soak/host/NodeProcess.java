package io.flotilla.soak.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The process of {@code flotilla node} on one host. Only the thread that plays the faults uses it. */
public final class NodeProcess {
  private static final Duration STOP_LIMIT = Duration.ofSeconds(60);
  /** By default, each node on a small machine would have only one event loop. */
  private static final Map<String, String> EVENT_LOOPS = Map.of("n3", "3");

  private final String name;
  private final Setup setup;
  private final Certificates certificates;
  private final Network network;
  private final Path data;
  /** The variables that load and control the libraries for the clock and the syncs. */
  private final Map<String, String> preloads;
  private final LogPipe log;
  private Path archive;
  /** Null while the node is meant to be down. */
  private Process process;

  NodeProcess(String name, Setup setup, Certificates certificates, Network network, Path data, Map<String, String> preloads)
      throws IOException, InterruptedException {
    this.name = name;
    this.setup = setup;
    this.certificates = certificates;
    this.network = network;
    this.data = data;
    this.preloads = Map.copyOf(preloads);
    log = new LogPipe(setup.work().resolve(name).resolve("output"), setup.logs().resolve(name + ".log"));
    archive = setup.current();
  }

  /** Takes effect at the next start. */
  void install(Path unpacked) {
    archive = unpacked;
  }

  Path data() {
    return data;
  }

  public LogPipe log() {
    return log;
  }

  /** Does nothing if the node runs. */
  void start(Map<String, String> settings) throws IOException {
    if (process != null) {
      return;
    }
    note("starts");
    List<String> command = new ArrayList<>(network.enter());
    command.addAll(List.of(Setup.launcherOf(archive).toString(), "node", "--id", name, "--data", data.toString(),
        "--config", setup.nodeConfiguration().toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.entrance()));
    builder.environment().putAll(preloads);
    builder.environment().putAll(settings);
    builder.environment().putAll(Map.of(
        "SOAK_ADDRESS", network.address(),
        "SOAK_CERTIFICATES", certificates.folder().toString(),
        "FLOTILLA_LINKS_PORT", Integer.toString(Host.LINK_PORT),
        "FLOTILLA_LOOPS_COUNT", EVENT_LOOPS.getOrDefault(name, "1"),
        "FLOTILLA_NODE_OPTIONS", String.join(" ", jvmOptions()),
        "ROCKSDB_SHAREDLIB_DIR", Files.createDirectories(setup.work().resolve(name).resolve("native")).toString()));
    if (archive.equals(setup.current())) { // The former release lacks the setting. Small segments are soon moved, dropped and reused.
      builder.environment().put("FLOTILLA_PERSISTENCE_SEGMENT_SIZE", "1 MiB");
    }
    process = builder.start();
  }

  public void kill() throws IOException, InterruptedException {
    if (process != null) {
      note("is killed");
      process.destroyForcibly().waitFor();
      process = null;
    }
  }

  /** Stops the node cleanly, with SIGTERM. */
  void stop() throws IOException, InterruptedException, TimeoutException {
    note("is stopped");
    process.destroy();
    Time.await(name + " to stop after SIGTERM", STOP_LIMIT, () -> !process.isAlive());
    process = null;
  }

  /** Pauses the nodes at the same moment. Otherwise the last one could finish its syncs. Returns when none of their threads runs. */
  public static void pause(List<Host> hosts) throws IOException, InterruptedException {
    List<NodeProcess> nodes = hosts.stream().map(Host::node).filter(NodeProcess::isAlive).toList();
    if (!nodes.isEmpty()) {
      Shell.run(Stream.concat(Stream.of("kill", "-STOP"), nodes.stream().map(NodeProcess::pid)).toArray());
    }
    for (NodeProcess node : nodes) {
      node.note("is paused");
      if (!Time.holdsWithin(STOP_LIMIT, () -> !node.hasActiveThread())) {
        throw new IOException(node.name + " does not pause");
      }
    }
  }

  public void resume() throws IOException, InterruptedException {
    if (isAlive()) {
      note("continues");
      Shell.run("kill", "-CONT", process.pid());
    }
  }

  /** The exit status, if the node has ended although it was neither killed nor stopped. */
  public OptionalInt unexpectedExit() {
    return process == null || process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  public long pid() {
    return process.pid();
  }

  private boolean isAlive() {
    return process != null && process.isAlive();
  }

  private boolean hasActiveThread() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
      return !threads.allMatch(NodeProcess::isStopped);
    }
  }

  private static boolean isStopped(Path thread) {
    try {
      return Files.readString(thread.resolve("status")).contains("State:\tT");
    } catch (IOException _) {
      return true; // The thread has ended.
    }
  }

  private List<String> jvmOptions() {
    return List.of(
        // The nodes share a few cores, and restart every minute. The optimising compiler would take half of the CPU time.
        "-XX:TieredStopAtLevel=1",
        // Only that compiler uses the CPU's instructions for AES-GCM. Without them, AES takes five times as long as ChaCha20, and large
        // values would saturate the cores.
        "-Djdk.tls.server.cipherSuites=TLS_CHACHA20_POLY1305_SHA256,TLS_AES_128_GCM_SHA256",
        // Otherwise resident memory would grow for as long as the heap has unused pages.
        "-XX:+AlwaysPreTouch",
        "-XX:NativeMemoryTracking=summary",
        "-XX:ErrorFile=" + setup.logs().resolve(name + "-crash-%p.log"));
  }

  private void note(String event) throws IOException {
    log.append("---- %s: %s %s%n".formatted(Time.text(Time.nowNanos()), name, event));
  }
}
