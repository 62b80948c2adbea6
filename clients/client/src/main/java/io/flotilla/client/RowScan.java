package io.flotilla.client;

import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Parameters;

/**
 * Asks for a page of rows, in the order of their UTF-8 bytes. Immutable: each option returns a new scan.
 *
 * <pre>{@code
 * RowPage page = web.scan(RowScan.prefix("com.").withFilter(RowFilter.columns("page:html")).withLimit(50));
 * Optional<RowPage> second = page.next().map(web::scan);
 * }</pre>
 */
public final class RowScan {
  private final Parameters range;
  private final RowFilter filter;

  private RowScan(Parameters range, RowFilter filter) {
    this.range = range;
    this.filter = filter;
  }

  /** The rows that begin with the prefix. The empty prefix means all rows. */
  public static RowScan prefix(String prefix) {
    return new RowScan(Parameters.NONE.with("prefix", Keys.checkedPrefix(prefix)), RowFilter.all());
  }

  /** Only the rows from this one on. */
  public RowScan from(String start) {
    return with("start", Keys.checked(start));
  }

  /** Only the rows before this one. */
  public RowScan before(String end) {
    return with("end", Keys.checked(end));
  }

  /** A page has at most so many rows. The default is 100. */
  public RowScan withLimit(int limit) {
    return with("limit", limit);
  }

  /** Which cells the rows have. A row without such cells is left out. */
  public RowScan withFilter(RowFilter cells) {
    return new RowScan(range, cells);
  }

  /** Continues at the {@link RowPage#cursor} of an earlier page of the same scan. */
  public RowScan at(String cursor) {
    return with("cursor", cursor);
  }

  private RowScan with(String name, Object value) {
    return new RowScan(range.with(name, value), filter);
  }

  Message addTo(Message message) {
    return filter.addTo(range.addTo(message));
  }
}
