package io.flotilla.junit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Finds ports below those of outgoing connections. Otherwise a connection could take the port of a crashed node. */
final class FreePorts {
  private static final int FIRST = 10_000;
  private static final int COUNT = 10_000;

  /** Other JVMs start elsewhere, and this one gives out no port twice in a row. */
  private static int next = ThreadLocalRandom.current().nextInt(COUNT);

  private FreePorts() {}

  static synchronized int take() {
    for (int tried = 0; tried < COUNT; tried++) {
      next = (next + 1) % COUNT;
      if (isFree(FIRST + next)) {
        return FIRST + next;
      }
    }
    throw new IllegalStateException("no port from %d to %d is free".formatted(FIRST, FIRST + COUNT - 1));
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }
}
