package io.flotilla.simulation.scenario.files;

import io.flotilla.files.platform.Threads;
import io.flotilla.simulation.kernel.Kernel;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The threads of one start of a node, as fibers. They stand still during a pause, and never continue after a crash. */
final class SimulatedThreads implements Threads {
  final Node node;
  /** How often these threads have flushed a link. */
  long sends;
  private final Kernel kernel;
  private final int incarnation;

  SimulatedThreads(Node node) {
    this.node = node;
    kernel = node.world().kernel();
    incarnation = node.incarnation();
  }

  boolean isAlive() {
    return node.isUp() && node.incarnation() == incarnation;
  }

  @Override
  public void start(String name, Runnable work) {
    kernel.go(name, () -> {
      awaitTurn();
      work.run();
    });
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration limit) {
    if (!future.isDone()) {
      CompletableFuture<Boolean> woken = future.handle((_, _) -> true);
      kernel.after(limit, () -> woken.complete(false));
      kernel.await(woken);
      awaitTurn();
    }
    return future.isDone();
  }

  /** An exception would run the {@code finally} blocks, which a killed process does not. */
  private void awaitTurn() {
    node.awaitResume();
    if (!isAlive()) {
      kernel.await(new CompletableFuture<Void>());
    }
  }

  @Override
  public void reportBug(String work, RuntimeException bug) {
    node.world().fail(bug);
  }

  @Override
  public long nanos() {
    return kernel.nowNanos();
  }

  @Override
  public CompletionStage<?> stop() {
    throw new UnsupportedOperationException("a simulated node ends only by a crash");
  }
}
