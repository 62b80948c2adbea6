package io.flotilla.files.process;

import io.flotilla.files.platform.Link;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP connection. A socket has no timeout for writes, so another thread must call {@link #closeIfStuck}. */
final class SocketLink implements Link {
  private static final Logger LOG = LoggerFactory.getLogger(SocketLink.class);
  private static final int BUFFER_BYTES = 32 * 1024;

  private final Socket plain;
  private final DataInputStream in;
  private final OutputStream out;
  private final Runnable onHeard;
  private long limitNanos;
  private volatile OptionalLong writeDeadlineNanos = OptionalLong.empty();

  /** {@code layered} is the plain socket, or TLS on top of it. */
  SocketLink(Socket plain, Socket layered, Runnable onHeard) throws IOException {
    this.plain = plain;
    this.in = new DataInputStream(new BufferedInputStream(layered.getInputStream(), BUFFER_BYTES));
    this.out = new BufferedOutputStream(new Watched(layered.getOutputStream()), BUFFER_BYTES);
    this.onHeard = onHeard;
  }

  @Override
  public void setTimeout(Duration limit) throws IOException {
    limitNanos = limit.toNanos();
    plain.setSoTimeout(Math.clamp(limit.toMillis(), 1, Integer.MAX_VALUE));
  }

  @Override
  public void write(byte[] bytes, int length) throws IOException {
    out.write(bytes, 0, length);
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void readFully(byte[] into, int offset, int length) throws IOException {
    in.readFully(into, offset, length);
    onHeard.run();
  }

  /** Returns whether the link is closed. Thread-safe. */
  boolean closeIfStuck() {
    if (isStuck()) {
      close();
    }
    return plain.isClosed();
  }

  private boolean isStuck() {
    return writeDeadlineNanos.stream().anyMatch(deadline -> System.nanoTime() - deadline > 0);
  }

  /** Thread-safe. It does not close the layer of TLS, which would wait for a stuck write. */
  @Override
  public void close() {
    close(plain);
  }

  static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException failure) {
      LOG.debug("Cannot close a socket of the chunk port", failure);
    }
  }

  private final class Watched extends FilterOutputStream {

    Watched(OutputStream socket) {
      super(socket);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      writeDeadlineNanos = OptionalLong.of(System.nanoTime() + limitNanos);
      try {
        super.out.write(bytes, offset, length);
      } catch (IOException failure) {
        throw isStuck() ? new SocketTimeoutException("Write timed out") : failure;
      } finally {
        writeDeadlineNanos = OptionalLong.empty();
      }
    }
  }
}
