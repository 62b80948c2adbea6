package io.flotilla.scenarios.etcd;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/** Passes one connection on to a local port, at a limited rate in each direction. */
final class SlowLine implements AutoCloseable {
  private static final int BUFFER_BYTES = 32 * 1024;

  private final ServerSocket entrance = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final Socket server;
  private final int bytesPerSecond;

  SlowLine(int serverPort, int bytesPerSecond) throws IOException {
    this.bytesPerSecond = bytesPerSecond;
    server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
    Thread.startVirtualThread(this::serve);
  }

  int port() {
    return entrance.getLocalPort();
  }

  private void serve() {
    try (Socket client = entrance.accept()) {
      Thread.startVirtualThread(() -> copy(client, server));
      copy(server, client);
    } catch (IOException _) {
      // The line was closed before its client came.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (to) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        to.getOutputStream().write(buffer, 0, count);
        Await.pass(Duration.ofSeconds(count).dividedBy(bytesPerSecond));
      }
    } catch (IOException _) {
      // One side has gone, and the other one now sees the end too.
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    server.close();
  }
}
