package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The mixin of commands whose exit status answers a script's question about nodes. */
final class Question {
  static final String EXIT_STATUS = "Exit status: 0 yes, 3 no, 1 unknown, 2 wrong usage.";
  private static final int NO = 3;
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  @FunctionalInterface
  interface Look {
    /** The reasons for a no. Throws if the answer is not known. */
    List<String> obstacles() throws IOException;
  }

  /** In JSON, the answer is {@code subject} with the boolean {@code field}. A no also has its reasons. */
  record Wording(ObjectNode subject, String field, String yes) {
    ObjectNode json(List<String> reasons) {
      ObjectNode answer = subject.deepCopy().put(field, reasons.isEmpty());
      reasons.forEach(reason -> answer.withArrayProperty("reasons").add(reason));
      return answer;
    }
  }

  @Option(names = "--wait", converter = EndpointOptions.Seconds.class, paramLabel = "SECONDS",
      description = "ask again for this long, until the answer is yes (at most 3600)")
  private Duration wait = Duration.ZERO;

  /** Returns the exit status, and says each reason when it changes. It throws only if no look has had an answer. */
  int answer(AdminRequests cluster, Look look, Wording wording) throws IOException, InterruptedException {
    long endNanos = System.nanoTime() + wait.toNanos();
    boolean hasAnswer = false;
    List<String> said = List.of();
    while (true) {
      boolean isLast = System.nanoTime() - endNanos >= 0;
      List<String> reasons;
      try {
        reasons = look.obstacles();
        hasAnswer = true;
      } catch (IOException | CommandFailedException failure) {
        if (isLast && !hasAnswer) {
          throw failure;
        }
        reasons = List.of(String.valueOf(failure.getMessage()));
      }
      if (reasons.isEmpty()) {
        cluster.print(wording.json(reasons), wording.yes());
        return 0;
      }
      if (!reasons.equals(said)) {
        reasons.forEach(cluster::sayProgress);
      }
      if (isLast) {
        cluster.printIfJson(wording.json(reasons));
        return NO;
      }
      said = reasons;
      Pause.of(LOOK_AGAIN);
    }
  }
}
