package io.flotilla.cluster.register;

import java.util.concurrent.CompletionStage;

/**
 * Reads and writes registers. Results complete exceptionally only on bugs. They
 * complete on a thread of the actor system, so callbacks must not block. Thread-safe.
 */
public interface RegisterClient {
  /** Linearizable. A request takes effect at most once, and ends within the client's time limit. */
  CompletionStage<RegisterReply> execute(RegisterRequest request);

  /** Returns {@code Listed} or {@code NotApplied}. The list is not linearizable, and may overrun the time limit by seconds. */
  CompletionStage<RegisterReply> list();
}
