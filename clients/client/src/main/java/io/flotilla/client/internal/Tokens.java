package io.flotilla.client.internal;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The client's access token. Its supplier may block, so it is asked again only after a refusal. Thread-safe. */
final class Tokens {
  private final Supplier<Optional<String>> supplier;
  private final Executor threads;
  private volatile Optional<String> current;
  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);

  /** Asks for the first token on the caller's thread. */
  Tokens(Supplier<Optional<String>> supplier, Executor threads) {
    this.supplier = supplier;
    this.threads = threads;
    this.current = supplier.get();
  }

  Optional<String> current() {
    return current;
  }

  /** Completes with whether there is another token than the refused one now. Fails if the supplier throws. */
  synchronized CompletionStage<Boolean> maybeReplace(Optional<String> refused) {
    if (reading.isDone()) {
      if (!current.equals(refused)) {
        return CompletableFuture.completedFuture(true);
      }
      reading = CompletableFuture.runAsync(() -> current = supplier.get(), threads);
    }
    return reading.thenApply(read -> !current.equals(refused));
  }
}
