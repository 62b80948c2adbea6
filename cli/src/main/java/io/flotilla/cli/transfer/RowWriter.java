package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;

/** Writes the rows of a spool, several at a time. Each mutation has a session, so that a retry adds no second version. */
final class RowWriter {
  static final int AT_ONCE = 16;

  private static final int MAX_STEPS = 500;
  private static final long MAX_BYTES = 512 << 10;

  private final Retries nodes;
  private final String table;
  private final Queue<Session> sessions = new ConcurrentLinkedQueue<>();
  private final AtomicLong rows = new AtomicLong();

  private static final class Session {
    final String id = UUID.randomUUID().toString();
    long sequence;
  }

  RowWriter(Retries nodes, String table) {
    this.nodes = nodes;
    this.table = table;
  }

  long rows() {
    return rows.get();
  }

  void write(Spool spool, PrintWriter err) throws IOException, InterruptedException {
    try (ProgressDisplay progress = new ProgressDisplay(err, "writing", Progress.Unit.ROWS, spool.count());
        ParallelTasks tasks = new ParallelTasks(AT_ONCE)) {
      for (Spool.Cursor entries = spool.read(); entries.hasNext();) {
        Entry row = entries.next();
        tasks.start(() -> write(row));
        progress.advance(1);
      }
      tasks.awaitAll();
    }
  }

  /** A row with very many or very large cells takes several mutations. */
  private void write(Entry row) throws IOException {
    Session session = Objects.requireNonNullElseGet(sessions.poll(), Session::new);
    List<JsonNode> steps = new ArrayList<>();
    long bytes = 0;
    for (JsonNode set : JSON.readTree(row.value())) {
      int size = set.path("value").asString().length();
      if (!steps.isEmpty() && (steps.size() == MAX_STEPS || bytes + size > MAX_BYTES)) {
        mutate(row, steps, session);
        steps.clear();
        bytes = 0;
      }
      steps.add(set);
      bytes += size;
    }
    mutate(row, steps, session);
    sessions.add(session);
    rows.incrementAndGet();
  }

  private void mutate(Entry row, List<JsonNode> steps, Session session) throws IOException {
    String path = "/v1/tables/%s/rows/%s".formatted(table, Endpoints.encode(row.key().toString()).replace(".", "%2E"));
    Endpoints.Answer answer =
        nodes.send(Endpoints.Request.json("POST", path, Map.of("then", steps)).withSession(session.id, session.sequence++));
    if (!answer.isOk()) {
      throw row.refused(answer.problem());
    }
  }
}
