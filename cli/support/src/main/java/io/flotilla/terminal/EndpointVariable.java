package io.flotilla.terminal;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** The environment variable that replaces the option {@code --endpoint}. */
public final class EndpointVariable {
  public static final String NAME = "FLOTILLA_ENDPOINT";

  private EndpointVariable() {}

  /**
   * The URLs in the variable. Empty if it is not set or blank.
   *
   * @throws ParameterException if the converter refuses a URL
   */
  public static Optional<List<URI>> read(CommandLine command, Function<String, URI> converter) {
    try {
      return Optional.ofNullable(System.getenv(NAME)).filter(text -> !text.isBlank())
          .map(text -> Stream.of(text.split(",", -1)).map(String::strip).map(converter).toList());
    } catch (TypeConversionException wrong) {
      throw new ParameterException(command,
          "Invalid value for the variable %s: %s".formatted(NAME, wrong.getMessage()), wrong);
    }
  }
}
