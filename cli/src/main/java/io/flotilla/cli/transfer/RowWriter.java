package io.flotilla.cli.transfer;

import io.flotilla.backup.Fields;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.Key;
import io.flotilla.kv.row.TableRules;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the mutations of a {@link MutationPlan}, several rows at a time. Each has a session, so that a retry adds no second
 * version. After an interrupt or a failure it begins no other row, but finishes those that it has begun.
 */
final class RowWriter {
  static final int AT_ONCE = 16;

  /** Sixteen larger mutations might not fit into the heap together. */
  private static final long MAX_PARALLEL_BYTES = 2 << 20;
  /** The node's clock is known only to the second, and nodes differ a little. */
  private static final Duration CLOCK_ERROR = Duration.ofSeconds(5);

  private final Retries nodes;
  private final RemoteTable table;
  private final PrintWriter err;
  private final Queue<Session> sessions = new ConcurrentLinkedQueue<>();
  private final Map<Key, String> failures = new ConcurrentHashMap<>();
  private final AtomicLong begunRows = new AtomicLong();
  private final AtomicLong cells = new AtomicLong();
  private final AtomicLong agedCells = new AtomicLong();
  private volatile boolean isStopping;

  private static final class Session {
    final String id = UUID.randomUUID().toString();
    long sequence;
  }

  RowWriter(Retries nodes, RemoteTable table, PrintWriter err) {
    this.nodes = nodes;
    this.table = table;
    this.err = err;
  }

  /** The rows that are complete. */
  long rows() {
    return begunRows.get() - failures.size();
  }

  long cells() {
    return cells.get();
  }

  /** The cells that have become too old since the plan was made. */
  long agedCells() {
    return agedCells.get();
  }

  /** One message for each row that may lack some or all of its cells. */
  List<String> failures() {
    return failures.values().stream().sorted().toList();
  }

  /** Another thread does the work, because an interrupt would close the spool in the middle of a row. */
  void write(Spool mutations, long rows) throws IOException, InterruptedException {
    Future<Void> work = ParallelTasks.inBackground(() -> {
      writeAll(mutations, rows);
      return null;
    });
    try {
      ParallelTasks.resultOf(work);
    } catch (InterruptedException _) {
      isStopping = true;
      err.println("Interrupted. Finishing the rows in progress.");
      ParallelTasks.resultOf(work);
    }
  }

  private void writeAll(Spool mutations, long rows) throws IOException, InterruptedException {
    try (ProgressDisplay progress = new ProgressDisplay(err, "writing", Progress.Unit.ROWS, rows);
        ParallelTasks tasks = new ParallelTasks(AT_ONCE)) {
      Optional<Key> openRow = Optional.empty();
      for (Spool.Cursor entries = mutations.read(); entries.hasNext();) {
        Entry mutation = entries.next();
        boolean continuesRow = openRow.equals(Optional.of(mutation.key()));
        if (continuesRow || mutation.sizeBytes() > MAX_PARALLEL_BYTES) {
          tasks.awaitAll();
        }
        if (continuesRow ? failures.containsKey(mutation.key()) : isStopping || !failures.isEmpty()) {
          break;
        }
        if (!continuesRow) {
          openRow = Optional.of(mutation.key());
          begunRows.incrementAndGet();
          progress.advance(1);
        }
        tasks.start(() -> writeOrNoteFailure(mutation));
      }
      tasks.awaitAll();
    }
  }

  private void writeOrNoteFailure(Entry mutation) {
    try {
      Session session = Objects.requireNonNullElseGet(sessions.poll(), Session::new);
      mutate(mutation.key().toString(), Cell.decode(mutation.value()), session);
      sessions.add(session);
    } catch (IOException | CommandFailedException failure) {
      failures.put(mutation.key(), "%s: the row %s may be incomplete: %s"
          .formatted(mutation.place(), Fields.quoted(mutation.key().toString()), failure.getMessage()));
    }
  }

  /** If the node refuses a cell that has just become too old, the others are sent again. */
  private void mutate(String row, List<Cell> steps, Session session) throws IOException {
    Endpoints.Answer answer = nodes.send(table.mutationOf(row, steps).withSession(session.id, session.sequence++));
    if (answer.isOk()) {
      cells.addAndGet(steps.size());
      return;
    }
    TableRules rules = table.rulesAfter(CLOCK_ERROR);
    List<Cell> live = steps.stream().filter(cell -> !RemoteTable.isAged(cell, rules)).toList();
    if (answer.status() != HttpURLConnection.HTTP_BAD_REQUEST || live.size() == steps.size()) {
      throw new CommandFailedException(answer.problem());
    }
    agedCells.addAndGet(steps.size() - live.size());
    if (!live.isEmpty()) {
      mutate(row, live, session);
    }
  }
}
