package io.flotilla.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code flotilla bench moves}. */
@Command(name = "moves", mixinStandardHelpOptions = true,
    description = "Moves shards while clients write to them, and measures how long a key is unavailable. Needs at least two groups.")
final class MovesCommand implements Callable<Integer> {
  private static final int MAX_MOVES = 10_000;

  @Spec
  private CommandSpec spec;

  @Mixin
  private NodeOptions cluster;

  @Option(names = "--moves", defaultValue = "20", description = "number of moves, one after the other (default: ${DEFAULT-VALUE})")
  private int moves;

  @Option(names = "--picture", paramLabel = "FILE", description = "write the throughput of each shard over time as an SVG picture")
  private Path picture;

  @Option(names = "--json", description = "print one JSON object instead of a sentence")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (moves < 1 || moves > MAX_MOVES) {
      throw new ParameterException(spec.commandLine(), "--moves = %d: must be from 1 to %d".formatted(moves, MAX_MOVES));
    }
    MoveTimeline timeline = new MoveLoad(cluster.urls()).run(moves);
    if (picture != null) {
      Files.writeString(picture, timeline.toSvg());
    }
    MoveTimeline.Summary summary = timeline.summary();
    PrintWriter out = spec.commandLine().getOut();
    out.printf(Locale.ROOT, json
        ? "{\"moves\":%d,\"medianPauseMillis\":%d,\"longestPauseMillis\":%d,\"othersShare\":%.2f,\"writes\":%d,\"failures\":%d}%n"
        : "%d moves: a key was not available for %d ms (median), at most %d ms; the other shards had %.2f of their usual throughput; "
            + "%,d written, %,d failed%n",
        moves, summary.medianPause().toMillis(), summary.longestPause().toMillis(), summary.othersShare(), summary.writes(), summary.failures());
    out.flush();
    return summary.failures() == 0 ? 0 : 1;
  }
}
