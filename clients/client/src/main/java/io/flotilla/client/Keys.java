package io.flotilla.client;

import io.flotilla.client.internal.Text;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;

/** The rules for keys and for the names of locks and tables. */
final class Keys {
  /** The order of the store. That of {@link String} differs for characters beyond U+FFFF. */
  static final Comparator<String> ORDER =
      Comparator.comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);
  private static final int MAX_BYTES = 4096;
  private static final Pattern NAME = Pattern.compile("[a-z0-9_-]{1,64}");

  private Keys() {}

  static String checked(String key) {
    if (key.isEmpty()) {
      throw new IllegalArgumentException("a key must not be empty");
    }
    return checkedPrefix(key);
  }

  /** The name of a table or a family. */
  static String checkedName(String kind, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(kind + " '" + Text.printable(name) + "': must be 1 to 64 of a-z, 0-9, _ and -");
    }
    return name;
  }

  static String checkedPrefix(String prefix) {
    byte[] utf8 = prefix.getBytes(StandardCharsets.UTF_8);
    if (utf8.length > MAX_BYTES) {
      throw new IllegalArgumentException("a key must have at most " + MAX_BYTES + " bytes of UTF-8, not " + utf8.length);
    }
    // Otherwise different keys would become the same one, with a question mark.
    if (!new String(utf8, StandardCharsets.UTF_8).equals(prefix)) {
      throw new IllegalArgumentException("key '" + Text.printable(prefix) + "': must not contain half a surrogate pair");
    }
    return prefix;
  }
}
