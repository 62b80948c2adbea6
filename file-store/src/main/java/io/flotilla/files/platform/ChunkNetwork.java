package io.flotilla.files.platform;

import io.flotilla.files.namespace.ChunkPort;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** The node's chunk port, and its connections to those of others. Thread-safe. */
public interface ChunkNetwork {

  /** The host at which other nodes reach the port. */
  String host();

  int port();

  /** How many connections the port takes. A node assumes the same of the others. */
  default int maxConnections() {
    return Integer.MAX_VALUE;
  }

  /** From now on, runs the handler for each new connection, in a thread of its own. */
  void serve(Consumer<Link> handler);

  Link connect(ChunkPort port, Duration limit) throws IOException;

  /** Closes the port and all connections. */
  void close();
}
