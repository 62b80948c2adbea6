package io.flotilla.cluster.register;

import java.util.concurrent.CompletionStage;

/**
 * Reads and writes registers. Results complete within the client's time limit, and exceptionally only on bugs. They
 * complete on a thread of the actor system, so callbacks must not block. Thread-safe.
 */
public interface RegisterClient {
  /** Linearizable. A request takes effect at most once. */
  CompletionStage<RegisterReply> execute(RegisterRequest request);

  /** Returns {@code Listed} or {@code NotApplied}. The list is not linearizable. */
  CompletionStage<RegisterReply> list();
}
