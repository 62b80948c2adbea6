package io.flotilla.simulation.scenario.restore;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.ParallelTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The process of one command. It has one thread, is sometimes slow, and may be killed before or after any call or write. */
final class SimulatedCommand implements CommandContext {
  /** After a kill, each further step throws it, so the command's cleanup has no effect. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Killed() {
      super("the command was killed", null, false, false);
    }
  }

  private static final int LONGEST_PAUSE_MILLIS = 120;

  private final FullCluster cluster;
  private final RandomGenerator random;
  private final Predicate<String> isFatal;
  private int stepsToLive;

  /** It is killed after so many steps, or after a milestone that passes the test. */
  SimulatedCommand(FullCluster cluster, int stepsToLive, Predicate<String> isFatal) {
    this.isFatal = isFatal;
    this.cluster = cluster;
    this.stepsToLive = stepsToLive;
    random = cluster.world.newRandom();
  }

  void step() {
    if (stepsToLive-- <= 0) {
      throw new Killed();
    }
    if (random.nextBoolean()) {
      cluster.world.advance(Duration.ofMillis(random.nextInt(LONGEST_PAUSE_MILLIS)));
    }
  }

  /** Notes that a lasting change is done. Random steps would rarely hit the short time between two of them. */
  <T> T reached(String milestone, T result) {
    if (isFatal.test(milestone)) {
      stepsToLive = 0;
      step();
    }
    return result;
  }

  boolean isAlive() {
    return stepsToLive >= 0;
  }

  /** Repeats a request as the command line does. Sometimes the answer is lost, and another node gets the request too. */
  <T> T call(Function<FullCluster.Started, CompletionStage<T>> request) {
    long untilNanos = cluster.world.nowNanos() + Duration.ofMinutes(1).toNanos();
    while (cluster.world.nowNanos() < untilNanos) {
      step();
      Optional<T> answer = cluster.await(cluster.send(request));
      step();
      if (answer.isPresent() && random.nextInt(8) > 0) {
        return answer.get();
      }
      cluster.world.advance(FullCluster.PAUSE);
    }
    throw new CommandFailedException("the cluster is unavailable");
  }

  @Override
  public void say(String line) {
    cluster.world.line("the command says: %s", line);
  }

  @Override
  public ParallelTasks tasks(int limit) {
    return new ParallelTasks(1);
  }

  @Override
  public <T> Future<T> inBackground(Callable<T> work) {
    try {
      return completedFuture(work.call());
    } catch (Exception failure) {
      return failedFuture(failure);
    }
  }

  @Override
  public Instant now() {
    return cluster.now();
  }

  @Override
  public long randomLong() {
    return random.nextLong();
  }
}
