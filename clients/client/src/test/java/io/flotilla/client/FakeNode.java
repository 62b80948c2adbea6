package io.flotilla.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocket;

/** A server on the loopback address that answers with any bytes. Each connection has its own thread. */
final class FakeNode implements AutoCloseable {
  /** Answers one request. Afterwards the connection stays open for the next one. */
  interface Script {
    void answer(Received request) throws IOException;
  }

  /** A request, and the connection for its answer. */
  record Received(String target, Map<String, String> headers, String body, Socket socket) {
    private static final Pattern STAMP = Pattern.compile("\"session\":\"([^\"]+)\",\"sequence\":(\\d+)");

    boolean isPipeline() {
      return target.equals("/v1/pipeline");
    }

    List<String> lines() {
      return body.lines().toList();
    }

    /** The session and sequence number of the first write, as {@code SESSION/0}. */
    String stamp() {
      return isPipeline() ? STAMP.matcher(body).results().map(at -> at.group(1) + "/" + at.group(2)).findFirst().orElseThrow()
          : headers.get("Flotilla-Session") + "/" + headers.get("Flotilla-Sequence");
    }

    void write(String text) throws IOException {
      socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    void reply(int status, String content, String... moreHeaders) throws IOException {
      write("HTTP/1.1 " + status + " X\r\nContent-Length: " + content.length() + "\r\n"
          + String.join("", moreHeaders) + "\r\n" + content);
    }

    /** Gives each operation this status and these fields. */
    void replyToEach(int status, String fields) throws IOException {
      if (!isPipeline()) {
        reply(status, "{" + fields + "}");
        return;
      }
      StringBuilder answer = new StringBuilder();
      for (int index = 0, count = lines().size(); index < count; index++) {
        answer.append(line(index, status, fields));
      }
      reply(200, answer.toString());
    }

    void beginChunks() throws IOException {
      write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
    }

    /** An empty chunk ends the answer. */
    void chunk(String text) throws IOException {
      write(Integer.toHexString(text.length()) + "\r\n" + text + "\r\n");
    }

    /** Ends with an exception when the client closes the connection. */
    void repeatChunk(String text, Duration pause) throws IOException {
      beginChunks();
      while (true) {
        chunk(text);
        LockSupport.parkNanos(pause.toNanos());
      }
    }
  }

  static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  static final String WRITTEN = "\"version\":1,\"revision\":7";
  static final Script SUCCEEDS = request -> request.replyToEach(200, WRITTEN);
  static final Script SILENT = request -> {};
  static final Script HANGS_UP = request -> request.socket().close();

  final List<Received> requests = new CopyOnWriteArrayList<>();
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final ServerSocket listener;
  private final Script script;

  FakeNode(ServerSocketFactory sockets, Script script) {
    this(sockets, new InetSocketAddress(LOOPBACK, 0), script);
  }

  FakeNode(ServerSocketFactory sockets, InetSocketAddress address, Script script) {
    try {
      this.listener = sockets.createServerSocket(address.getPort(), 1024, address.getAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.script = script;
    startThread(this::accept);
  }

  static String line(int index, int status, String fields) {
    return "{\"index\":" + index + ",\"status\":" + status + "," + fields + "}\n";
  }

  static String problem(String outcome, String detail) {
    return "\"outcome\":\"" + outcome + "\",\"detail\":\"" + detail + "\"";
  }

  static Script refuses(int status) {
    return request -> request.replyToEach(status, problem("not-applied", "refused with " + status));
  }

  String url() {
    return urlWith("127.0.0.1");
  }

  String urlWith(String host) {
    return (listener instanceof SSLServerSocket ? "https" : "http") + "://" + host + ":" + listener.getLocalPort();
  }

  /** The same port at the first of {@link TwoAddresses}. */
  InetSocketAddress otherAddress() {
    return new InetSocketAddress(TwoAddresses.first(), listener.getLocalPort());
  }

  int openConnections() {
    return connections.size();
  }

  private static void startThread(Runnable task) {
    Thread thread = new Thread(task, "fake-node");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        connections.add(socket);
        startThread(() -> serve(socket));
      }
    } catch (IOException e) {
      // The test has closed the listener.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      InputStream input = new BufferedInputStream(socket.getInputStream());
      while (!listener.isClosed()) {
        Received request = read(input, socket);
        requests.add(request);
        script.answer(request);
      }
    } catch (IOException e) {
      // One side has closed the connection.
    } finally {
      connections.remove(socket);
    }
  }

  private static Received read(InputStream input, Socket socket) throws IOException {
    String target = readLine(input).split(" ", 3)[1];
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line = readLine(input); !line.isEmpty(); line = readLine(input)) {
      String[] header = line.split(": ", 2);
      headers.put(header[0], header[1]);
    }
    byte[] body = input.readNBytes(Integer.parseInt(headers.getOrDefault("Content-Length", "0")));
    return new Received(target, headers, new String(body, ISO_8859_1), socket);
  }

  private static String readLine(InputStream input) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.read(); next != '\n'; next = input.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : connections) {
      socket.close();
    }
  }
}
