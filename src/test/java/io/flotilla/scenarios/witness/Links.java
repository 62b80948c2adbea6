package io.flotilla.scenarios.witness;

import io.flotilla.raft.PeerId;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocketFactory;

/** Proxies in front of the nodes' ports. A node listens on {@link #BEHIND}, and advertises the same port on 127.0.0.1. */
final class Links implements AutoCloseable {
  static final String BEHIND = "127.0.0.2";

  /** Where a connection of Pekko's remoting first has the random id of the sender's actor system. */
  private static final int SENDER_OFFSET = 13;

  /** A connection of remoting carries messages in only one direction. */
  private record Connection(String to, long sender, ByteArrayOutputStream bytes) {}

  private interface Relay {
    void run(InputStream from, OutputStream to) throws IOException;
  }

  private final List<ServerSocket> ports = new CopyOnWriteArrayList<>();
  private final List<Connection> connections = new CopyOnWriteArrayList<>();
  private volatile boolean isCut;

  /** Only passes the bytes on. */
  void forward(int port) throws IOException {
    listen(port, Optional.empty(), InputStream::transferTo);
  }

  /** Stands in front of a node's port for remoting. It decrypts the bytes with the cluster's certificate. */
  void tap(String node, int port, Path certificate) throws IOException {
    String file = certificate.toString();
    listen(port, Optional.of(new TlsFiles(new TlsSettings(file, file, file, false)).context().getSocketFactory()), (from, to) -> {
      byte[] buffer = new byte[1 << 16];
      int length = from.readNBytes(buffer, 0, SENDER_OFFSET + Long.BYTES);
      Connection connection = new Connection(node, ByteBuffer.wrap(buffer).getLong(SENDER_OFFSET), new ByteArrayOutputStream());
      connections.add(connection);
      for (; length > 0 && !(isCut && joinsDataNodes(connection)); length = from.read(buffer)) {
        connection.bytes.write(buffer, 0, length);
        to.write(buffer, 0, length);
      }
    });
  }

  /** Cuts or restores the link between the data nodes. */
  void setCut(boolean next) {
    isCut = next;
  }

  /** Only data nodes connect to the witness. */
  private boolean joinsDataNodes(Connection connection) {
    return !PeerId.isWitness(connection.to)
        && connections.stream().anyMatch(other -> PeerId.isWitness(other.to) && other.sender == connection.sender);
  }

  boolean hasReceived(String node, String text) {
    return connections.stream().filter(connection -> connection.to.equals(node))
        .anyMatch(connection -> connection.bytes.toString(StandardCharsets.ISO_8859_1).contains(text));
  }

  private void listen(int port, Optional<SSLSocketFactory> tls, Relay relay) throws IOException {
    ServerSocket server = new ServerSocket(port, 0, InetAddress.ofLiteral("127.0.0.1"));
    ports.add(server);
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          Socket client = server.accept();
          Thread.startVirtualThread(() -> connect(client, tls, relay));
        }
      } catch (IOException _) {
        // The port was closed.
      }
    });
  }

  private static void connect(Socket accepted, Optional<SSLSocketFactory> tls, Relay relay) {
    try (accepted; Socket behind = new Socket(InetAddress.ofLiteral(BEHIND), accepted.getLocalPort())) {
      Socket client = tls.isEmpty() ? accepted : tls.get().createSocket(accepted, null, true);
      Socket node = tls.isEmpty() ? behind : tls.get().createSocket(behind, BEHIND, behind.getPort(), true);
      Thread.startVirtualThread(() -> copy(node, client, InputStream::transferTo));
      copy(client, node, relay);
    } catch (IOException _) {
      // The node is down.
    }
  }

  private static void copy(Socket from, Socket to, Relay relay) {
    try (from; to) {
      to.setTcpNoDelay(true);
      relay.run(from.getInputStream(), to.getOutputStream());
    } catch (IOException _) {
      // One side has closed the connection, and now the other one learns it.
    }
  }

  /** The connections end with the nodes. */
  @Override
  public void close() throws IOException {
    for (ServerSocket port : ports) {
      port.close();
    }
  }
}
