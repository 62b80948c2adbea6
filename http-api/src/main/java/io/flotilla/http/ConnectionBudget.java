package io.flotilla.http;

import io.flotilla.net.Allowance;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.ConnectionPool.Claim;
import io.flotilla.net.Memory;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.settings.SettingsReader;

/**
 * How many connections the REST API keeps open. They fit the node's pool and the limit of open files.
 *
 * @param served connections that are not those of watchers
 * @param watchers requests that wait for changes, each with its connection
 * @param maxFiles for both together
 * @param spare connections beyond those, which have sent no request yet, serve one probe, or are about to get a 503
 */
public record ConnectionBudget(Allowance served, Allowance watchers, int maxFiles, int spare) {
  public static final String MAX_CONNECTIONS = "flotilla.http.max-connections";

  /** The unread metrics of the probes at a full port. */
  static final Memory PROBES = Memory.ofKibibytes(64, 16).times(TcpServer.SPARE_CONNECTIONS);

  /** Its objects, a small request or response, and one write. */
  private static final Memory CONNECTION = Memory.ofKibibytes(40, 16);
  private static final Memory SPARE_CONNECTION = Memory.ofKibibytes(20, 0);
  static final String MAX_WATCHERS = "flotilla.http.max-watchers";
  private static final int MAX = 1_000_000;
  private static final int MAX_SPARE = 1024;
  private static final int SPARE_PART = 5;

  /** Reads the wanted numbers, and lowers them if the port's {@code share} of the files is too small. */
  static ConnectionBudget from(SettingsReader reader, boolean hasTls, ConnectionPool pool, int share) {
    Memory tls = ServerTls.memoryIf(hasTls);
    Claim served = Claim.read(reader, MAX_CONNECTIONS, MAX, CONNECTION.plus(tls));
    Claim watchers = Claim.read(reader, MAX_WATCHERS, MAX, CONNECTION.plus(tls));
    int spare = pool.setAside(SPARE_CONNECTION.plus(tls), ConnectionPool.MINIMUM_FRACTION, TcpServer.SPARE_CONNECTIONS,
        Math.min(MAX_SPARE, share / SPARE_PART));
    int files = share - spare;
    int keptFiles = Math.min(pool.wantedBy(served), filesKeptFromWatchers(served, watchers, files));
    return new ConnectionBudget(pool.newAllowance(served, files), pool.newAllowance(watchers, files - keptFiles), files, spare);
  }

  /** Watchers stay for hours, so they must leave files for other requests: half, unless an explicit limit fits. */
  private static int filesKeptFromWatchers(Claim served, Claim watchers, int files) {
    int most = files - files / ConnectionPool.MINIMUM_FRACTION;
    int explicitServed = served.explicit().orElse(Integer.MAX_VALUE);
    int explicitWatchers = watchers.explicit().orElse(Integer.MAX_VALUE);
    if (explicitServed <= most) {
      return explicitServed;
    }
    return explicitWatchers <= most ? files - explicitWatchers : files / 2;
  }
}
