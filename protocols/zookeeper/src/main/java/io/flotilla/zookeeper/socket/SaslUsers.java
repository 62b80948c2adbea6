package io.flotilla.zookeeper.socket;

import io.flotilla.cluster.access.Secrets;
import io.flotilla.text.RawText;
import io.flotilla.text.TextFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names and passwords of the file {@code sasl-users}. It is not a record, so that no log can show a password. */
public final class SaslUsers {
  public static final SaslUsers NONE = new SaslUsers(Map.of());

  /** A name has no invisible character. Otherwise it would look right, and never match. */
  private static final Pattern ENTRY = Pattern.compile("([^:\"\\p{Z}\\p{C}]++)\\h*+:\\h*+(.+)");
  private static final Pattern OUTER_SPACE = Pattern.compile("^\\h++|(?<!\\h)\\h++$");

  private final Map<String, String> passwords;

  private SaslUsers(Map<String, String> passwords) {
    this.passwords = Map.copyOf(passwords);
  }

  /** Throws an {@link IllegalArgumentException} that names the file and the line, but shows none of its text. */
  public static SaslUsers read(Path file) {
    try {
      return parse(TextFile.read(file));
    } catch (FileSystemException unreadable) {
      throw new IllegalArgumentException("%s: must be a readable file (%s)".formatted(file, unreadable.getClass().getSimpleName()), unreadable);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(file + ": " + malformed.getMessage(), malformed);
    }
  }

  static SaslUsers parse(String text) {
    Map<String, String> passwords = new HashMap<>();
    List<String> lines = text.lines().map(line -> OUTER_SPACE.matcher(line).replaceAll("")).toList();
    for (int number = 1; number <= lines.size(); number++) {
      String line = lines.get(number - 1);
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Matcher entry = ENTRY.matcher(line);
      require(RawText.isUtf8(line), number, "must be UTF-8; save the file in that encoding");
      require(entry.matches(), number, "must be NAME:PASSWORD, and the name must have no space or quote");
      require(passwords.put(entry.group(1), entry.group(2)) == null, number, "repeats the name of an earlier line");
    }
    if (passwords.isEmpty()) {
      throw new IllegalArgumentException("must have at least one line NAME:PASSWORD");
    }
    return new SaslUsers(passwords);
  }

  private static void require(boolean holds, int lineNumber, String rule) {
    if (!holds) {
      throw new IllegalArgumentException("line %d %s".formatted(lineNumber, rule));
    }
  }

  public boolean isEmpty() {
    return passwords.isEmpty();
  }

  /** Its time shows neither whether the user exists, nor how much of the password is right. */
  boolean hasPassword(String name, String password) {
    boolean isEqual = Secrets.areEqual(Secrets.hash(password), Secrets.hash(passwords.getOrDefault(name, "")));
    return isEqual && passwords.containsKey(name);
  }

  Optional<String> passwordOf(String name) {
    return Optional.ofNullable(passwords.get(name));
  }
}
