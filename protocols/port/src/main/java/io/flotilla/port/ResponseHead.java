package io.flotilla.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.HttpResponseStatus;

/** The status and the headers of a response in HTTP/1.1. */
public final class ResponseHead {
  private static final int USUAL_LENGTH = 384;

  private final int status;
  private final StringBuilder text = new StringBuilder(USUAL_LENGTH);

  public ResponseHead(int status) {
    this.status = status;
    text.append("HTTP/1.1 ").append(status).append(' ').append(HttpResponseStatus.valueOf(status).reasonPhrase()).append("\r\n");
  }

  /** Each character stands for one byte. A line break becomes a space, so that no value can add a header. */
  public ResponseHead with(String name, String value) {
    text.append(name).append(": ").append(value.replace('\r', ' ').replace('\n', ' ')).append("\r\n");
    return this;
  }

  public int status() {
    return status;
  }

  /** Adds the length of the body, unless the status allows no body. */
  public ResponseHead withLength(long bodyBytes) {
    if (status != HttpResponseStatus.NO_CONTENT.code() && status != HttpResponseStatus.NOT_MODIFIED.code()) {
      text.append("Content-Length: ").append(bodyBytes).append("\r\n");
    }
    return this;
  }

  public byte[] encode(boolean keepsAlive) {
    return text.append(keepsAlive ? "\r\n" : "Connection: close\r\n\r\n").toString().getBytes(ISO_8859_1);
  }
}
