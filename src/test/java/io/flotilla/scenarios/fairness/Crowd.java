package io.flotilla.scenarios.fairness;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The sockets of clients that stall. */
final class Crowd implements AutoCloseable {
  private final List<Socket> sockets = new ArrayList<>();

  /** Its small buffer keeps the kernel from taking the answers in the client's place. */
  Socket connect(int port) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(4096);
    socket.setSoTimeout((int) Await.LIMIT.toMillis());
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    return socket;
  }

  /** Sends the text on a new connection, and then so many bytes of a body. */
  void send(int port, String text, int bodyBytes) throws IOException {
    send(connect(port), text.getBytes(US_ASCII), bodyBytes);
  }

  /** The body goes out in the background, because the node may stop reading it. */
  void send(Socket socket, byte[] head, int bodyBytes) throws IOException {
    socket.getOutputStream().write(head);
    byte[] body = new byte[bodyBytes];
    Arrays.fill(body, (byte) ' ');
    Thread.startVirtualThread(() -> {
      try {
        socket.getOutputStream().write(body);
      } catch (IOException _) {
        // The node has ended the client, or the test is over.
      }
    });
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
