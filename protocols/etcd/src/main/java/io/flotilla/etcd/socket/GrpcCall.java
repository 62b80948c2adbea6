package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.budget.Share;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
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
  /** A larger message is unpacked on another thread, because Raft's heartbeats share the connection's thread. */
  private static final int MAX_QUICK_UNPACKED_BYTES = 16 * 1024;
  private static final Map<String, String> SUCCESS = Map.of("grpc-status", "0");
  private static final EtcdError UNKNOWN_ENCODING = EtcdError.unsupported("a compressed message must have the grpc-encoding gzip");

  private final boolean acceptsGzip;
  private ByteBuf unread = Unpooled.EMPTY_BUFFER;
  private int unanswered;
  private boolean isUnpacking;
  private boolean hasRequest;
  private boolean hasInputEnded;
  private boolean isEndPassed;
  private boolean hasBegun;

  GrpcCall(Requests requests, Method method, Head head, Outlet outlet) {
    super(requests, method, head, outlet);
    acceptsGzip = head.header("grpc-encoding").equals(Optional.of("gzip"));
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
    while (!isUnpacking && unread.readableBytes() >= PREFIX_BYTES) {
      int length = lengthOfNext();
      if (unanswered >= MAX_UNANSWERED) {
        awaitReader();
      }
      mustWait = unanswered >= MAX_UNANSWERED || !hasRoomForNext(length);
      if (mustWait || unread.readableBytes() < PREFIX_BYTES + length) {
        break;
      }
      passNext(length);
    }
    mustWait |= isUnpacking;
    unread = unread.isReadable() ? unread.discardReadBytes() : Unpooled.EMPTY_BUFFER;
    if (!mustWait) {
      resume();
    }
    if (hasInputEnded && !mustWait && !isEndPassed) {
      passEnd();
    }
  }

  private int lengthOfNext() {
    UNKNOWN_ENCODING.unless(!isNextCompressed() || acceptsGzip);
    if (hasRequest && !method.hasManyRequests()) {
      throw EtcdError.malformed("the call must have only one request").exception();
    }
    long length = unread.getUnsignedInt(unread.readerIndex() + 1);
    requests.checkSize(length);
    return (int) length;
  }

  private boolean isNextCompressed() {
    return unread.getByte(unread.readerIndex()) != 0;
  }

  /** The unpacked size is known only at the end of a message. Until then, it may be as large as any request. */
  private boolean hasRoomForNext(int length) {
    int arrivedBytes = Math.min(length, unread.readableBytes() - PREFIX_BYTES);
    if (!isNextCompressed()) {
      return hasRoom(arrivedBytes, length);
    }
    if (arrivedBytes < length) {
      return hasRoom(arrivedBytes, requests.settings().maxRequestBytes());
    }
    long bytes = Math.max(length, Gzip.unpackedBytes(unread.slice(unread.readerIndex() + PREFIX_BYTES, length)));
    requests.checkSize(bytes);
    return hasRoom(bytes, bytes);
  }

  private void passNext(int length) {
    boolean isCompressed = isNextCompressed();
    ByteBuf sent = unread.skipBytes(PREFIX_BYTES).readSlice(length);
    hasRequest = true;
    if (isCompressed && Gzip.unpackedBytes(sent) > MAX_QUICK_UNPACKED_BYTES) {
      unpackElsewhere(Unpooled.wrappedBuffer(ByteBufUtil.getBytes(sent)));
    } else {
      ByteBuffer message = isCompressed ? ByteBuffer.wrap(Gzip.unpack(sent)) : sent.nioBuffer();
      int sizeBytes = message.remaining();
      passOn(requests.decode(method, message), endArrival(sizeBytes));
    }
  }

  /** The call reads no further request meanwhile. The message counts until it is unpacked, even if its client leaves. */
  private void unpackElsewhere(ByteBuf packed) {
    awaitReader();
    isUnpacking = true;
    Share share = endArrival((int) Gzip.unpackedBytes(packed));
    var _ = supplyAsync(() -> requests.decode(method, Gzip.unpack(packed)), requests.gateway().slowWork()).whenCompleteAsync((request, failure) -> {
      isUnpacking = false;
      if (failure == null) {
        passOn(request, share);
        maybeRead();
      } else {
        share.close();
        refuse(errorOf(failure));
      }
    }, this::execute);
  }

  private void passOn(Request request, Share share) {
    CompletionStage<Void> handled = pass(List.of(request), share);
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
