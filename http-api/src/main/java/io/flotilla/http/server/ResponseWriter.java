package io.flotilla.http.server;

import io.flotilla.http.Content;
import io.flotilla.http.Pieces;
import io.flotilla.http.Response;
import io.flotilla.port.Link;
import io.flotilla.port.ResponseHead;
import io.flotilla.port.budget.Share;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.DateFormatter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one response at the client's pace. Only the connection's thread uses it. */
final class ResponseWriter {
  /** The most that a client which does not read keeps in the socket's direct memory. It is also the size of a record of TLS. */
  static final int WRITE_BYTES = 16 << 10;

  /**
   * What the request and the server's state demand of a response.
   *
   * @param omitsContent the request's method is HEAD
   * @param isHttp10 the client knows no chunks, and expects the connection to close unless a header says otherwise
   */
  record Framing(boolean omitsContent, boolean isHttp10, boolean keepsAlive) {}

  private record FormattedDate(long epochSecond, String text) {}

  private static final Logger LOG = LoggerFactory.getLogger(ResponseWriter.class);
  private static final byte[] LINE_END = {'\r', '\n'};
  private static volatile FormattedDate latestDate = new FormattedDate(0, "");

  private final Link link;
  private final Executor thread;
  private final Content content;
  private final Share memory;
  private final Framing framing;
  private final Runnable onEnd;
  private final Queue<ByteBuffer> unsent = new ArrayDeque<>(4);
  private long unsentBytes;
  /** Written, but not yet reported as the client's progress. */
  private long unreportedBytes;
  /** Present until the last piece is queued. */
  private Optional<Pieces> pieces = Optional.empty();
  private boolean awaitsPiece;
  private boolean awaitsSocket;
  private boolean hasEnded;

  /** {@code onEnd} runs once: when the socket has taken the last byte, or the connection is closed. */
  ResponseWriter(Link link, Executor thread, Response response, Share memory, Framing framing, String serverHeader, Runnable onEnd) {
    this.link = link;
    this.thread = thread;
    this.content = response.content();
    this.memory = memory;
    this.framing = framing;
    this.onEnd = onEnd;
    queue(headOf(response, serverHeader).encode(framing.keepsAlive));
    if (!framing.omitsContent) {
      switch (content) {
        case Content.Whole whole -> queue(whole.bytes());
        case Content.Streamed streamed -> pieces = Optional.of(streamed.pieces());
      }
    }
  }

  private ResponseHead headOf(Response response, String serverHeader) {
    ResponseHead head = new ResponseHead(response.status()).with("Date", date());
    for (Response.Header header : response.headers()) {
      head.with(header.name(), header.value());
    }
    if (!serverHeader.isEmpty()) {
      head.with("Server", serverHeader);
    }
    if (!content.type().isEmpty()) {
      head.with("Content-Type", content.type());
    }
    if (framing.isHttp10 && framing.keepsAlive) {
      head.with("Connection", "Keep-Alive");
    }
    return switch (content) {
      case Content.Whole whole -> head.withLength(whole.bytes().length);
      case Content.Streamed streamed when streamed.length().isPresent() -> head.withLength(streamed.length().getAsLong());
      case Content.Streamed _ -> isChunked() ? head.with("Transfer-Encoding", "chunked") : head;
    };
  }

  private boolean isChunked() {
    return !framing.isHttp10 && content instanceof Content.Streamed streamed && streamed.length().isEmpty();
  }

  private static String date() {
    long epochSecond = System.currentTimeMillis() / 1000;
    FormattedDate date = latestDate;
    if (date.epochSecond != epochSecond) {
      date = new FormattedDate(epochSecond, DateFormatter.format(Date.from(Instant.ofEpochSecond(epochSecond))));
      latestDate = date;
    }
    return date.text;
  }

  private void queue(byte[] bytes) {
    if (bytes.length > 0) {
      unsent.add(ByteBuffer.wrap(bytes));
      unsentBytes += bytes.length;
    }
  }

  /** Sends what is ready. Pieces that are ready together share a write. */
  void advance() {
    while (!hasEnded && !awaitsSocket && !awaitsPiece && pieces.isPresent() && unsentBytes < WRITE_BYTES) {
      takePiece(pieces.get());
    }
    if (hasEnded || awaitsSocket) {
      return;
    }
    if (unsentBytes > 0) {
      write();
    } else if (pieces.isEmpty()) {
      end();
    }
  }

  private void takePiece(Pieces source) {
    CompletableFuture<Optional<byte[]>> next;
    try {
      next = source.next().toCompletableFuture();
    } catch (RuntimeException bug) {
      next = CompletableFuture.failedFuture(bug);
    }
    if (next.isDone() && !next.isCompletedExceptionally()) {
      queuePiece(next.join());
    } else {
      awaitsPiece = true;
      var _ = next.whenCompleteAsync(this::onPiece, thread);
    }
  }

  private void onPiece(Optional<byte[]> piece, Throwable failure) {
    awaitsPiece = false;
    if (failure == null) {
      queuePiece(piece);
      advance();
    } else if (!hasEnded) {
      LOG.error("A response to {} breaks off", link.peer(), failure instanceof CompletionException ? failure.getCause() : failure);
      abort();
    }
  }

  /** A chunk without bytes ends the response (RFC 9112 §7.1). */
  private void queuePiece(Optional<byte[]> piece) {
    byte[] bytes = piece.orElseGet(() -> new byte[0]);
    if (piece.isEmpty()) {
      pieces = Optional.empty();
    }
    if (!isChunked()) {
      queue(bytes);
    } else if (bytes.length > 0 || piece.isEmpty()) {
      queue((Integer.toHexString(bytes.length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
      queue(bytes);
      queue(LINE_END);
    }
  }

  private void write() {
    int size = (int) Math.min(unsentBytes, WRITE_BYTES);
    ByteBuf buffer = link.channel().alloc().ioBuffer(size, size);
    while (buffer.isWritable()) {
      ByteBuffer first = unsent.element();
      int count = Math.min(first.remaining(), buffer.writableBytes());
      buffer.writeBytes(first.array(), first.arrayOffset() + first.position(), count);
      if (!first.position(first.position() + count).hasRemaining()) {
        unsent.remove();
      }
    }
    unsentBytes -= size;
    awaitsSocket = true;
    ChannelFuture write = link.channel().writeAndFlush(buffer);
    boolean isBlocked = !write.isDone();
    unreportedBytes += size;
    if (isBlocked) {
      memory.onMoved(unreportedBytes - size);
      unreportedBytes = size;
      memory.setAwaitsClient(true);
    }
    // Netty limits the depth to which listeners call each other, and so lets other connections take turns.
    var _ = write.addListener(written -> onWritten(written.isSuccess(), isBlocked));
  }

  private void onWritten(boolean isSuccess, boolean wasBlocked) {
    if (wasBlocked) {
      memory.setAwaitsClient(false);
    }
    awaitsSocket = false;
    if (isSuccess) {
      advance();
    } else {
      abort();
    }
  }

  /** Closes the connection, and releases the content. */
  void abort() {
    link.closeNow();
    end();
  }

  private void end() {
    if (!hasEnded) {
      hasEnded = true;
      content.close();
      memory.close();
      onEnd.run();
    }
  }
}
