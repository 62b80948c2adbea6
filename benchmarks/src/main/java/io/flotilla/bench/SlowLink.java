package io.flotilla.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A proxy on loopback that stands for a bad link to one port. All its connections share one bandwidth towards that port. They can also go
 * silent without a reset, as behind a firewall that has forgotten them. Thread-safe.
 */
public final class SlowLink implements AutoCloseable {
  private static final int SLICE_BYTES = 8 * 1024;
  private static final double NANOS_PER_SECOND = 1e9;
  /** A thread that wakes late may make up for this much time. */
  private static final long BURST_NANOS = Duration.ofMillis(10).toNanos();

  private final ServerSocket server;
  private final int targetPort;
  private final long bytesPerSecond;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
  private final AtomicLong carriedBytes = new AtomicLong();
  private long freeNanos = System.nanoTime();

  /** Listens on {@code port}. */
  public SlowLink(int port, int targetPort, long bytesPerSecond) throws IOException {
    this.server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    this.targetPort = targetPort;
    this.bytesPerSecond = bytesPerSecond;
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** Arguments: port, target port, bytes a second. Each line of input prints the bytes carried so far, and the end of the input ends the proxy. */
  public static void main(String[] args) throws IOException {
    try (SlowLink link = new SlowLink(Integer.parseInt(args[0]), Integer.parseInt(args[1]), Long.parseLong(args[2]))) {
      while (IO.readln() != null) {
        IO.println(link.carriedBytes());
      }
    }
  }

  /** The bytes that have gone towards the target. */
  public long carriedBytes() {
    return carriedBytes.get();
  }

  /** The present connections carry nothing from now on, not even their end. New ones work. */
  public void silence() {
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

  private void copy(Socket from, Socket to, boolean isSlow) {
    byte[] slice = new byte[SLICE_BYTES];
    try {
      for (int count = from.getInputStream().read(slice); count >= 0 && !silenced.contains(from); count = from.getInputStream().read(slice)) {
        if (isSlow) {
          LockSupport.parkNanos(takeTurn(count) - System.nanoTime());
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

  /** Returns when these bytes will have passed. */
  private synchronized long takeTurn(int bytes) {
    carriedBytes.addAndGet(bytes);
    freeNanos = Math.max(freeNanos, System.nanoTime() - BURST_NANOS) + (long) (NANOS_PER_SECOND * bytes / bytesPerSecond);
    return freeNanos;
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
