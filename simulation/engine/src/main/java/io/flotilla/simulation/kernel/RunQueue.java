package io.flotilla.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/**
 * All work that is ready to run: mailboxes with messages, and callbacks of futures. All dispatchers of an actor system add their work here.
 * While the system starts, a separate thread runs the work. After that, the simulation's thread takes it out.
 */
final class RunQueue {
  private final BlockingQueue<Runnable> booting = new LinkedBlockingQueue<>();
  private final List<Runnable> runnable = new ArrayList<>();
  private final Thread pump = Thread.ofPlatform().daemon().name("simulation-boot").start(this::boot);
  private boolean ending;   // used only by the pump thread
  private volatile boolean booted;

  private void boot() {
    try {
      while (!ending || !booting.isEmpty()) {
        booting.take().run();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the queue is empty. After that, only the caller's thread may use the queue. */
  void endBoot() throws InterruptedException {
    booting.add(() -> ending = true);
    pump.join();
    booted = true;
  }

  void add(Runnable work) {
    if (booted) {
      runnable.add(work);
    } else {
      booting.add(work);
    }
  }

  int size() {
    return runnable.size();
  }

  /** Removes a random element. All elements are equally likely. */
  Runnable takeAny(RandomGenerator random) {
    int size = runnable.size();
    int at = size == 1 ? 0 : random.nextInt(size);
    Runnable last = runnable.removeLast();
    return at == runnable.size() ? last : runnable.set(at, last);
  }

  /** Removes the element with the lowest rank, and keeps the order of the others. Returns null if all ranks are {@link Integer#MAX_VALUE}. */
  Runnable takeLowest(ToIntFunction<Runnable> rank) {
    int lowest = Integer.MAX_VALUE;
    int at = -1;
    for (int i = 0; i < runnable.size(); i++) {
      int here = rank.applyAsInt(runnable.get(i));
      if (here < lowest) {
        lowest = here;
        at = i;
      }
    }
    return at < 0 ? null : runnable.remove(at);
  }
}
