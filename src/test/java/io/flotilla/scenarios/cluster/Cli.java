package io.flotilla.scenarios.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs the command line in a separate process. It starts like the launcher, but with the classes under test. */
public final class Cli {
  private static final Path NODE_OPTIONS = Program.HOME.resolve("node/jvm/node.options");
  private static final String FIND_LEAKS = "-Dio.netty.leakDetection.level=simple";

  private Cli() {}

  /** The exit status and the output of a command. */
  public record Result(int status, String out, String err) {}

  /** Runs {@code flotilla} with these arguments and waits until it ends. */
  public static Result run(Path workingFolder, String... arguments) throws IOException, InterruptedException {
    return run(workingFolder, Program.COMMAND, List.of(arguments));
  }

  /**
   * Runs a shell script, which is passed on as UTF-8. In it, {@code ./flotilla} is the command line under test. It begins with the launcher's
   * own lines that choose the locale.
   */
  public static Result script(Path workingFolder, String script) throws IOException, InterruptedException {
    ProcessBuilder builder = builder(workingFolder, Program.COMMAND, List.of());
    String command = builder.command().stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    String launcher = Files.readString(Program.HOME.resolve("flotilla"));
    Path flotilla = Files.writeString(workingFolder.resolve("flotilla"),
        "%sexec %s \"$@\"\n".formatted(launcher.substring(0, launcher.indexOf("readonly NEEDED_JAVA")), command));
    Files.setPosixFilePermissions(flotilla, PosixFilePermissions.fromString("rwx------"));
    Path file = Files.writeString(Files.createTempFile(workingFolder, "script", ".sh"), script);
    return run(builder.command("sh", file.toString()));
  }

  /** Repeats a command until its result is as expected. Use it for commands that show or change what takes time to settle. */
  public static void until(Predicate<Result> isExpected, Path workingFolder, String... arguments) {
    Await.until("the expected result of " + List.of(arguments), () -> {
      Result result = run(workingFolder, arguments);
      if (!isExpected.test(result)) {
        throw new IOException(result.toString());
      }
      return true;
    });
  }

  /**
   * Runs {@code flotilla node} and waits until it ends, so use it only for nodes that refuse to start. Like the launcher, it starts the node's
   * own main class.
   */
  public static Result node(Path workingFolder, List<String> arguments) throws IOException, InterruptedException {
    return run(workingFolder, Program.NODE, arguments);
  }

  /** The {@code java} program with the JVM options of a node that has a small heap. Commands use the same options here. */
  static List<String> java() {
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + NODE_OPTIONS,
        "-XX:+UseSerialGC", "-XX:NewRatio=1", FIND_LEAKS);
  }

  /** Starts {@code flotilla} with these arguments and does not wait. Its output goes into the file. */
  public static Process start(Path workingFolder, Path output, String... arguments) throws IOException {
    return builder(workingFolder, Program.COMMAND, List.of(arguments))
        .redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  /** Starts {@code flotilla node} with more JVM options, and does not wait. Its output goes into the file. */
  public static Process startNode(Path workingFolder, Path output, List<String> jvmOptions, List<String> arguments)
      throws IOException {
    ProcessBuilder builder = builder(workingFolder, Program.NODE, arguments);
    builder.command().addAll(java().size(), jvmOptions);
    return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  /** The command that starts a node of the classes under test. Add the node's arguments to it. */
  static List<String> nodeCommand() {
    return builder(Program.HOME, Program.NODE, List.of()).command();
  }

  private static Result run(Path workingFolder, Program program, List<String> arguments) throws IOException, InterruptedException {
    return run(builder(workingFolder, program, arguments));
  }

  /** Runs any program in the builder's folder, and waits until it ends. */
  public static Result run(ProcessBuilder builder) throws IOException, InterruptedException {
    Path out = Files.createTempFile(builder.directory().toPath(), "cli", ".out");
    Path err = Files.createTempFile(builder.directory().toPath(), "cli", ".err");
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    if (!process.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
      throw new AssertionError(builder.command().getLast() + " does not end: " + Files.readString(err));
    }
    return new Result(process.exitValue(), Files.readString(out, StandardCharsets.UTF_8), Files.readString(err, StandardCharsets.UTF_8));
  }

  private static ProcessBuilder builder(Path workingFolder, Program program, List<String> arguments) {
    List<String> command = new ArrayList<>(java());
    StartupCache.of(program).ifPresent(cache ->
        command.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:aot=off", "-Xlog:cds=off")));
    StartupCache.of(Program.NODE).ifPresent(cache -> command.add("-Dflotilla.node.aot=" + cache));
    command.add("-Dflotilla.node.script=" + Program.HOME.resolve("node/jvm/start-node"));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Dflotilla.node.jvm-options=" + NODE_OPTIONS,
        "-Dflotilla.node.classpath=" + Program.NODE.classPath(), "-cp", program.classPath(), program.mainClass()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).directory(workingFolder.toFile());
    // The nodes run only for seconds, so they compile early and without optimizing.
    builder.environment().put("FLOTILLA_NODE_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.2 " + FIND_LEAKS);
    return builder;
  }
}
