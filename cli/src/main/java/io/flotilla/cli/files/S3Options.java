package io.flotilla.cli.files;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Retries;
import io.flotilla.signer.S3Endpoint;
import io.flotilla.signer.S3Target;
import io.flotilla.terminal.Interruption;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select an S3 store. */
final class S3Options {
  /** What a command does with the store. */
  interface Work {
    void run(StoreCalls store) throws IOException, InterruptedException;
  }

  @Option(names = "--endpoint", converter = S3Endpoint.class, split = ",", paramLabel = "URL",
      description = "S3 endpoints (default: the nodes of --data, or $AWS_ENDPOINT_URL if there is no local cluster). Their credentials "
          + "come from $AWS_ACCESS_KEY_ID and $AWS_SECRET_ACCESS_KEY, $AWS_SHARED_CREDENTIALS_FILE or $AWS_PROFILE, and "
          + "their region from $AWS_REGION")
  private List<URI> endpoints = List.of();

  @Option(names = "--data", defaultValue = ".flotilla", paramLabel = "DIR",
      description = "data folder of a local cluster, with its key in s3-credentials (default: ${DEFAULT-VALUE})")
  private Path data;

  @Option(names = "--cacert", paramLabel = "FILE",
      description = "PEM file of the CA certificates to trust for HTTPS (default: $" + CaOption.VARIABLE + ")")
  private Path authorities;

  @Option(names = "--timeout", converter = EndpointOptions.Seconds.class, defaultValue = "30", paramLabel = "SECONDS",
      description = "time without progress after which the next node is tried (default: ${DEFAULT-VALUE})")
  private Duration timeout;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** Runs the work, and returns the exit status. Ctrl-C interrupts the work, and waits until it has cleaned up. */
  int run(Work work) throws IOException, InterruptedException {
    boolean isDataNamed = spec.commandLine().getParseResult().hasMatchedOption("--data");
    S3Target target = new S3Target.Search(endpoints, data, isDataNamed, System.getenv()).find();
    CaOption trusted = CaOption.read("--cacert", Optional.ofNullable(authorities), spec.commandLine());
    S3Route route = S3Route.to(target.endpoints(), trusted, System.getenv());
    try (S3Transport transport = new S3Transport(target, route, timeout, Retries.USUAL_LIMIT, spec.commandLine().getErr())) {
      return Interruption.reaching(() -> {
        work.run(new StoreCalls(transport));
        return 0;
      });
    }
  }

  /** Refuses arguments that break the rule. */
  void require(boolean holds, String rule) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), rule);
    }
  }
}
