package io.flotilla.cli.store;

import io.flotilla.cli.common.InputFile;
import io.flotilla.terminal.Terminal;
import io.flotilla.text.RawText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads and prints the values of keys and registers. */
final class Values {
  private static final String STANDARD_INPUT = "-";

  private Values() {}

  /** The bytes of the argument, or standard input if it is {@code -}. */
  static InputStream open(String argument) {
    return argument.equals(STANDARD_INPUT) ? System.in : new ByteArrayInputStream(argument.getBytes(StandardCharsets.UTF_8));
  }

  static byte[] bytesOf(String argument) throws IOException {
    return argument.equals(STANDARD_INPUT) ? InputFile.standardInput() : argument.getBytes(StandardCharsets.UTF_8);
  }

  /** Redirected output is exactly the value. A terminal gets escapes and a final newline. */
  static void print(byte[] value, PrintWriter out) {
    if (Terminal.showsOutput()) {
      out.println(RawText.of(value));
    } else {
      System.out.write(value, 0, value.length);
      System.out.flush();
    }
  }

  /** The answer to a write as words, such as {@code version 2 revision 17}. */
  static String describe(JsonNode answer) {
    return answer.propertyStream().map(field -> field.getKey() + " " + field.getValue().asString())
        .collect(Collectors.joining(" "));
  }
}
