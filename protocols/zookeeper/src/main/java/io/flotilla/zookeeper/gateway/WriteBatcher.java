package io.flotilla.zookeeper.gateway;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Lets the writes of all connections leave together: a request batch waits until the previous wave has its first reply. Each message and each sync
 * has a fixed cost, which many request batches then share. A single client never waits.
 */
final class WriteBatcher {
  private final Executor soon;
  private final Set<RequestBatches> held = new LinkedHashSet<>();
  private long number;
  private boolean isAway;
  private boolean isLeaving;

  /** {@code soon} runs a task after the messages that the gateway has already received. */
  WriteBatcher(Executor soon) {
    this.soon = soon;
  }

  /** Whether a request batch may leave now. If not, its connection proceeds with the next wave. */
  boolean admits(RequestBatches batches) {
    if (isAway && !isLeaving) {
      held.add(batches);
      return false;
    }
    return true;
  }

  /** Returns the number of the wave with which a request batch leaves. */
  long join() {
    isAway = true;
    return number;
  }

  /** The other replies of the wave usually come in the same message. Their connections get the chance to join the next one. */
  void onReply(long wave) {
    if (wave == number) {
      number++;
      soon.execute(this::release);
    }
  }

  /** Also called at each tick, so that a lost message delays only its own request batches for long. */
  void release() {
    List<RequestBatches> leaving = List.copyOf(held);
    held.clear();
    number++;
    isAway = false;
    isLeaving = true;
    leaving.forEach(RequestBatches::proceed);
    isLeaving = false;
  }
}
