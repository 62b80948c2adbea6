package io.flotilla.client.internal;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * One socket, which carries one exchange at a time. The sender writes a small request itself, and the connection's thread reads the
 * response. So a call wakes only one thread. That thread also reads while the connection is idle, and notices at once if the server closes it.
 */
final class Connection {
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
  /** Less than the time after which a node closes an idle connection. Otherwise a request could meet that close. */
  private static final Duration IDLE_LIMIT = Duration.ofSeconds(30);
  /** The kernel takes a request of this size without waiting for the server. */
  private static final int SMALL_REQUEST_BYTES = 16 << 10;
  /** Unlike an address, it has a letter and no colon. */
  private static final Pattern HOST_NAME = Pattern.compile("[^:]*[A-Za-z][^:]*");

  final boolean isForLongPolls;
  private final Connections pool;
  private volatile Socket plain = newSocket();
  /** The same as {@code plain}, or TLS on top of it. */
  private volatile Socket socket = plain;
  /** Only the pool sets it, while it holds its lock. */
  volatile Optional<Exchange> exchange = Optional.empty();
  /** The turn of its address. */
  volatile long turn;
  private volatile boolean isWriting;
  private volatile boolean isClosed;

  Connection(Connections pool, boolean isForLongPolls) {
    this.isForLongPolls = isForLongPolls;
    this.pool = pool;
  }

  /** Connects, sends the first exchange, and then reads responses until the connection ends. */
  void run(Exchange first) {
    Throwable end = new EOFException("the connection was closed without a response");
    try {
      first.whenAborted(this::close);
      pool.addresses().connect(this::connectUnlessClosed);
      if (!isClosed) {
        send(first);
        receiveAll(new ResponseReader(new PatientInput(socket.getInputStream())));
      }
    } catch (IOException | RuntimeException e) {
      end = e;
    } finally {
      close();
      Optional<Exchange> open = pool.remove(this);
      if (open.isPresent()) {
        open.get().fail(end);
      }
    }
  }

  /** A proxy of the JVM would get the token, although the user has not named that host. */
  private static Socket newSocket() {
    return new Socket(Proxy.NO_PROXY);
  }

  private void connectUnlessClosed(InetAddress address, long itsTurn) throws IOException {
    turn = itsTurn;
    try {
      connect(pool.url(), address);
    } catch (IOException e) {
      plain.close();
      plain = newSocket(); // Before the check. Otherwise a concurrent close could miss this socket.
      socket = plain;
      if (!isClosed) {
        throw e;
      }
    }
  }

  /** TLS checks the host of the URL, whatever the address is. */
  private void connect(URI url, InetAddress address) throws IOException {
    boolean hasTls = url.getScheme().equals("https");
    int port = url.getPort() >= 0 ? url.getPort() : hasTls ? 443 : 80;
    String host = url.getHost().replace("[", "").replace("]", "");
    plain.connect(new InetSocketAddress(address, port), (int) CONNECT_LIMIT.toMillis());
    plain.setTcpNoDelay(true);
    if (hasTls) {
      SSLSocket secure = (SSLSocket) pool.tlsContext().getSocketFactory().createSocket(plain, host, port, true);
      SSLParameters parameters = secure.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS"); // Without this, a trusted certificate of any other host would do.
      if (HOST_NAME.matcher(host).matches()) { // By itself, the socket would name only a host that has a dot.
        parameters.setServerNames(List.of(new SNIHostName(host.replaceFirst("\\.$", ""))));
      }
      secure.setSSLParameters(parameters);
      secure.setSoTimeout((int) CONNECT_LIMIT.toMillis());
      secure.startHandshake();
      socket = secure;
    }
    socket.setSoTimeout((int) IDLE_LIMIT.toMillis());
  }

  /** Does not block. The pool must have given this exchange to the connection. */
  void send(Exchange next) {
    next.whenAborted(this::close);
    Optional<byte[]> request = next.depart(pool.commonHeaders());
    if (request.isEmpty()) {
      close();
    } else if (request.get().length <= SMALL_REQUEST_BYTES) {
      write(request.get());
    } else {
      isWriting = true;
      pool.threads().execute(() -> write(request.get()));
    }
  }

  private void write(byte[] request) {
    try {
      socket.getOutputStream().write(request);
      isWriting = false;
    } catch (IOException e) {
      // The server may have refused the request before its end. The connection's thread reads that answer, or sees the same failure.
    }
  }

  private void receiveAll(ResponseReader reader) throws IOException {
    boolean isUsable = true;
    while (isUsable && reader.awaitBytes()) {
      Optional<Exchange> current = exchange;
      isUsable = current.isPresent() && current.get().receive(reader) && !isWriting && pool.onIdle(this);
    }
  }

  /** Does not block, because it passes TLS by. The connection's thread then fails the exchange. */
  void close() {
    isClosed = true;
    try {
      plain.close();
    } catch (IOException e) {
      // The socket is closed all the same.
    }
  }

  /** Only an idle connection ends after a silence. A call has a time limit of its own. */
  private final class PatientInput extends FilterInputStream {
    PatientInput(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      while (true) {
        try {
          return in.read(bytes, offset, length);
        } catch (SocketTimeoutException e) {
          if (pool.maybeRetire(Connection.this)) {
            return -1;
          }
        }
      }
    }
  }
}
