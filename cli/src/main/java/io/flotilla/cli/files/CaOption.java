package io.flotilla.cli.files;

import io.flotilla.os.UserPaths;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * A command's option for the CA certificates of an S3 store.
 *
 * @param given empty if the user has not given the option
 */
public record CaOption(String name, Optional<SSLContext> given) {
  public static final String VARIABLE = "AWS_CA_BUNDLE";

  public static CaOption read(String name, Optional<Path> file, CommandLine command) {
    try {
      return new CaOption(name, file.map(CaOption::trusting));
    } catch (IllegalArgumentException unusable) {
      throw new ParameterException(command, unusable.getMessage());
    }
  }

  /** The option overrides the variable. Empty without both, so that the JDK's certificates are trusted. */
  Optional<SSLContext> orVariable(Map<String, String> environment) throws IOException {
    String bundle = environment.getOrDefault(VARIABLE, "").strip();
    try {
      return given.isPresent() || bundle.isEmpty() ? given : Optional.of(trusting(UserPaths.of(bundle)));
    } catch (IllegalArgumentException unusable) {
      throw new IOException(VARIABLE + ": " + unusable.getMessage(), unusable);
    }
  }

  String advice() {
    return "%s or %s specifies the CA certificates to trust".formatted(name, VARIABLE);
  }

  private static SSLContext trusting(Path file) {
    return new TlsFiles(new TlsSettings("", "", file.toString(), false)).context();
  }
}
