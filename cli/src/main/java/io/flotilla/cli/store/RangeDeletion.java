package io.flotilla.cli.store;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.OptionalLong;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** Deletes a range of keys, page by page. All pages share one session, so a repeated page is counted once. */
final class RangeDeletion {
  private final Retries nodes;
  private final String query;
  private final PrintWriter err;
  private final String session = UUID.randomUUID().toString();
  private long pages;
  private long deleted;

  /** {@code query} has the encoded parameters of the range. */
  RangeDeletion(Endpoints nodes, String query, PrintWriter err) {
    this.nodes = new Retries(nodes, Retries.USUAL_LIMIT, err);
    this.query = query;
    this.err = err;
  }

  /** Returns the number of keys. Prints a failure itself, because after Ctrl-C the process ends as soon as this returns. */
  OptionalLong run() {
    try (ProgressDisplay progress = new ProgressDisplay(err, "deleting", Progress.Unit.KEYS, Progress.UNKNOWN)) {
      String cursor = "";
      do {
        JsonNode page = deletePage(cursor);
        deleted += page.path("deleted").asLong();
        progress.advance(page.path("deleted").asLong());
        cursor = page.path("cursor").asString("");
      } while (!cursor.isEmpty());
      return OptionalLong.of(deleted);
    } catch (IOException | CommandFailedException failure) {
      report(failure);
      return OptionalLong.empty();
    }
  }

  private JsonNode deletePage(String cursor) throws IOException {
    String path = "/v1/kv?" + query + (cursor.isEmpty() ? "" : "&cursor=" + Endpoints.encode(cursor));
    JsonNode page = Endpoints.ok(nodes.send(Request.of("DELETE", path).withSession(session, pages)));
    pages++;
    return page;
  }

  private void report(Exception failure) {
    err.println(Thread.currentThread().isInterrupted() ? "Interrupted." : failure.getMessage());
    if (pages > 0) {
      err.println("The deletion has stopped after at least %s. The same command continues it."
          .formatted(Quantities.count(deleted, "key")));
    }
  }
}
