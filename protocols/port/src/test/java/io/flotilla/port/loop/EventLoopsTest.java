package io.flotilla.port.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class EventLoopsTest {
  private static final Config CONFIG = ConfigFactory.parseString("""
      loops { type = Dispatcher, executor = "io.flotilla.port.loop.LoopDispatcher" }
      pekko { jvm-exit-on-fatal-error = off, loglevel = OFF, stdout-loglevel = OFF }
      """).withFallback(ConfigFactory.load());

  private EventLoops loops;
  private ActorSystem<Void> system;

  private Executor start(int count) {
    loops = new EventLoops("test-loop", count);
    system = ActorSystem.create(Behaviors.empty(), "test", ActorSystemSetup.create(BootstrapSetup.create(CONFIG), loops));
    return system.dispatchers().lookup(DispatcherSelector.fromConfig("loops"));
  }

  @AfterEach
  void stop() {
    system.terminate();
    system.getWhenTerminated().thenCompose(_ -> loops.close()).toCompletableFuture().join();
  }

  @Test
  void tasksFromOutsideUseAllLoopsAndTheirFollowUpsStay() {
    Executor dispatcher = start(4);
    Set<Thread> used = new HashSet<>();
    for (int i = 0; i < 8; i++) {
      CompletableFuture<List<Thread>> threads = new CompletableFuture<>();
      dispatcher.execute(() -> {
        Thread first = Thread.currentThread();
        dispatcher.execute(() -> threads.complete(List.of(first, Thread.currentThread())));
      });
      assertThat(threads.join().getLast()).isSameAs(threads.join().getFirst());
      used.add(threads.join().getFirst());
    }
    assertThat(used).hasSize(4).allMatch(thread -> thread.getName().startsWith("test-loop"));
  }

  @Test
  void theTasksOfAHeldLoopRunElsewhereUntilItIsFree() {
    Executor dispatcher = start(1);
    AtomicLong maxLagNanos = new AtomicLong();
    LoopWatch.start(system, nanos -> maxLagNanos.accumulateAndGet(nanos, Math::max));
    CompletableFuture<Void> release = new CompletableFuture<>();
    CompletableFuture<Thread> held = hold(release);
    Thread loop = held.join();

    assertThat(threadOf(dispatcher)).isNotSameAs(loop);
    assertThat(loops.isHeld(loops.all().loops().next()).getAsBoolean()).isTrue();
    assertThat(maxLagNanos.get()).isGreaterThanOrEqualTo(Duration.ofMillis(50).toNanos());

    release.complete(null);
    Thread next = threadOf(dispatcher);
    while (!next.equals(loop)) { // The test times out if the tasks never return.
      next = threadOf(dispatcher);
    }
  }

  @Test
  void aLoopThatStaysHeldIsLoggedWithItsStack() throws InterruptedException {
    Executor dispatcher = start(1);
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    LoopWatch watch = new LoopWatch(loops, system.executionContext(), _ -> {}, Duration.ZERO, lines::add);
    CompletableFuture<Void> release = new CompletableFuture<>();
    hold(release).join();
    dispatcher.execute(() -> {});

    String line = null;
    while (line == null) {
      watch.look();
      line = lines.poll(10, TimeUnit.MILLISECONDS);
    }
    release.complete(null);

    assertThat(line).contains("An event loop has been busy", "EventLoopsTest");
  }

  @Test
  void actorsThatAreAlwaysBusyLeaveTimeForTheSockets() {
    Executor dispatcher = start(1);
    CompletableFuture<Integer> tasksBeforeNextTurn = new CompletableFuture<>();
    AtomicInteger tasks = new AtomicInteger();
    dispatcher.execute(new Runnable() {
      @Override
      public void run() {
        if (tasks.getAndIncrement() == 0) { // Netty runs a scheduled task only after it has looked at its sockets.
          var _ = loops.all().loops().schedule(() -> tasksBeforeNextTurn.complete(tasks.get()), 0, TimeUnit.SECONDS);
        }
        LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
        if (!tasksBeforeNextTurn.isDone()) {
          dispatcher.execute(this);
        }
      }
    });

    assertThat(tasksBeforeNextTurn.join()).isLessThan(5);
  }

  @Test
  void aFatalErrorEndsTheActorSystem() {
    start(1).execute(() -> {
      throw new OutOfMemoryError("a test");
    });

    assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofMinutes(1));
  }

  /** Blocks the loop as a slow handler of a port would. */
  private CompletableFuture<Thread> hold(CompletableFuture<Void> release) {
    CompletableFuture<Thread> held = new CompletableFuture<>();
    loops.all().loops().execute(() -> {
      held.complete(Thread.currentThread());
      release.join();
    });
    return held;
  }

  private static Thread threadOf(Executor dispatcher) {
    return CompletableFuture.supplyAsync(Thread::currentThread, dispatcher).join();
  }
}
