package io.flotilla.bench;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.signer.S3Target;
import io.flotilla.terminal.EndpointVariable;
import io.flotilla.tls.LocalClusterSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that say which nodes a benchmark uses. */
final class NodeOptions {
  @Option(names = "--endpoint", converter = PlainNodeUrl.class, split = ",", paramLabel = "URL",
      description = "URLs of the nodes (default: $" + EndpointVariable.NAME + ", or the nodes of --data)")
  private List<URI> endpoints;

  @Option(names = "--data", defaultValue = ".flotilla", description = "data folder of a local cluster (default: ${DEFAULT-VALUE})")
  private Path data;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  S3Target s3() throws IOException {
    S3Target target = new S3Target.Search(Objects.requireNonNullElse(endpoints, List.of()), data,
        spec.commandLine().getParseResult().hasMatchedOption("--data"), System.getenv()).find();
    if (target.endpoints().stream().anyMatch(url -> url.getScheme().equals("https"))) {
      throw new IOException(target.endpoints() + ": must be http URLs, because the benchmarks work only without TLS");
    }
    return target;
  }

  /** The settings with which the cluster client finds the certificate of a local cluster. */
  Config clientConfig() {
    return ConfigFactory.parseMap(Map.of(LocalClusterSettings.FOLDER, data.toString())).withFallback(ConfigFactory.load());
  }

  List<URI> urls() throws IOException {
    boolean namesLocalCluster = spec.commandLine().getParseResult().hasMatchedOption("--data");
    Optional<List<URI>> named = Optional.ofNullable(endpoints)
        .or(() -> namesLocalCluster ? Optional.empty()
            : EndpointVariable.read(spec.commandLine(), new PlainNodeUrl()::convert));
    return named.isPresent() ? named.get() : Cluster.ofFolder(data);
  }
}
