package io.flotilla.cluster.register;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** The ballots, pauses and timeouts of one proposer, for all of its requests. Not thread-safe. */
final class Pacing {
  private static final long FIRST_TIMEOUT_NANOS = Duration.ofMillis(100).toNanos();
  private static final long SHORTEST_PHASE_NANOS = 250_000;
  /** A round is a Prepare and an Accept. */
  private static final int PHASES_IN_TWO_ROUNDS = 4;
  private static final int MAX_DOUBLINGS = 6;

  private final RandomGenerator random;
  private final long proposer;
  private long counter;
  /** The usual time until a quorum has answered a question. */
  private long phaseNanos = Duration.ofMillis(1).toNanos();

  Pacing(RandomGenerator random) {
    this.random = random;
    this.proposer = random.nextLong();
  }

  /** Random, so that a late answer to an earlier start of this node matches no question. */
  long firstQuestionId() {
    return proposer >>> 2;
  }

  /** A retry leaps ahead. Otherwise it would never pass a busy proposer, whose counter has grown during the pause. */
  Ballot nextBallot(long epoch, int earlierAttempts) {
    counter += 1L << (2 * Math.min(earlierAttempts, MAX_DOUBLINGS));
    return new Ballot(epoch, counter, proposer);
  }

  void onRefused(Ballot promised) {
    counter = Math.max(counter, promised.counter());
  }

  /** A moving average, in which a single stall counts little. */
  void onQuorum(long afterNanos) {
    phaseNanos = (3 * phaseNanos + Math.clamp(afterNanos, SHORTEST_PHASE_NANOS, 4 * phaseNanos)) / 4;
  }

  /** Up to two rounds, and more after each four attempts. Otherwise many proposers would interrupt each other forever. */
  long pauseNanos(int attempts) {
    return random.nextLong((PHASES_IN_TWO_ROUNDS * phaseNanos) << Math.min(attempts / 4, MAX_DOUBLINGS));
  }

  long timeoutNanos(int earlierTimeouts) {
    return Math.max(FIRST_TIMEOUT_NANOS, 2 * phaseNanos) << Math.min(earlierTimeouts, MAX_DOUBLINGS);
  }
}
