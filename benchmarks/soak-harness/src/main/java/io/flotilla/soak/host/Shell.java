package io.flotilla.soak.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Runs the system's programs. */
final class Shell {
  private static final String LIMIT = "2m";

  private Shell() {}

  /** Returns the program's output, and throws if the program fails. */
  static String run(Object... command) throws IOException, InterruptedException {
    List<String> words = Stream.of(command).map(Object::toString).toList();
    List<String> limited = Stream.concat(Stream.of("timeout", "--verbose", "--signal=KILL", LIMIT), words.stream()).toList();
    Process process = new ProcessBuilder(limited).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("%s has failed: %s".formatted(String.join(" ", words), output.strip()));
    }
    return output;
  }
}
