package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.JsonInput;
import io.flotilla.etcd.wire.JsonOutput;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.budget.Share;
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
  static final String CONTENT_TYPE = "application/json";
  private static final int MAX_STREAM_REQUESTS = 256;
  /** Base64 makes a request a third longer, and the names of its fields add to that. */
  private static final int BODY_FACTOR = 2;
  /** A stream whose client does not read holds only so much JSON. Its events are shared with other streams. */
  private static final int SLICE_BYTES = 16 * 1024;
  /** A larger body is parsed on another thread, because Raft's heartbeats share the connection's thread. */
  private static final int MAX_QUICK_BYTES = 64 * 1024;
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
      throw EtcdError.unsupported("the body must not be compressed").exception();
    }
  }

  private static CompletionStage<Void> respond(Outlet outlet, Code code, String json) {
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
      onReceived(bytes.readableBytes());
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
    if (hasRoom(body.readableBytes(), hasInputEnded ? body.readableBytes() : expectedBytes)) {
      resume();
      if (hasInputEnded) {
        passBody();
      }
    }
  }

  private void passBody() {
    isPassed = true;
    byte[] json = ByteBufUtil.getBytes(body);
    body = Unpooled.EMPTY_BUFFER;
    if (json.length <= MAX_QUICK_BYTES) {
      passAll(parse(json), endArrival(json.length));
    } else {
      parseElsewhere(json, endArrival(json.length));
    }
  }

  /** The body counts until it has been parsed, even if its client leaves. */
  private void parseElsewhere(byte[] json, Share share) {
    var _ = supplyAsync(() -> parse(json), requests.gateway().slowWork()).whenCompleteAsync((messages, failure) -> {
      if (failure == null) {
        passAll(messages, share);
      } else {
        share.close();
        refuse(errorOf(failure));
      }
    }, this::execute);
  }

  /** An empty body stands for a request without fields. Thread-safe. */
  private List<Request> parse(byte[] json) {
    List<byte[]> messages = JsonInput.toProtobuf(method.request(), json,
        method.hasManyRequests() ? MAX_STREAM_REQUESTS : 1);
    boolean isEmpty = messages.isEmpty() && !method.hasManyRequests();
    return (isEmpty ? List.of(NOTHING) : messages).stream().map(bytes -> requests.decode(method, bytes)).toList();
  }

  private void passAll(List<Request> messages, Share share) {
    var _ = pass(messages, share);
    if (method.hasManyRequests()) {
      exchange.endRequests();
    }
  }

  // Responses

  @Override
  public Meter newMeter() {
    JsonOutput json = new JsonOutput(method.response(), Long.MAX_VALUE);
    return new Meter() {
      private long bytes = (long) BEFORE_RESULT.length + AFTER_RESULT.length;

      @Override
      public void add(byte[] piece) {
        json.begin(piece);
        while (json.hasNext()) {
          bytes += json.next(SLICE_BYTES).length;
        }
      }

      @Override
      public long finish() {
        return bytes + json.finish().length;
      }
    };
  }

  @Override
  CompletionStage<Void> writePiece(Piece piece) {
    if (piece.isFirst()) {
      message = Optional.of(new JsonOutput(method.response(), piece.messageBytes()));
    }
    return method.hasManyResponses() ? writeOfLine(piece) : writeOfOnly(piece);
  }

  private CompletionStage<Void> writeOfOnly(Piece piece) {
    byte[] json = message.orElseThrow().translate(piece.bytes());
    if (piece.isFirst() && piece.endsCall()) {
      return outlet.respond(Code.OK.httpStatus(), Map.of("content-type", CONTENT_TYPE), json);
    }
    maybeBegin();
    CompletionStage<Void> written = outlet.write(Unpooled.wrappedBuffer(json));
    if (piece.endsCall()) {
      outlet.end(Map.of());
    }
    return written;
  }

  /** Some clients, such as OpenStack's etcd3gw, parse each chunk of HTTP/1.1 as one response. */
  private CompletionStage<Void> writeOfLine(Piece piece) {
    maybeBegin();
    if (piece.isFirst()) {
      outlet.beginChunk(piece.wireBytes());
    }
    message.orElseThrow().begin(piece.bytes());
    return writeSlices(piece.isFirst() ? BEFORE_RESULT : NOTHING, piece.isLast() ? AFTER_RESULT : NOTHING);
  }

  private CompletionStage<Void> writeSlices(byte[] before, byte[] after) {
    byte[] slice = message.orElseThrow().next(SLICE_BYTES);
    if (!isInsidePiece()) {
      return outlet.write(Unpooled.wrappedBuffer(before, slice, after));
    }
    // In a new task, because a closed connection completes each write at once.
    return outlet.write(Unpooled.wrappedBuffer(before, slice)).thenComposeAsync(_ -> writeSlices(NOTHING, after), this::execute);
  }

  @Override
  boolean isInsidePiece() {
    return message.isPresent() && message.get().hasNext();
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
