package io.flotilla.http;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The bytes of a response that is sent at the client's pace. The server calls both methods on the connection's thread. */
public interface Pieces {
  /** Has no bytes. */
  Pieces NONE = new Pieces() {
    @Override
    public CompletionStage<Optional<byte[]>> next() {
      return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public void close() {}
  };

  /**
   * Called when the previous result has completed, and the socket has taken nearly all of it.
   *
   * @return empty after the last piece. A piece may have no bytes. After a failure, the client sees a broken connection
   */
  CompletionStage<Optional<byte[]>> next();

  /** Called exactly once: after the last piece, after a failure, when the client has left, or instead of all pieces. */
  void close();
}
