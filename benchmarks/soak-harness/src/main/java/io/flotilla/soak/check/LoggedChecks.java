package io.flotilla.soak.check;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the nodes' own consistency checks in their logs. The cluster keeps only the last verdict, and nothing of a removed node. */
public final class LoggedChecks {
  private LoggedChecks() {}

  public static Finding check(List<Path> logs) throws IOException {
    Rule rule = new Rule("No consistency check finds a difference, and no replica is quarantined", "verdicts in the logs");
    for (Path log : logs) {
      // A kill can cut a character in two, which is no error in this encoding.
      try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
        lines.forEach(line -> {
          if (line.contains("has found a difference") || line.contains("quarantined")) {
            rule.fail(log.getFileName() + ": " + line);
          } else if (line.contains("The check of ") && line.contains(" has passed")) {
            rule.pass();
          }
        });
      }
    }
    return rule.finding();
  }
}
