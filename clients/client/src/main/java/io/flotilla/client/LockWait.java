package io.flotilla.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The result of a call that asks for a lock. Unlike a read, such a call has an effect until its place is withdrawn. */
final class LockWait<T> extends CompletableFuture<T> {
  private volatile Function<NotAppliedException, CompletableFuture<FlotillaException>> verifier =
      CompletableFuture::completedFuture;

  /** Call it before the request joins the lock. */
  void onStarting(LockRequest request) {
    verifier = request::verified;
  }

  /** For a cancelled wait. Blocks, and returns the result of {@link LockRequest#verified}. */
  FlotillaException verified(NotAppliedException claim) {
    return verifier.apply(claim).join();
  }
}
