package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.files.namespace.Checksum;
import io.flotilla.port.ResponseHead;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.Etags;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Sends the response to one request, with the headers that every response has. */
final class S3Reply {
  static final int OK = 200;
  static final int NO_CONTENT = 204;
  static final int PARTIAL_CONTENT = 206;
  static final int NOT_MODIFIED = 304;
  /** A request id then begins with a letter, so that no client reads it as a number. */
  private static final long LEADING_LETTER = 0xCL << 60;

  private final Exchange exchange;
  private final String requestId = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong() | LEADING_LETTER);
  private final Map<String, String> added = new LinkedHashMap<>();

  S3Reply(Exchange exchange) {
    this.exchange = exchange;
  }

  String requestId() {
    return requestId;
  }

  /** SDKs correct their clocks by the date. */
  ResponseHead head(int status) {
    ResponseHead head = new ResponseHead(status).with("Date", S3Dates.forHeader(Instant.now()))
        .with("x-amz-request-id", requestId);
    added.forEach(head::with);
    return head;
  }

  /** Gives the header to each later {@link #head}, also to that of an error. */
  void add(String name, Object value) {
    added.put(name, value.toString());
  }

  static void addChecksum(ResponseHead head, Checksum checksum) {
    head.with(ChecksumKind.valueOf(checksum.algorithm()).header(), checksum.value());
  }

  OutputStream begin(ResponseHead head, long bodyBytes) throws IOException {
    return exchange.respond(head, bodyBytes);
  }

  void send(ResponseHead head) throws IOException {
    begin(head, 0);
  }

  void noContent() throws IOException {
    send(head(NO_CONTENT));
  }

  /** For the bytes of an object or a part. */
  void stored(String etag, Optional<Checksum> checksum) throws IOException {
    ResponseHead head = head(OK).with("ETag", Etags.quote(etag));
    checksum.ifPresent(present -> addChecksum(head, present));
    send(head);
  }

  void xml(XmlWriter document) throws IOException {
    xml(OK, document);
  }

  void xml(int status, XmlWriter document) throws IOException {
    sendXml(status, document.toBytes());
  }

  void json(String document) throws IOException {
    exchange.respond(head(OK).with("Content-Type", "application/json"), document.getBytes(UTF_8));
  }

  void error(S3Exception refusal) throws IOException {
    sendXml(refusal.error().status(), refusal.with("RequestId", requestId).with("HostId", exchange.origin()).toXml());
  }

  private void sendXml(int status, byte[] document) throws IOException {
    exchange.respond(head(status).with("Content-Type", "application/xml"), document);
  }
}
