package io.flotilla.http.server;

import io.flotilla.http.CallMemory;
import io.flotilla.http.ClientConnection;
import io.flotilla.http.Request;
import io.flotilla.http.RequestReport;
import io.flotilla.port.Link;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** A request as the routes see it. */
record IncomingRequest(RequestParser.Head head, IncomingBody body, CallMemory memory, Link link, RequestReport report,
    ClientConnection connection) implements Request {
  @Override
  public String method() {
    return head.message().method().name();
  }

  @Override
  public String target() {
    return head.message().uri();
  }

  @Override
  public String host() {
    return head.host();
  }

  @Override
  public Optional<String> header(String name) {
    return Optional.ofNullable(head.message().headers().get(name)).map(IncomingRequest::asUtf8);
  }

  @Override
  public List<String> headers(String name) {
    HttpHeaders all = head.message().headers();
    if (!all.contains(name)) {
      return List.of();
    }
    List<String> values = new ArrayList<>(all.getAll(name));
    values.replaceAll(IncomingRequest::asUtf8);
    return List.copyOf(values);
  }

  /** The decoder gives a character for each byte. */
  private static String asUtf8(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  @Override
  public InetAddress clientAddress() {
    return link.peer().getAddress();
  }

  @Override
  public Optional<SSLSession> tlsSession() {
    return link.tlsSession();
  }

  boolean isHttp10() {
    return head.message().protocolVersion().equals(HttpVersion.HTTP_1_0);
  }

  boolean wantsToKeepAlive() {
    return HttpUtil.isKeepAlive(head.message());
  }
}
