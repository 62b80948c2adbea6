package io.flotilla.cli.common;

import io.flotilla.text.Times;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;

/** Repeats a request while the cluster is unavailable, as during an election. Otherwise one failover would end long work. */
public final class Retries {
  public static final Duration USUAL_LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Endpoints nodes;
  private final Duration limit;
  private final PrintWriter err;
  private boolean hasReachedNode;

  public Retries(Endpoints nodes, Duration limit, PrintWriter err) {
    this.nodes = nodes;
    this.limit = limit;
    this.err = err;
  }

  /**
   * Returns the first answer with a status below 500. A write must be safe to repeat. Until some node has answered, a
   * missing answer fails at once, because the address is probably wrong.
   */
  public Endpoints.Answer send(Endpoints.Request request) throws IOException {
    long deadline = System.nanoTime() + limit.toNanos();
    Copies copies = new Copies(nodes, request);
    for (boolean isFirst = true;; isFirst = false) {
      stopIfInterrupted();
      String problem;
      try {
        Endpoints.Answer answer = copies.sendNext();
        hasReachedNode = true;
        if (answer.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
          return answer;
        }
        problem = answer.problem();
      } catch (IOException silent) {
        stopIfInterrupted();
        problem = silent.getMessage();
      }
      if (!hasReachedNode || System.nanoTime() - deadline >= 0) {
        throw new CommandFailedException(problem);
      }
      if (isFirst) {
        err.println("trying again for up to %s: %s".formatted(Times.of(limit), problem));
      }
      pause();
    }
  }

  private static void pause() {
    try {
      Pause.of(PAUSE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void stopIfInterrupted() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted");
    }
  }
}
