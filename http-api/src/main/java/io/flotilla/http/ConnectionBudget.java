package io.flotilla.http;

import io.flotilla.os.OpenFiles;
import io.flotilla.settings.SettingsReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many connections the REST API keeps open. They fit the heap and the limit of open files.
 *
 * @param served connections that have sent a request
 * @param watchers requests that wait for changes
 * @param spare connections beyond those, which have sent no request yet, serve one probe, or are about to get a 503
 */
public record ConnectionBudget(int served, int watchers, int spare) {
  public static final String MAX_CONNECTIONS = "flotilla.http.max-connections";

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionBudget.class);
  private static final String MAX_WATCHERS = "flotilla.http.max-watchers";
  private static final int MAX = 1_000_000;
  private static final int MAX_SPARE = 1024;
  private static final int HEAP_BYTES_PER_CONNECTION = 256 << 10;
  /** The buffers of TLS are three times as large as all the rest. */
  private static final int TLS_FACTOR = 4;
  private static final int SPARE_PART = 5;
  /** A few clients with connection pools can use up a lower limit. */
  private static final int FEW_CONNECTIONS = 100;

  /** Reads the wanted numbers, and lowers them if the port's {@code share} of the files is too small. */
  static ConnectionBudget from(SettingsReader reader, boolean hasTls, long heapBytes, OpenFiles files, int share) {
    int byHeap = Math.clamp(heapBytes / HEAP_BYTES_PER_CONNECTION / (hasTls ? TLS_FACTOR : 1), 2, MAX / 2);
    int served = reader.isAuto(MAX_CONNECTIONS) ? byHeap : reader.integer(MAX_CONNECTIONS, 1, MAX);
    if (reader.isAuto(MAX_CONNECTIONS) && served < FEW_CONNECTIONS) {
      LOG.warn("The heap allows only {} HTTP connections, because all enabled ports share it. Raise -Xmx, or set {}",
          served, MAX_CONNECTIONS);
    }
    int watchers = reader.isAuto(MAX_WATCHERS) ? 2 * byHeap : reader.integer(MAX_WATCHERS, 1, MAX);
    int spare = Math.min(Math.min(byHeap / 2, MAX_SPARE), share / SPARE_PART);
    int room = share - spare;
    if (served + watchers <= room) {
      return new ConnectionBudget(served, watchers, spare);
    }
    int fewer = Math.min(served, Math.max(room / 2, room - watchers));
    boolean isAuto = reader.isAuto(MAX_CONNECTIONS) && reader.isAuto(MAX_WATCHERS);
    LOG.atLevel(OpenFiles.severityOfShortage(isAuto, fewer)).log(
        "The open-file limit of {} (ulimit -n) allows only {} connections and {} watchers, instead of {} and {}",
        files.limit(), fewer, room - fewer, served, watchers);
    return new ConnectionBudget(fewer, room - fewer, spare);
  }
}
