package io.flotilla.os;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads paths as people type them. No shell expands a path in a configuration file, or after {@code -Dkey=}. */
public final class UserPaths {
  private static final Pattern HOME = Pattern.compile("(~|\\$HOME|\\$\\{HOME})(/.*)?", Pattern.DOTALL);
  private static final Pattern FOR_A_SHELL = Pattern.compile("[~$“”‘’].*", Pattern.DOTALL);

  private UserPaths() {}

  /**
   * Replaces a first {@code ~} or {@code $HOME} by the home folder. If a file with the literal name exists, it is meant:
   * it may be a data folder.
   *
   * @throws IllegalArgumentException the path begins with something else that only a shell understands, or this JVM cannot
   *     encode it
   */
  public static Path of(String text) {
    try {
      Path literal = Path.of(text);
      if (!FOR_A_SHELL.matcher(text).matches() || Files.exists(literal)) {
        return literal;
      }
      Matcher home = HOME.matcher(text);
      if (!home.matches()) {
        throw new IllegalArgumentException("%s: only ~ and $HOME are expanded; write the full path, in plain quotes".formatted(text));
      }
      return Path.of(home() + Objects.requireNonNullElse(home.group(2), ""));
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException("%s cannot be used: %s".formatted(text, Locales.ruleForNames()), e);
    }
  }

  private static String home() {
    return Optional.ofNullable(System.getenv("HOME")).filter(home -> !home.isEmpty()).orElse(System.getProperty("user.home"));
  }
}
