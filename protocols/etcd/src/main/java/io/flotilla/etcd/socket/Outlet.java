package io.flotilla.etcd.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The response to one request, in either version of HTTP. Nothing happens once the client has gone. */
interface Outlet {
  /** Sends a whole response. */
  CompletionStage<Void> respond(int status, Map<String, String> headers, byte[] body);

  /** Begins a successful response whose body follows in pieces. */
  void begin(String contentType);

  /** The next writes have so many bytes, and form one chunk if the version of HTTP has chunks. */
  default void beginChunk(long sizeBytes) {}

  /** The result completes once the bytes have been sent or dropped. */
  CompletionStage<Void> write(ByteBuf bytes);

  void end(Map<String, String> trailers);

  /** Drops what has not been sent, so that the client sees a failure. */
  void abort();

  /** Stops or resumes the body of the request. Up to 64 KiB of it may still arrive. */
  void setReading(boolean isReading);

  static CompletionStage<Void> whenDone(ChannelFuture write) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    var _ = write.addListener(_ -> done.complete(null));
    return done;
  }
}
