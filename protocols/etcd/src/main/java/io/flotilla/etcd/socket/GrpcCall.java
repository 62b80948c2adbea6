package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One call in gRPC. Each message has a prefix: a byte that says whether it is compressed, and four bytes with its
 * length.
 */
final class GrpcCall extends PortCall {
  static final String CONTENT_TYPE = "application/grpc";

  private static final int PREFIX_BYTES = 5;
  private static final int MAX_COPIED_BYTES = 1024;
  /**
   * Beyond this, a stream's further requests wait in the client. So one that does not read its responses cannot fill
   * the memory.
   */
  private static final int MAX_UNANSWERED = 256;
  private static final Map<String, String> SUCCESS = Map.of("grpc-status", "0");
  private static final EtcdError COMPRESSED = EtcdError.ofFlotilla(Code.UNIMPLEMENTED, "messages must not be compressed");

  private ByteBuf unread = Unpooled.EMPTY_BUFFER;
  private int unanswered;
  private boolean hasRequest;
  private boolean hasInputEnded;
  private boolean isEndPassed;
  private boolean hasBegun;

  GrpcCall(Requests requests, Method method, Head head, Outlet outlet) {
    super(requests, method, head, outlet);
  }

  static CompletionStage<Void> refuse(Outlet outlet, EtcdError error) {
    Map<String, String> headers = new HashMap<>(trailersOf(error));
    headers.put("content-type", CONTENT_TYPE);
    return outlet.respond(Code.OK.httpStatus(), headers, new byte[0]);
  }

  private static Map<String, String> trailersOf(EtcdError error) {
    StringBuilder text = new StringBuilder();
    for (byte each : error.message().getBytes(UTF_8)) {
      text.append(each >= ' ' && each <= '~' && each != '%' ? String.valueOf((char) each) : "%%%02X".formatted(each));
    }
    return Map.of("grpc-status", Integer.toString(error.code().number()), "grpc-message", text.toString());
  }

  // Requests

  @Override
  public void onBytes(ByteBuf bytes) {
    if (takesInput() && bytes.isReadable()) {
      onReceived(bytes.readableBytes());
      unread = (unread.isReadable() ? unread : Unpooled.buffer(bytes.readableBytes())).writeBytes(bytes);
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
    boolean mustWait = false;
    while (unread.readableBytes() >= PREFIX_BYTES) {
      int length = lengthOfNext();
      if (unanswered >= MAX_UNANSWERED) {
        awaitReader();
      }
      mustWait = unanswered >= MAX_UNANSWERED || !hasRoom(Math.min(length, unread.readableBytes() - PREFIX_BYTES), length);
      if (mustWait || unread.readableBytes() < PREFIX_BYTES + length) {
        break;
      }
      passNext(length);
    }
    unread = unread.isReadable() ? unread.discardReadBytes() : Unpooled.EMPTY_BUFFER;
    if (!mustWait) {
      resume();
    }
    if (hasInputEnded && !mustWait && !isEndPassed) {
      passEnd();
    }
  }

  private int lengthOfNext() {
    COMPRESSED.unless(unread.getByte(unread.readerIndex()) == 0);
    if (hasRequest && !method.hasManyRequests()) {
      throw EtcdError.malformed("the call must have only one request").exception();
    }
    long length = unread.getUnsignedInt(unread.readerIndex() + 1);
    requests.checkSize(length);
    return (int) length;
  }

  private void passNext(int length) {
    byte[] message = new byte[length];
    unread.skipBytes(PREFIX_BYTES).readBytes(message);
    hasRequest = true;
    CompletionStage<Void> handled = pass(List.of(requests.decode(method, message)), endArrival(length));
    if (method.hasManyRequests()) {
      unanswered++;
      var _ = handled.thenRun(() -> execute(() -> {
        unanswered--;
        maybeRead();
      }));
    }
  }

  private void passEnd() {
    isEndPassed = true;
    if (unread.isReadable() || !(hasRequest || method.hasManyRequests())) {
      throw EtcdError.malformed("the call ends before its request is complete").exception();
    }
    if (method.hasManyRequests()) {
      exchange.endRequests();
    }
  }

  // Responses

  @Override
  CompletionStage<Void> writePiece(Piece piece) {
    if (!hasBegun) {
      hasBegun = true;
      outlet.begin(CONTENT_TYPE);
    }
    CompletionStage<Void> written = outlet.write(piece.isFirst() ? withPrefix(piece) : Unpooled.wrappedBuffer(piece.bytes()));
    if (piece.endsCall()) {
      outlet.end(SUCCESS);
    }
    return written;
  }

  /** A small piece is copied, which costs less than a buffer of two parts. A large one may be shared by many streams. */
  private static ByteBuf withPrefix(Piece piece) {
    boolean isSmall = piece.bytes().length <= MAX_COPIED_BYTES;
    ByteBuffer first = ByteBuffer.allocate(PREFIX_BYTES + (isSmall ? piece.bytes().length : 0));
    first.put((byte) 0).putInt((int) piece.messageBytes());
    return isSmall ? Unpooled.wrappedBuffer(first.put(piece.bytes()).array()) : Unpooled.wrappedBuffer(first.array(), piece.bytes());
  }

  @Override
  void writeEnd(Optional<EtcdError> error) {
    if (!hasBegun && error.isPresent()) {
      var _ = refuse(outlet, error.get());
      return;
    }
    if (!hasBegun) {
      outlet.begin(CONTENT_TYPE);
    }
    outlet.end(error.map(GrpcCall::trailersOf).orElse(SUCCESS));
  }
}
