package io.flotilla.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The body of a request. The server drops what the route does not read. Routes use {@link Bodies}, which limits the memory. */
public interface RequestBody {
  /** Empty if the body comes in chunks. */
  OptionalLong declaredBytes();

  /**
   * Passes the bytes to the consumer as they arrive, on the connection's thread. A buffer is valid only during that call. Call this at most
   * once. If the client waits for {@code 100 Continue}, this sends it.
   *
   * @return completes after the last byte. It fails with the consumer's {@link RefusedException}, with a {@link TimeoutException} after
   *     {@code body-timeout}, and with an {@link IOException} if the body is malformed or cut off
   */
  CompletionStage<Void> read(Consumer<ByteBuffer> consumer);

  /** The client has announced a chunk that is larger than any body may be. */
  final class ChunkTooLargeException extends IOException {
    private static final long serialVersionUID = 1L;
  }
}
