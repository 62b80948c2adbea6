package io.flotilla.client.internal;

import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;

/**
 * The addresses of one host, which take turns. All connections go to the same address until it fails. A failure names its
 * turn, so many calls that fail together skip only one address. Thread-safe.
 */
final class Addresses {
  interface Connector {
    /** Returns without a connection if that is no longer needed. */
    void connect(InetAddress address, long turn) throws IOException;
  }

  private final String host;
  private final AtomicLong turn = new AtomicLong();
  private volatile boolean hasSeveral;

  Addresses(String host) {
    this.host = host;
  }

  long turn() {
    return turn.get();
  }

  /** Moves on to the next address, unless the turn has already ended or the host has no other address. */
  boolean maybeEndTurn(long failed) {
    return hasSeveral && turn.compareAndSet(failed, failed + 1);
  }

  /** Tries each address once, until one works. It looks the host up each time, because its addresses may change. */
  void connect(Connector connector) throws IOException {
    InetAddress[] all = InetAddress.getAllByName(host);
    hasSeveral = all.length > 1;
    IOException failure = null;
    long first = turn();
    for (long next = first; next < first + all.length; next++) {
      try {
        connector.connect(all[Math.floorMod(next, all.length)], next);
        return;
      } catch (IOException e) {
        maybeEndTurn(next);
        failure = failure instanceof SSLException ? failure : e; // A closed address must not hide a wrong certificate.
      }
    }
    throw failure;
  }
}
