package io.flotilla.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that say which nodes a benchmark uses. */
final class NodeOptions {
  @Option(names = "--endpoint", converter = PlainNodeUrl.class, split = ",", paramLabel = "URL",
      description = "URLs of the nodes (default: the nodes of --data)")
  private List<URI> endpoints;

  @Option(names = "--data", defaultValue = ".flotilla", description = "data folder of a local cluster (default: ${DEFAULT-VALUE})")
  private Path data;

  List<URI> urls() throws IOException {
    return endpoints != null ? endpoints : Cluster.ofFolder(data);
  }
}
