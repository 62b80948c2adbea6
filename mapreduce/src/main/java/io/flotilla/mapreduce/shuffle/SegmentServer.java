package io.flotilla.mapreduce.shuffle;

import io.flotilla.cluster.access.Secrets;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.sort.SegmentFile;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.os.OpenFiles;
import io.flotilla.tls.NodeSockets;
import io.flotilla.tls.TlsFiles;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves this node's map output, with one virtual thread for each connection. Without encryption, the kernel copies from file to socket.
 * The server needs no information about tasks, because a file in the {@link WorkFolder} gets its final name only when it is complete.
 */
public final class SegmentServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentServer.class);
  /** A connection with TLS needs about a twentieth of this. */
  private static final int HEAP_BYTES_PER_CONNECTION = 2 << 20;
  private static final Duration AFTER_FAILED_ACCEPT = Duration.ofMillis(100);
  private static final int SILENCE_MILLIS = 30_000;
  private static final int STEP_BYTES = 1024 * 1024;

  private final WorkFolder folder;
  private final ServerSocketChannel server;
  private final Optional<TlsFiles> tls;
  private final String secret = Secrets.create();
  private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();
  private final ConnectionLimit limit;

  /** Waits for the next connection of a channel. */
  interface Acceptor {
    SocketChannel accept(ServerSocketChannel server) throws IOException;
  }

  private SegmentServer(WorkFolder folder, ServerSocketChannel server, Optional<TlsFiles> tls) {
    this.tls = tls;
    this.folder = folder;
    this.server = server;
    int max = Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_CONNECTION, 1, OpenFiles.ofProcess().forShuffle());
    this.limit = new ConnectionLimit("the port for map output", () -> max, System::nanoTime);
  }

  /**
   * Starts to listen.
   *
   * @param port 0: any free port
   * @throws IOException if the host is not an address of this machine, or the port is in use
   */
  public static SegmentServer start(WorkFolder folder, String host, int port, Optional<TlsFiles> tls) throws IOException {
    return start(folder, new InetSocketAddress(host, port), tls, ServerSocketChannel::accept);
  }

  static SegmentServer start(WorkFolder folder, InetSocketAddress address, Optional<TlsFiles> tls, Acceptor acceptor) throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      channel.bind(address);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw new IOException("flotilla.mapreduce.shuffle: cannot listen on %s, port %d: %s"
          .formatted(address.getHostString(), address.getPort(), e), e);
    }
    SegmentServer started = new SegmentServer(folder, channel, tls);
    Thread.ofVirtual().name("shuffle-accept").start(() -> started.accept(acceptor));
    return started;
  }

  public String secret() {
    return secret;
  }

  public int port() {
    return server.socket().getLocalPort();
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (SocketChannel connection : connections) {
      connection.close();
    }
  }

  /** An accept can fail for a moment, for example if the process has no file left. */
  private void accept(Acceptor acceptor) {
    while (server.isOpen()) {
      try {
        SocketChannel connection = acceptor.accept(server);
        connections.add(connection);
        ConnectionLimit.Place place = limit.admit((InetSocketAddress) connection.socket().getRemoteSocketAddress(), () -> close(connection));
        Thread.ofVirtual().name("shuffle-serve").start(() -> serve(connection, place));
      } catch (ClosedChannelException _) {
        // The node is stopping.
      } catch (IOException e) {
        LOG.warn("Cannot accept a connection for map output, and will try again: {}", e.toString());
        LockSupport.parkNanos(AFTER_FAILED_ACCEPT.toNanos());
      }
    }
  }

  private static void close(SocketChannel connection) {
    try {
      connection.close();
    } catch (IOException e) {
      LOG.debug("A shuffle connection broke", e);
    }
  }

  private void serve(SocketChannel connection, ConnectionLimit.Place place) {
    try (connection) {
      Socket plain = connection.socket();
      plain.setSoTimeout(SILENCE_MILLIS);
      plain.setTcpNoDelay(true);
      Socket socket = tls.isPresent() ? NodeSockets.ofServer(tls.get(), plain, false) : plain;
      WritableByteChannel out = socket instanceof SSLSocket ? Channels.newChannel(socket.getOutputStream()) : connection;
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 512));
      if (in.readLong() != SegmentProtocol.MAGIC) {
        LOG.warn("Closed a connection from {}: it does not use the shuffle protocol", socket.getInetAddress());
        return;
      }
      place.onHeard();
      while (true) {
        answer(SegmentProtocol.Request.readFrom(in), out);
      }
    } catch (EOFException | ClosedChannelException _) {
      // The client has closed the connection, or the node is stopping.
    } catch (IOException e) {
      LOG.debug("A shuffle connection broke", e);
    } finally {
      connections.remove(connection);
      place.release();
    }
  }

  private void answer(SegmentProtocol.Request request, WritableByteChannel connection) throws IOException {
    if (!Secrets.areEqual(request.secret(), MapOutput.secretOf(request.mapAttempt().task().jobId(), secret))) {
      refuse(connection, "no output for this secret");
      return;
    }
    Path file;
    SegmentFile.Segment segment;
    try {
      file = folder.mapOutput(request.mapAttempt());
      segment = SegmentFile.segmentOf(file, request.partition());
    } catch (IOException | IllegalArgumentException e) {
      refuse(connection, "no output of %s: %s".formatted(request.mapAttempt(), e));
      return;
    }
    send(file, segment, connection);
  }

  private static void refuse(WritableByteChannel connection, String reason) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(SegmentProtocol.GONE);
    out.writeUTF(reason);
    writeFully(connection, ByteBuffer.wrap(bytes.toByteArray()));
  }

  private static void send(Path file, SegmentFile.Segment segment, WritableByteChannel connection) throws IOException {
    ByteBuffer head = ByteBuffer.allocate(1 + 2 * Long.BYTES + Integer.BYTES);
    head.put(SegmentProtocol.FOUND).putLong(segment.lengthBytes()).putLong(segment.records()).putInt(segment.crc()).flip();
    writeFully(connection, head);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long from = segment.offset();
      long end = from + segment.lengthBytes();
      while (from < end) {
        from += step(channel, from, Math.min(STEP_BYTES, end - from), connection);
      }
    }
  }

  /**
   * Lets the kernel copy the data. If the socket is full, writes from a buffer instead, because that write waits without blocking a platform
   * thread.
   */
  private static long step(FileChannel channel, long from, long count, WritableByteChannel connection) throws IOException {
    long sent = channel.transferTo(from, count, connection);
    if (sent > 0) {
      return sent;
    }
    ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(count, 64 * 1024));
    if (channel.read(buffer, from) <= 0) {
      throw new EOFException("the file became shorter while it was sent");
    }
    return writeFully(connection, buffer.flip());
  }

  private static long writeFully(WritableByteChannel connection, ByteBuffer bytes) throws IOException {
    long count = bytes.remaining();
    while (bytes.hasRemaining()) {
      connection.write(bytes);
    }
    return count;
  }
}
