package io.flotilla.scenarios;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A proxy on loopback for one port. Its connections can go silent without a reset, as behind a firewall that has forgotten them. Thread-safe. */
final class LinkProxy implements AutoCloseable {
  private static final int SLICE_BYTES = 8 * 1024;

  private final ServerSocket server;
  private final int targetPort;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
  private final AtomicLong carriedBytes = new AtomicLong();

  /** Listens on {@code port}. */
  LinkProxy(int port, int targetPort) throws IOException {
    this.server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    this.targetPort = targetPort;
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** The bytes that have gone towards the target. */
  long carriedBytes() {
    return carriedBytes.get();
  }

  /** The present connections carry nothing from now on, not even their end. New ones work. */
  void silence() {
    silenced.addAll(sockets);
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        connect(server.accept());
      } catch (IOException _) {
        // The proxy is closed, or the target is down.
      }
    }
  }

  private void connect(Socket client) throws IOException {
    try {
      Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
      for (Socket socket : List.of(client, target)) {
        socket.setTcpNoDelay(true);
        sockets.add(socket);
      }
      Thread.ofPlatform().daemon().start(() -> copy(client, target, true));
      Thread.ofPlatform().daemon().start(() -> copy(target, client, false));
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  private void copy(Socket from, Socket to, boolean isCounted) {
    byte[] slice = new byte[SLICE_BYTES];
    try {
      for (int count = from.getInputStream().read(slice); count >= 0 && !silenced.contains(from); count = from.getInputStream().read(slice)) {
        if (isCounted) {
          carriedBytes.addAndGet(count);
        }
        to.getOutputStream().write(slice, 0, count);
      }
    } catch (IOException _) {
      // One side has closed the connection.
    }
    if (!silenced.contains(from)) {
      close(from);
      close(to);
    }
  }

  private void close(Socket socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException _) {
      // Nothing is left to do with it.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    sockets.forEach(this::close);
  }
}
