package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.cli.common.NodesFile;
import io.flotilla.cli.common.Processes;
import io.flotilla.node.Variables;
import io.flotilla.work.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Starts a node's JVM. It keeps running when this process ends, and Ctrl-C in the terminal does not reach it. */
final class NodeProcess {
  /** A system property that the launcher script {@code flotilla} sets, like the next three. */
  private static final String START_SCRIPT = "flotilla.node.script";
  private static final String OPTIONS_FILE = "flotilla.node.jvm-options";
  private static final String CLASS_PATH = "flotilla.node.classpath";
  private static final String AOT_CACHE = "flotilla.node.aot";
  /** An environment variable with more JVM options. The launcher reads it too, for {@code flotilla node}. */
  private static final String MORE_OPTIONS = "FLOTILLA_NODE_OPTIONS";

  private NodeProcess() {}

  /** Starts a node. Its log files have a limited total size. The file with its other output is overwritten at each start. */
  static LocalNode start(Path folder, ClusterPlan plan, ClusterPlan.Node node) throws IOException {
    Path output = LocalNode.outputFile(folder, node.id());
    Files.createDirectories(output.getParent());
    SortedMap<String, Integer> ports = Ports.ofServices(folder, plan, node);
    Path config = NodeConfig.write(folder, plan, node, ports);
    List<String> command = new ArrayList<>(detacher());
    command.addAll(javaCommand(plan.heap()));
    command.add("-Dflotilla.log.to=files");
    command.add("-Dflotilla.log.file=" + LocalNode.logFile(folder, node.id()));
    command.addAll(LocalNode.argumentsBeforeConfiguration(node.id()));
    command.add(config.toString());
    ProcessBuilder builder = new ProcessBuilder(command);
    // The plan has their values. A variable would override the file, and give all nodes the same port.
    builder.environment().keySet().removeAll(new Variables(System.getenv()).settings().keySet());
    Process process = builder
        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
        .redirectOutput(ProcessBuilder.Redirect.to(output.toFile()))
        .redirectErrorStream(true)
        .start();
    Optional<Instant> started = process.info().startInstant();
    if (started.isEmpty()) {
      throw process.isAlive()
          ? new CommandFailedException("this system does not report when a process started, so 'down' could not identify the nodes")
          : LocalNode.endedWhileStarting(folder, node.id());
    }
    return new LocalNode(new NodesFile.Entry(node.id(), process.pid(), node.url(),
        NodeConfig.HOST + ":" + node.remotingPort(), started.get().toEpochMilli(), ports), process.toHandle());
  }

  /** Starts the node in its own session. Without {@code setsid}, {@code nohup} at least keeps it running when the terminal closes. */
  private static List<String> detacher() {
    return Processes.onPath("setsid").or(() -> Processes.onPath("nohup")).stream().toList();
  }

  private static List<String> javaCommand(String heap) {
    List<String> command = new ArrayList<>();
    String script = System.getProperty(START_SCRIPT);
    if (script != null) {
      // The script chooses the garbage collector, and then becomes the JVM. So the process id stays the same.
      command.addAll(List.of("bash", script, System.getProperty(AOT_CACHE, "")));
    }
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    String optionsFile = System.getProperty(OPTIONS_FILE);
    if (optionsFile != null) {
      command.add("@" + optionsFile);
    }
    command.add("-Xmx" + heap);
    String more = System.getenv().getOrDefault(MORE_OPTIONS, "").strip();
    if (!more.isEmpty()) {
      command.addAll(List.of(more.split("\\s+", -1)));
    }
    command.add("-cp");
    command.add(System.getProperty(CLASS_PATH));
    return command;
  }
}
