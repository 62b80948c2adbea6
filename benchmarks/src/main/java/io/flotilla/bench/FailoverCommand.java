package io.flotilla.bench;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code flotilla bench failover}. */
@Command(name = "failover", mixinStandardHelpOptions = true,
    description = "Measures how long a failed node interrupts writes. Kill a node while this command runs.")
final class FailoverCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private NodeOptions cluster;

  @Option(names = "--registers", description = "write 100 registers instead of 100 keys. They stay in the cluster")
  private boolean registers;

  @Option(names = "--warmup", defaultValue = "0s", converter = DurationOption.class,
      description = "unmeasured writes before the run; a message marks their end (default: ${DEFAULT-VALUE})")
  private Duration warmup;

  @Option(names = "--duration", defaultValue = "15s", converter = DurationOption.class,
      description = "duration of the run (default: ${DEFAULT-VALUE})")
  private Duration duration;

  @Option(names = "--value-size", defaultValue = "256", description = "size of each value in bytes (default: ${DEFAULT-VALUE})")
  private int valueSizeBytes;

  @Option(names = "--json", description = "print one JSON object instead of a sentence")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (valueSizeBytes < 0) {
      throw new ParameterException(spec.commandLine(), "--value-size = %d: must not be negative".formatted(valueSizeBytes));
    }
    List<URI> nodes = cluster.urls();
    Failover.Result result = new Failover(nodes, registers ? Namespace.REGISTERS : Namespace.KEYS)
        .run(warmup, this::announceRun, duration, valueSizeBytes);
    new Report(spec.commandLine().getOut(), json, "http").printGaps(result);
    return result.successes() > 0 && result.recovered() ? 0 : 1;
  }

  private void announceRun() {
    spec.commandLine().getErr().println("The warm-up has ended. Kill a node now.");
    spec.commandLine().getErr().flush();
  }
}
