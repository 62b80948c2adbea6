package io.flotilla.cli.common;

import io.flotilla.node.LocalToken;
import io.flotilla.os.UserPaths;
import io.flotilla.terminal.EndpointVariable;
import io.flotilla.terminal.NodeUrl;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options that select a cluster. */
public final class EndpointOptions {
  private static final int MAX_SECONDS = 3600;

  /** Reads a time limit in seconds. */
  public static final class Seconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      if (!value.matches("[0-9]{1,4}") || Integer.parseInt(value) < 1 || Integer.parseInt(value) > MAX_SECONDS) {
        throw new TypeConversionException("'%s': must be a whole number from 1 to %d".formatted(value, MAX_SECONDS));
      }
      return Duration.ofSeconds(Integer.parseInt(value));
    }
  }

  @Option(names = "--endpoint", converter = NodeUrl.class, split = ",", paramLabel = "URL",
      description = "nodes to send requests to (default: $" + EndpointVariable.NAME + ", or the running nodes of --data)")
  private List<URI> endpoints;

  @Option(names = "--data", defaultValue = ".flotilla", paramLabel = "DIR",
      description = "data folder of a local cluster; with --endpoint, of the node whose local token is used (default: ${DEFAULT-VALUE})")
  private Path data;

  @Option(names = "--cacert", paramLabel = "FILE",
      description = "PEM file of the CA certificates to trust for HTTPS (default: those that the JDK trusts)")
  private String authorities = "";

  @Option(names = "--token-file", paramLabel = "FILE", description = "file with a token (default: $" + Tokens.VARIABLE + ", or the local token in --data)")
  private Path tokenFile;

  @Option(names = "--cert", paramLabel = "FILE", description = "PEM file of a client certificate, instead of a token")
  private String certificate = "";

  @Option(names = "--key", paramLabel = "FILE", description = "PEM file of the private key for --cert")
  private String key = "";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--timeout", converter = Seconds.class, defaultValue = "10", paramLabel = "SECONDS",
      description = "timeout for a node's response, after which the next node is tried (default: ${DEFAULT-VALUE})")
  private Duration timeout;

  public Optional<Path> localFolder() {
    return named().isEmpty() ? Optional.of(data) : Optional.empty();
  }

  /** The option {@code --data} overrides the variable, unless it names the folder of one node for its local token. */
  private Optional<List<URI>> named() {
    boolean namesLocalCluster = spec.commandLine().getParseResult().hasMatchedOption("--data")
        && !Files.exists(data.resolve(LocalToken.FILE));
    return Optional.ofNullable(endpoints)
        .or(() -> namesLocalCluster ? Optional.empty() : EndpointVariable.read(spec.commandLine(), new NodeUrl()::convert));
  }

  public Endpoints open() throws IOException {
    return open(Duration.ZERO);
  }

  /** For requests that a node may take this long to answer. Raises a shorter {@code --timeout}. */
  public Endpoints open(Duration atLeast) throws IOException {
    Optional<List<URI>> named = named();
    return new Endpoints(named.isPresent() ? named.get() : NodesFile.endpoints(data),
        timeout.compareTo(atLeast) < 0 ? atLeast : timeout,
        sockets(), new Tokens(Optional.ofNullable(tokenFile), certificate.isEmpty(), Optional.of(data).filter(_ -> certificate.isEmpty())));
  }

  /** For these nodes of the local cluster. Their own tokens come before the environment's, which may be for another cluster. */
  public Endpoints openLocal(List<URI> nodes) {
    return new Endpoints(nodes, timeout, sockets(), new Tokens(Optional.ofNullable(tokenFile), false, Optional.of(data)));
  }

  private Optional<SSLSocketFactory> sockets() {
    if (certificate.isEmpty() != key.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "--cert and --key must be given together");
    }
    try {
      return authorities.isEmpty() && key.isEmpty() ? Optional.empty()
          : Optional.of(new TlsFiles(new TlsSettings(expanded(certificate), expanded(key), expanded(authorities), false)).context().getSocketFactory());
    } catch (IllegalArgumentException unusable) {
      throw new ParameterException(spec.commandLine(), unusable.getMessage());
    }
  }

  private static String expanded(String path) {
    return UserPaths.of(path).toString();
  }
}
