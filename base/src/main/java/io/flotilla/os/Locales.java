package io.flotilla.os;

/** The locale decides how the JVM encodes the names of files. The launcher chooses one with UTF-8. */
public final class Locales {
  private Locales() {}

  /** The character set of file names and arguments. */
  public static String charset() {
    return System.getProperty("sun.jnu.encoding", "UTF-8");
  }

  /** Explains why this JVM cannot use an argument that has the replacement character. */
  static String ruleForArguments() {
    return charset().equals("UTF-8") ? "must be valid UTF-8, without U+FFFD; pass a binary value on standard input, with -"
        : "is not valid in the locale's character set, %s; install the locale C.UTF-8, and start Java with it".formatted(charset());
  }

  /** Explains why this JVM cannot use the name of a file. */
  public static String ruleForNames() {
    return charset().equals("UTF-8") ? "its name must be valid UTF-8, without a zero byte"
        : "the locale's character set, %s, cannot encode its name; start Java with LC_ALL=C.UTF-8".formatted(charset());
  }
}
