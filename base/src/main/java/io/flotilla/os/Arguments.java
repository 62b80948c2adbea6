package io.flotilla.os;

import io.flotilla.text.RawText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Restores the bytes of a program's arguments. The JVM decodes them by the locale, and replaces what it cannot decode by
 * U+FFFD. Under cron, two different keys would so become the same one.
 */
public final class Arguments {
  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final char REPLACEMENT = '\uFFFD';

  private Arguments() {}

  /**
   * Returns the arguments of {@code main} as {@link RawText}.
   *
   * @throws IllegalArgumentException bytes were lost, and this system cannot show the original ones
   */
  public static String[] restore(String[] decoded) {
    if (Arrays.stream(decoded).noneMatch(Arguments::hasLostBytes)) {
      return decoded;
    }
    List<String> all = readCommandLine();
    List<String> exact = all.subList(Math.max(0, all.size() - decoded.length), all.size());
    if (!asciiOf(exact).equals(asciiOf(List.of(decoded)))) {
      throw new IllegalArgumentException("an argument is not valid in the locale's character set, %s".formatted(Locales.charset()));
    }
    return exact.toArray(String[]::new);
  }

  private static boolean hasLostBytes(String argument) {
    return argument.indexOf(REPLACEMENT) >= 0;
  }

  /** The part of the arguments that every locale decodes alike. */
  private static List<String> asciiOf(List<String> arguments) {
    return arguments.stream().map(argument -> argument.replaceAll("\\P{ASCII}", "")).toList();
  }

  /** Linux ends each argument with a zero byte. Other systems do not have the file. */
  private static List<String> readCommandLine() {
    try {
      List<String> parts = List.of(RawText.of(Files.readAllBytes(COMMAND_LINE)).split("\0", -1));
      return parts.subList(0, parts.size() - 1);
    } catch (IOException _) {
      return List.of();
    }
  }
}
