package io.flotilla.client;

import static io.flotilla.client.Futures.await;
import static io.flotilla.client.Futures.awaitWrite;

import java.util.List;
import java.util.Optional;

/**
 * Rows with columns and versions, as in BigTable. A column is written {@code FAMILY:QUALIFIER}. Thread-safe.
 *
 * <pre>{@code
 * Table web = store.table("web");
 * web.create(Family.named("page").withVersions(3), Family.named("stats"));
 * web.set("com.example", "page:html", "<b>Hello</b>");
 * Optional<Row> row = web.read("com.example");
 * }</pre>
 *
 * <p>Calls block, and {@link AsyncFlotilla#table} has the same calls with futures. Each write of a row is atomic, and is
 * applied only once, however often the client repeats it. If the table does not exist, a read or write of rows fails with the
 * reason {@link NotAppliedException.Reason#NO_TABLE}.
 */
public final class Table {
  private final AsyncTable async;

  Table(AsyncTable async) {
    this.async = async;
  }

  /**
   * Creates the table. If it exists, adds these families and changes the rules that they give. All else stays. So a
   * program can call it at each start.
   *
   * @return whether the table is new. It may be false if the client had to repeat the request
   */
  public boolean create(Family... families) {
    return awaitWrite(async.create(families));
  }

  /** Deletes the table with all its rows, if it exists. Takes at least two seconds. After a failure, call it again. */
  public void drop() {
    awaitWrite(async.drop());
  }

  /** Adds a version to the column, and returns its timestamp. */
  public long set(String row, String column, byte[] value) {
    return awaitWrite(async.set(row, column, value));
  }

  /** Like {@link #set(String, String, byte[])}, with this text in UTF-8. */
  public long set(String row, String column, String text) {
    return awaitWrite(async.set(row, column, text));
  }

  /** Adds to the decimal number in the column, and returns the sum. An absent column counts as 0. */
  public long increment(String row, String column, long by) {
    return awaitWrite(async.increment(row, column, by));
  }

  /** Deletes a row, and returns whether it had a cell. */
  public boolean delete(String row) {
    return awaitWrite(async.delete(row));
  }

  /**
   * Applies all operations of the mutation to the row, or none.
   *
   * @throws ConditionFailedException if a check of a mutation without {@link Mutation#orElse} does not hold
   */
  public MutationResult mutate(String row, Mutation mutation) {
    return awaitWrite(async.mutate(row, mutation));
  }

  /** Reads the newest version of each column of a row. The row is read at one moment, unless it exceeds a page of 1 MiB. */
  public Optional<Row> read(String row) {
    return await(async.read(row));
  }

  /** Reads the cells of a row that pass the filter. Empty if there are none. */
  public Optional<Row> read(String row, RowFilter filter) {
    return await(async.read(row, filter));
  }

  /** Reads all rows with the prefix into memory, in order. Each page is read at its own moment, so this is no snapshot. */
  public List<Row> scan(String prefix) {
    return await(async.scan(prefix));
  }

  /** Reads one page of rows. */
  public RowPage scan(RowScan scan) {
    return await(async.scan(scan));
  }
}
