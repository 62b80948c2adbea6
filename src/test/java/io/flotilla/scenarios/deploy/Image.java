package io.flotilla.scenarios.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The instructions of the Dockerfile. Each must be on one line, and each {@code ENV} must set one variable. */
record Image(List<String> lines) {
  static final Path DEPLOY = Path.of(System.getProperty("flotilla.home", ""), "deploy").toAbsolutePath();

  static Image read() throws IOException {
    return new Image(Files.readAllLines(DEPLOY.resolve("Dockerfile")));
  }

  List<String> argumentsOf(String instruction) {
    return lines.stream().filter(line -> line.startsWith(instruction + " "))
        .map(line -> line.substring(instruction.length() + 1)).toList();
  }

  /** The variables of a container that also has these. */
  Map<String, String> environment(Map<String, String> ofContainer) {
    Map<String, String> all = new TreeMap<>();
    argumentsOf("ENV").stream().map(setting -> setting.split("=", 2))
        .forEach(setting -> all.put(setting[0], setting[1].replaceAll("^\"|\"$", "")));
    all.putAll(ofContainer);
    return all;
  }
}
