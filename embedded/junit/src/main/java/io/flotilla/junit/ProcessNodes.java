package io.flotilla.junit;

import io.flotilla.embedded.FlotillaNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Nodes as processes of the archive's launcher. */
final class ProcessNodes implements Nodes {
  static final String HOME_PROPERTY = "flotilla-junit.home";

  /** Becomes the node. A child kills it at the end of its input, so that no node outlives a test's JVM that was killed. */
  private static final String WATCHED = "exec 3<&0; (read -r _ <&3; kill -9 $$) >/dev/null 2>&1 & exec \"$@\" </dev/null 3<&-";

  private final Path launcher;
  private final Map<String, Process> processes = new HashMap<>();
  private final Map<String, Path> logs = new HashMap<>();

  /** {@code property} is the value of {@link #HOME_PROPERTY}. */
  ProcessNodes(Optional<String> property) {
    Optional<String> home = property.or(() -> Optional.ofNullable(System.getenv("FLOTILLA_HOME"))).filter(text -> !text.isEmpty());
    Stream<Path> folders = home.map(folder -> Stream.of(Path.of(folder, "bin"), Path.of(folder)))
        .orElseGet(() -> Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)).map(Path::of));
    launcher = folders.map(folder -> folder.resolve("flotilla").toAbsolutePath()).filter(Files::isRegularFile).findFirst()
        .orElseThrow(() -> new ExtensionConfigurationException(
            "processes = true needs Flotilla's archive, but %s. Unpack it, and name its folder in FLOTILLA_HOME or with -D%s"
                .formatted(home.map(folder -> folder + " has no bin/flotilla").orElse("flotilla is not on the PATH"), HOME_PROPERTY)));
  }

  @Override
  public void start(String id, Path config) throws IOException {
    logs.put(id, config.resolveSibling(id + ".log"));
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", WATCHED, "node", launcher.toString(), "node", "--config", config.toString())
        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(logs.get(id).toFile()));
    // Such a variable would override the file, and could name a real data folder.
    builder.environment().keySet().removeIf(name -> name.startsWith("FLOTILLA_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    processes.put(id, builder.start());
  }

  @Override
  public void crash(String id) {
    Process process = processes.remove(id);
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }

  @Override
  public Optional<String> failure(String id) {
    Process process = processes.get(id);
    return process.isAlive() ? Optional.empty() : Optional.of("exit status %d: %s".formatted(process.exitValue(), lastLine(id)));
  }

  private String lastLine(String id) {
    try {
      List<String> lines = new String(Files.readAllBytes(logs.get(id)), StandardCharsets.UTF_8).lines().toList();
      return lines.isEmpty() ? "its log is empty" : lines.getLast();
    } catch (IOException unreadable) {
      return "its log cannot be read: " + unreadable;
    }
  }

  @Override
  public FlotillaNode embedded(String id) {
    throw new IllegalStateException(id + " is a process; only a cluster without processes = true has embedded nodes");
  }

  @Override
  public String whereLogsAre() {
    return "The nodes' logs are the files n1.log and so on in it.";
  }
}
