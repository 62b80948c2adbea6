package io.flotilla.node;

import com.typesafe.config.Config;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Checks the node's ports before anything else starts, so that a port in use is reported in one line. */
public final class ListeningPorts {
  private ListeningPorts() {}

  /**
   * Checks that the node can listen on its configured ports. Another program may still take a port between this check and the start.
   *
   * @throws IllegalArgumentException if a port is in use, or the address does not belong to this machine
   */
  static void check(NodeSettings node) {
    Config bind = node.config().getConfig("pekko.remote.artery.bind");
    String host = bind.getString("hostname").isEmpty() ? node.self().host() : bind.getString("hostname");
    if (!host.startsWith("<")) { // Pekko replaces a value such as <getHostAddress>.
      check("the other nodes", host, bind.getString("port").isEmpty() ? node.self().port() : bind.getInt("port"));
    }
    check("HTTP", node.http().host(), node.http().port());
    check("map output (flotilla.mapreduce.shuffle.host)", node.mapReduce().shuffleHost(), node.mapReduce().shufflePort());
  }

  private static void check(String purpose, String host, int port) {
    try {
      tryOut(host, port);
    } catch (IOException cannot) {
      throw new IllegalArgumentException(refusal(purpose, host, port, cannot.getMessage()), cannot);
    }
  }

  static String refusal(String purpose, String host, int port, String reason) {
    return "port %d of %s, for %s, cannot be used: %s".formatted(port, host, purpose, reason);
  }

  /** Whether the port is free at the moment. */
  public static boolean isFree(String host, int port) {
    try {
      tryOut(host, port);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static void tryOut(String host, int port) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true); // otherwise a recently closed connection would block the port
      socket.bind(new InetSocketAddress(host, port));
    }
  }
}
