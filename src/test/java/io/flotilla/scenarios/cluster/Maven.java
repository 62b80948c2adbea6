package io.flotilla.scenarios.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs another build of Maven from a test. It has no time limit, because it may have to download libraries. */
public final class Maven {
  private Maven() {}

  /** The local repository of the build that runs the tests. */
  public static Path localRepository() {
    return Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository")); // set by Surefire
  }

  /** Runs Maven in the folder, on the JDK of the tests, and throws if it fails. Its output goes into the log. */
  public static void run(Path folder, Path repository, Path log, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("mvn", "-B", "-Dmaven.repo.local=" + repository));
    command.addAll(List.of(arguments));
    ProcessBuilder maven = new ProcessBuilder(command).directory(folder.toFile());
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    run(maven, log);
  }

  /** Runs any step of such a build. */
  static void run(ProcessBuilder step, Path log) throws IOException, InterruptedException {
    Process process = step.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    process.getOutputStream().close();
    int status = process.waitFor();
    if (status != 0) {
      throw new IOException("%s ended with %d; its output is in %s".formatted(String.join(" ", step.command()), status, log));
    }
  }
}
