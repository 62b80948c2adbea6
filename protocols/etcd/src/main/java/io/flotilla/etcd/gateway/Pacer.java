package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Divides long work into pieces, with a pause between them. The actor shares its thread with Raft's heartbeats, so
 * long work could otherwise start an election. Work that fits into one piece runs at once.
 */
final class Pacer {
  /** A piece ends with the item that brings it to this size. */
  static final long PIECE_BYTES = 256 * 1024;
  /** A query or a response takes about as long as the encoding of this many bytes. */
  static final long MESSAGE_BYTES = 1024;

  private final Supplier<CompletionStage<Void>> pause;

  Pacer(Supplier<CompletionStage<Void>> pause) {
    this.pause = pause;
  }

  /** For items that each cause a message with about this many bytes. */
  <T> CompletionStage<Void> forEach(List<T> items, long bytes, Consumer<T> work) {
    return inPieces(items, _ -> MESSAGE_BYTES + bytes, piece -> piece.forEach(work));
  }

  /** The list must not change until the result completes. If a piece fails, the later ones do not run. */
  <T> CompletionStage<Void> inPieces(List<T> items, ToLongFunction<T> sizeOf, Consumer<List<T>> work) {
    int count = 0;
    for (long bytes = 0; count < items.size() && bytes < PIECE_BYTES; count++) {
      bytes += sizeOf.applyAsLong(items.get(count));
    }
    work.accept(items.subList(0, count));
    List<T> rest = items.subList(count, items.size());
    return rest.isEmpty() ? completedFuture(null) : pause.get().thenCompose(_ -> inPieces(rest, sizeOf, work));
  }
}
