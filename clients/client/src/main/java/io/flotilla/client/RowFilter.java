package io.flotilla.client;

import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Parameters;
import io.flotilla.client.internal.Text;

/** Which cells a read of a {@link Table} returns. The nodes apply it. Immutable: each option returns a new filter. */
public final class RowFilter {
  private final Parameters parameters;

  private RowFilter(Parameters parameters) {
    this.parameters = parameters;
  }

  /** The newest version of each column. */
  public static RowFilter all() {
    return new RowFilter(Parameters.NONE);
  }

  /**
   * The newest version of these columns. A final {@code *} matches the rest, as in {@code links:*}.
   *
   * @throws IllegalArgumentException if a column has a comma, which the REST API would read as two columns
   */
  public static RowFilter columns(String... columns) {
    for (String column : columns) {
      if (Keys.checked(column).contains(",")) {
        throw new IllegalArgumentException("column '" + Text.printable(column) + "': must not contain a comma in a filter");
      }
    }
    return all().with("columns", String.join(",", columns));
  }

  /** Up to so many versions of each column. */
  public RowFilter withVersions(int versions) {
    return with("versions", versions);
  }

  /** Only the versions from this {@link Cell#timestamp} on. */
  public RowFilter from(long timestamp) {
    return with("from", timestamp);
  }

  /** Only the versions before this {@link Cell#timestamp}. */
  public RowFilter before(long timestamp) {
    return with("to", timestamp);
  }

  /** Only the rows in which the column's newest value is this text. */
  public RowFilter where(String column, String text) {
    return with("where", Keys.checked(column)).with("equals", text);
  }

  /** Which writes the read sees. */
  public RowFilter withConsistency(Consistency consistency) {
    return with("consistency", consistency.parameter());
  }

  private RowFilter with(String name, Object value) {
    return new RowFilter(parameters.with(name, value));
  }

  Message addTo(Message message) {
    return parameters.addTo(message);
  }
}
