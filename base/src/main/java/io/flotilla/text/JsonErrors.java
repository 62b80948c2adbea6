package io.flotilla.text;

import java.util.regex.Pattern;

/** Turns the messages of Jackson's parser into messages for users. */
public final class JsonErrors {
  /** The parts that only make sense to a Java programmer. */
  private static final Pattern INTERNALS = Pattern.compile(
      ", from `[^`]*`| \\((start marker at|maybe|consider|for \\w+ starting) .*|: (enable `|maybe a |hexadecimal number ).*",
      Pattern.DOTALL);
  private static final Pattern DUPLICATE = Pattern.compile("^Duplicate Object property \"(.*)\"$", Pattern.DOTALL);

  private JsonErrors() {}

  /** Also says "field" for Jackson's "property", as the manual does. */
  public static String plain(String message) {
    String shortened = INTERNALS.matcher(message).replaceAll("").replace(" property name", " field name");
    return DUPLICATE.matcher(shortened).replaceAll("Duplicate field '$1'");
  }
}
