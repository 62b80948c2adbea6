package io.flotilla.cluster.client;

import java.util.concurrent.atomic.LongAdder;

/** One run of a {@link GroupRouter}, and which replicas have answered its commands. Thread-safe. */
public final class RouterRun {
  private final long id;
  private final LongAdder answersOfLeaders = new LongAdder();
  private final LongAdder answersOfFollowers = new LongAdder();

  /** {@code id} must be random, because each run counts its requests from 0. */
  public RouterRun(long id) {
    this.id = id;
  }

  long id() {
    return id;
  }

  void onCommandAnswered(boolean byFollower) {
    (byFollower ? answersOfFollowers : answersOfLeaders).increment();
  }

  public long answersOfLeaders() {
    return answersOfLeaders.sum();
  }

  /** The commands that this node's follower has answered before the leader's reply arrived. */
  public long answersOfFollowers() {
    return answersOfFollowers.sum();
  }
}
