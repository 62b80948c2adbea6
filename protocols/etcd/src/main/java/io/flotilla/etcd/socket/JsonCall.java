package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.JsonInput;
import io.flotilla.etcd.wire.JsonOutput;
import io.flotilla.etcd.wire.Method;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One call of the JSON gateway. Its whole body is read first. The responses of a stream are lines of
 * {@code {"result":…}}.
 */
final class JsonCall extends PortCall {
  private static final String CONTENT_TYPE = "application/json";
  private static final int MAX_STREAM_REQUESTS = 256;
  /** Base64 makes a request a third longer, and the names of its fields add to that. */
  private static final int BODY_FACTOR = 2;
  private static final byte[] NOTHING = {};
  private static final byte[] BEFORE_RESULT = "{\"result\":".getBytes(UTF_8);
  private static final byte[] AFTER_RESULT = "}\n".getBytes(UTF_8);

  private final long maxBytes;
  /** The most that the body can have. */
  private final long expectedBytes;
  private ByteBuf body = Unpooled.buffer(0);
  private boolean hasInputEnded;
  private boolean isPassed;
  private boolean hasBegun;
  private Optional<JsonOutput> message = Optional.empty();

  JsonCall(Requests requests, Method method, Head head, Outlet outlet) {
    super(requests, method, head, outlet);
    maxBytes = (long) BODY_FACTOR * requests.settings().maxRequestBytes();
    expectedBytes = head.header("content-length").filter(length -> length.matches("[0-9]{1,18}")).map(Long::parseLong)
        .orElse(maxBytes);
    EtcdError.TOO_LARGE.unless(expectedBytes <= maxBytes);
    if (head.header("content-encoding").filter(encoding -> !encoding.equals("identity")).isPresent()) {
      throw EtcdError.ofFlotilla(Code.UNIMPLEMENTED, "the body must not be compressed").exception();
    }
  }

  static CompletionStage<Void> respond(Outlet outlet, Code code, String json) {
    return outlet.respond(code.httpStatus(), Map.of("content-type", CONTENT_TYPE), json.getBytes(UTF_8));
  }

  static CompletionStage<Void> refuse(Outlet outlet, EtcdError error) {
    return respond(outlet, error.code(),
        "{\"error\":%1$s,\"code\":%2$s,\"message\":%1$s}"
        .formatted(JsonOutput.quoted(error.message()), error.code().number()));
  }

  // Requests

  @Override
  public void onBytes(ByteBuf bytes) {
    if (takesInput() && body.readableBytes() + bytes.readableBytes() > expectedBytes) {
      refuse(EtcdError.TOO_LARGE);
    } else if (takesInput()) {
      body.writeBytes(bytes);
      maybeRead();
    }
  }

  @Override
  public void onEnd() {
    hasInputEnded = true;
    maybeRead();
  }

  @Override
  void readRequests() {
    if (isPassed) {
      return;
    }
    boolean hasRoom = isAdmitted(hasInputEnded ? body.readableBytes() : expectedBytes);
    outlet.setReading(hasRoom);
    if (hasRoom && hasInputEnded) {
      passBody();
    }
  }

  /** An empty body stands for a request without fields. */
  private void passBody() {
    isPassed = true;
    byte[] json = ByteBufUtil.getBytes(body);
    body = Unpooled.EMPTY_BUFFER;
    List<byte[]> messages = JsonInput.toProtobuf(method.request(), json,
        method.hasManyRequests() ? MAX_STREAM_REQUESTS : 1);
    boolean isEmpty = messages.isEmpty() && !method.hasManyRequests();
    var _ = pass((isEmpty ? List.of(NOTHING) : messages).stream().map(bytes -> requests.decode(method, bytes)).toList(),
        json.length);
    if (method.hasManyRequests()) {
      exchange.endRequests();
    }
  }

  // Responses

  @Override
  CompletionStage<Void> writePiece(Piece piece) {
    if (piece.isFirst()) {
      message = Optional.of(new JsonOutput(method.response(), piece.messageBytes()));
    }
    byte[] json = message.orElseThrow().translate(piece.bytes());
    if (piece.isFirst() && piece.endsCall()) {
      return outlet.respond(Code.OK.httpStatus(), Map.of("content-type", CONTENT_TYPE), json);
    }
    maybeBegin();
    boolean isLine = method.hasManyResponses();
    CompletionStage<Void> written = outlet.write(
        Unpooled.wrappedBuffer(isLine && piece.isFirst() ? BEFORE_RESULT : NOTHING, json,
            isLine && piece.isLast() ? AFTER_RESULT : NOTHING));
    if (piece.endsCall()) {
      outlet.end(Map.of());
    }
    return written;
  }

  private void maybeBegin() {
    if (!hasBegun) {
      hasBegun = true;
      outlet.begin(CONTENT_TYPE);
    }
  }

  @Override
  void writeEnd(Optional<EtcdError> error) {
    if (error.isPresent() && !hasBegun) {
      var _ = method.hasManyResponses()
          ? respond(outlet, error.get().code(), lineOf(error.get()))
          : refuse(outlet, error.get());
      return;
    }
    maybeBegin();
    error.ifPresent(known -> outlet.write(Unpooled.copiedBuffer(lineOf(known), UTF_8)));
    outlet.end(Map.of());
  }

  /** etcd 3.6 sends only {@code code} and {@code message}. Clients of 3.5, such as APISIX, need the other fields. */
  private static String lineOf(EtcdError error) {
    HttpResponseStatus status = HttpResponseStatus.valueOf(error.code().httpStatus());
    return """
        {"error":{"grpc_code":%1$s,"http_code":%2$s,"http_status":"%3$s","code":%1$s,"message":%4$s}}
        """.formatted(error.code().number(), status.code(), status.reasonPhrase(), JsonOutput.quoted(error.message()));
  }
}
