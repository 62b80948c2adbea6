package io.flotilla.mapreduce.shuffle;

import io.flotilla.cluster.access.Secrets;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.sort.SegmentFile;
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
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves this node's map output, with one virtual thread for each connection. Without TLS, the kernel copies from file to socket.
 * The server needs no information about tasks, because a file in the {@link WorkFolder} gets its final name only when it is complete.
 */
public final class SegmentServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentServer.class);
  /** Without these limits, strangers could use up the node's file descriptors. */
  private static final int MAX_CONNECTIONS = 512;
  private static final int SILENCE_MILLIS = 30_000;
  private static final int STEP_BYTES = 1024 * 1024;

  private final WorkFolder folder;
  private final ServerSocketChannel server;
  private final Optional<TlsFiles> tls;
  private final String secret = Secrets.create();
  private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();

  private SegmentServer(WorkFolder folder, ServerSocketChannel server, Optional<TlsFiles> tls) {
    this.tls = tls;
    this.folder = folder;
    this.server = server;
  }

  /**
   * Listens on a free port.
   *
   * @throws IOException if the host is not an address of this machine
   */
  public static SegmentServer start(WorkFolder folder, String host, Optional<TlsFiles> tls) throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      channel.bind(new InetSocketAddress(host, 0));
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw new IOException("flotilla.mapreduce.shuffle.host: cannot listen on %s: %s".formatted(host, e), e);
    }
    SegmentServer started = new SegmentServer(folder, channel, tls);
    Thread.ofVirtual().name("shuffle-accept").start(started::accept);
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

  private void accept() {
    try {
      while (true) {
        SocketChannel connection = server.accept();
        if (connections.size() >= MAX_CONNECTIONS) {
          connection.close();
          continue;
        }
        connections.add(connection);
        Thread.ofVirtual().name("shuffle-serve").start(() -> serve(connection));
      }
    } catch (ClosedChannelException _) {
      // The node is stopping.
    } catch (IOException e) {
      LOG.error("The shuffle accepts no more connections: reduce tasks on other nodes cannot fetch from this node", e);
    }
  }

  private void serve(SocketChannel connection) {
    try (connection) {
      Socket socket = tls.isPresent() ? tls.get().context().getSocketFactory().createSocket(connection.socket(), null, true) : connection.socket();
      socket.setSoTimeout(SILENCE_MILLIS);
      socket.setTcpNoDelay(true);
      WritableByteChannel out = tls.isPresent() ? Channels.newChannel(socket.getOutputStream()) : connection;
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 512));
      if (in.readLong() != SegmentProtocol.MAGIC) {
        LOG.warn("Closed a connection from {}: it does not use the shuffle protocol", connection.getRemoteAddress());
        return;
      }
      while (true) {
        answer(SegmentProtocol.Request.readFrom(in), out);
      }
    } catch (EOFException | ClosedChannelException _) {
      // The client has closed the connection, or the node is stopping.
    } catch (IOException e) {
      LOG.debug("A shuffle connection broke", e);
    } finally {
      connections.remove(connection);
    }
  }

  private void answer(SegmentProtocol.Request request, WritableByteChannel connection) throws IOException {
    if (!Secrets.areEqual(request.secret(), MapOutput.secretOf(request.mapAttempt().task().jobId(), secret))) {
      refuse(connection, "no output for this secret");
      return;
    }
    SegmentFile file;
    try {
      file = SegmentFile.open(folder.mapOutput(request.mapAttempt()));
    } catch (IOException | IllegalArgumentException e) {
      refuse(connection, "no output of %s: %s".formatted(request.mapAttempt(), e));
      return;
    }
    if (request.partition() < 0 || request.partition() >= file.segments().size()) {
      refuse(connection, "%s has no partition %d".formatted(request.mapAttempt(), request.partition()));
      return;
    }
    send(file, file.segments().get(request.partition()), connection);
  }

  private static void refuse(WritableByteChannel connection, String reason) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(SegmentProtocol.GONE);
    out.writeUTF(reason);
    writeFully(connection, ByteBuffer.wrap(bytes.toByteArray()));
  }

  private static void send(SegmentFile file, SegmentFile.Segment segment, WritableByteChannel connection) throws IOException {
    ByteBuffer head = ByteBuffer.allocate(1 + 2 * Long.BYTES + Integer.BYTES);
    head.put(SegmentProtocol.FOUND).putLong(segment.lengthBytes()).putLong(segment.records()).putInt(segment.crc()).flip();
    writeFully(connection, head);
    try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.READ)) {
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
