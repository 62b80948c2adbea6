package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.http.Pieces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The beginning of an object, or all of it, at the client's pace. It holds nothing open until its first piece. */
final class Download implements Pieces {
  static final int PIECE_BYTES = 256 * 1024;

  private static final Executor THREADS = read -> Thread.ofVirtual().name("files-download").start(read);

  private final Supplier<ObjectStream> opener;
  private final long length;
  private final Optional<byte[]> whole;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private Optional<ObjectStream> stream = Optional.empty();
  private CompletableFuture<Optional<byte[]>> latest = CompletableFuture.completedFuture(Optional.empty());

  /** Blocks while it reads a small object, so that damage there gets an answer and not a broken connection. */
  Download(ObjectStore store, NamespaceReply.Found found, long length) {
    this.length = length;
    opener = () -> store.read(found, 0, length);
    whole = length <= PIECE_BYTES ? Optional.of(readAll()) : Optional.empty();
  }

  long length() {
    return length;
  }

  void afterClose(Runnable action) {
    var _ = closed.thenRun(action);
  }

  /** Empty if the bytes need several pieces. */
  Optional<byte[]> whole() {
    return whole;
  }

  private byte[] readAll() {
    try (ObjectStream all = opener.get()) {
      return pieceOf(all);
    }
  }

  @Override
  public CompletionStage<Optional<byte[]>> next() {
    latest = CompletableFuture.supplyAsync(() -> {
      stream = stream.or(() -> Optional.of(opener.get()));
      return Optional.of(pieceOf(stream.orElseThrow())).filter(piece -> piece.length > 0);
    }, THREADS);
    return latest.copy();
  }

  private static byte[] pieceOf(ObjectStream source) {
    try {
      return source.readNBytes(PIECE_BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for a read in progress, which still uses the stream's buffer. */
  @Override
  public void close() {
    var _ = latest.whenComplete((_, _) -> stream.ifPresent(ObjectStream::close))
        .whenComplete((_, _) -> closed.complete(null));
  }
}
