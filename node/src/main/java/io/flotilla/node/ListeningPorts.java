package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.Contact;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the node's ports before anything else starts, so that a port in use is reported in one line. */
public final class ListeningPorts {
  private static final Logger LOG = LoggerFactory.getLogger(ListeningPorts.class);

  private ListeningPorts() {}

  /**
   * Checks that the node can listen on its configured ports. Another program may still take a port between this check and the start.
   *
   * @throws IllegalArgumentException if a port is in use, or the address does not belong to this machine
   */
  public static void check(NodeSettings node) {
    Config bind = node.config().getConfig("pekko.remote.artery.bind");
    String host = bind.getString("hostname").isEmpty() ? node.self().host() : bind.getString("hostname");
    if (!host.startsWith("<")) { // Pekko replaces a value such as <getHostAddress>.
      check("the other nodes", host, bind.getString("port").isEmpty() ? node.self().port() : bind.getInt("port"));
    }
    node.ports().forEach(port -> check(port.purpose(), port.host(), port.number()));
    warnOfOtherAddress(node.self(), node.contacts());
  }

  /** Only a warning, because a node may move to another address while the lists stay. */
  private static void warnOfOtherAddress(Contact self, List<Contact> listed) {
    listed.stream().filter(node -> node.id().equals(self.id()) && !node.equals(self)).forEach(node -> LOG.warn(
        "The lists of nodes have {} at {}, but flotilla.remoting has {}. Other nodes reach it only by the address as flotilla.remoting spells it",
        self.id(), node.address(), self.address()));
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
