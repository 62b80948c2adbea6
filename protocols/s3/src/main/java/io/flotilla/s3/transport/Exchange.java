package io.flotilla.s3.transport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.port.ResponseHead;
import io.flotilla.traffic.ClientAddress;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/** One request and its response. In the target and in headers, each character stands for one byte. Not thread-safe. */
public final class Exchange {
  private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1);

  private final Connection connection;
  private final HttpRequest request;
  private final RequestReader reader;
  private final Outbox outbox;
  private final long earlierBodyBytes;
  private final long earlierSentBytes;
  private boolean owesContinue;
  private boolean keepsAlive;
  private int status;

  Exchange(Connection connection, HttpRequest request, RequestReader reader, Outbox outbox) {
    this.connection = connection;
    this.request = request;
    this.reader = reader;
    this.outbox = outbox;
    earlierBodyBytes = reader.bodyBytes();
    earlierSentBytes = outbox.sentBytes();
    owesContinue = HttpUtil.is100ContinueExpected(request);
  }

  /** Why the request is not valid HTTP. If so, its other parts mean nothing. */
  public Optional<Throwable> malformation() {
    return Optional.ofNullable(request.decoderResult().cause());
  }

  public String method() {
    return request.method().name();
  }

  /** The path and the query, as they came. */
  public String target() {
    return request.uri();
  }

  public HttpHeaders headers() {
    return request.headers();
  }

  /** The scheme and the host that the client has used. */
  public String origin() {
    return (connection.hasTls() ? "https://" : "http://") + headers().get("host", "");
  }

  public ClientAddress client() {
    return connection.client();
  }

  /** The size of the target, and of the body as far as it has been read. */
  public long receivedBytes() {
    return target().length() + reader.bodyBytes() - earlierBodyBytes;
  }

  /** The size of the response with its head, as far as it has been sent. */
  public long sentBytes() {
    return outbox.sentBytes() - earlierSentBytes;
  }

  /** The client has authenticated, so new connections no longer displace this one. False if the port has no place for it. */
  public boolean maybeTakePlace(String user) {
    return connection.maybeTakePlace(user);
  }

  /** Reports each wait for the client from now on. */
  public void reportTo(ClientWaits listener) {
    reader.reportTo(listener);
    outbox.reportTo(listener);
  }

  /** Closes the connection, so that reads and writes fail. Any thread may call this. */
  public void disconnect() {
    connection.disconnect();
  }

  /**
   * The first read sends {@code 100 Continue} if the client waits for it. Reads throw a {@link SocketTimeoutException} if the
   * client is silent, and another {@link IOException} if the body is cut off.
   */
  public InputStream body() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        maybeContinue();
        return reader.readBody();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        maybeContinue();
        return length == 0 ? 0 : reader.readBody(bytes, offset, length);
      }
    };
  }

  private void maybeContinue() throws IOException {
    if (owesContinue) {
      owesContinue = false;
      outbox.begin(CONTINUE, 0);
    }
  }

  private boolean isHead() {
    return method().equals("HEAD");
  }

  /** Sends a whole response. For HEAD, the body is left out. */
  public void respond(ResponseHead head, byte[] body) throws IOException {
    respond(head, body.length).write(body, 0, isHead() ? 0 : body.length);
  }

  /** Begins a response. The caller must write exactly this many bytes, or none for HEAD. It need not flush or close. */
  public OutputStream respond(ResponseHead head, long bodyBytes) throws IOException {
    status = head.status();
    boolean wantsMore = request.protocolVersion().isKeepAliveDefault() && HttpUtil.isKeepAlive(request);
    keepsAlive = wantsMore && reader.isBodyRead() && !owesContinue && connection.takesMoreRequests();
    outbox.begin(head.withLength(bodyBytes).encode(keepsAlive), isHead() ? 0 : bodyBytes);
    return outbox;
  }

  /** Until its first bytes are sent, a response can be replaced by another one. */
  public boolean canRespond() {
    return status == 0 || !outbox.hasSent();
  }

  /** 0 before the response. */
  public int status() {
    return status;
  }

  public boolean isAnswered() {
    return status != 0 && outbox.isComplete();
  }

  boolean keepsAlive() {
    return keepsAlive;
  }
}
