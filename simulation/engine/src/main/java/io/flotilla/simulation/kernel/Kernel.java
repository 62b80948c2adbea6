package io.flotilla.simulation.kernel;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.dispatch.AbstractNodeQueue;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.SystemMessageQueue;

/**
 * Runs an actor system in virtual time, in one thread. Each step runs one message of one actor, or one callback. It is chosen at random from all
 * that are ready. If none is ready, time jumps to the next timer. Work takes no time.
 *
 * <p>Starting an actor system takes about a second, so one system serves many runs in sequence. {@link #begin} starts a new run. Each thread has
 * its own kernel, and kernels share nothing.
 */
public final class Kernel {
  private static final ThreadLocal<Kernel> OF_THREAD = ThreadLocal.withInitial(Kernel::boot);
  private static final long BOOT_SECONDS = 60;
  private static final Duration POLL = Duration.ofMillis(1);

  /** Far more steps than any scenario needs at one moment. */
  private static final long MOST_STEPS_AT_ONE_MOMENT = 5_000_000;

  /** Longest duration of most blocking work. One call in four may take longer. */
  private static final long BLOCKS_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
  private static final long BLOCKS_LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final ExtendedActorSystem system;
  private final VirtualScheduler scheduler;
  private final RunQueue queue;
  private final List<Fiber> fibers = new ArrayList<>();
  private final Set<ActorRef> paused = new HashSet<>();
  private final List<Runnable> held = new ArrayList<>();
  private RandomGenerator random = new SplittableRandom(0);
  private Digest digest = new Digest();
  private Optional<Consumer<Delivery>> deliveries = Optional.empty();
  private Runnable afterStep = () -> { };
  private ToLongFunction<ActorRef> stalls = _ -> 0;
  private Runnable current = () -> { };
  private Fiber running;
  private long steps;
  private long stepsAtThisMoment;

  /** An actor is about to take a message. */
  public record Delivery(ActorRef receiver, Object message) {}

  /** A call on a dispatcher for blocking work. */
  private record BlockingCall(Runnable work) implements Runnable {
    @Override
    public void run() {
      work.run();
    }
  }

  private Kernel(ExtendedActorSystem system) {
    this.system = system;
    scheduler = (VirtualScheduler) system.scheduler();
    queue = scheduler.queue();
  }

  /** Returns the kernel of the current thread. The first call starts it. */
  public static Kernel ofThisThread() {
    return OF_THREAD.get();
  }

  /**
   * Creates virtual threads, in which kernels run fastest. Fibers are virtual threads too, so a switch to a fiber stays within one thread of the
   * operating system. With platform threads, runs with busy clients take two or three times as long. The results are the same.
   */
  public static ThreadFactory threads() {
    return Thread.ofVirtual().name("simulation-", 1).factory();
  }

  private static Kernel boot() {
    Config config = ConfigFactory.parseResources(Kernel.class, "kernel.conf").withFallback(ConfigFactory.load()).resolve();
    ExtendedActorSystem system = (ExtendedActorSystem) ActorSystem.create("simulation", config);
    Kernel kernel = new Kernel(system);
    try {
      WarmUp.start(system).toCompletableFuture().get(BOOT_SECONDS, TimeUnit.SECONDS);
      kernel.queue.endBoot();
      kernel.scheduler.blockIn(kernel::runBlocking);
    } catch (InterruptedException | ExecutionException | TimeoutException failed) {
      throw new IllegalStateException("the simulation's actor system does not start", failed);
    }
    return kernel;
  }

  /** Stops the kernel of the current thread. Call it in threads that continue with other work. */
  public static void closeOfThisThread() {
    Kernel kernel = OF_THREAD.get();
    OF_THREAD.remove();
    CompletionStage<?> ended = kernel.system.getWhenTerminated();
    kernel.system.terminate();
    while (!ended.toCompletableFuture().isDone() && kernel.doNext(Long.MAX_VALUE)) {
      // runs the remaining work
    }
  }

  public ExtendedActorSystem system() {
    return system;
  }

  /**
   * Starts a new run at time zero.
   *
   * @param schedule chooses the next step from those that are ready
   * @param facts records what happens in the run
   */
  public void begin(RandomGenerator schedule, Digest facts) {
    random = schedule;
    digest = facts;
    steps = 0;
    stepsAtThisMoment = 0;
  }

  /**
   * Ends a run.
   *
   * @param leftOver the top-level actors of this run that have not stopped yet
   */
  public void end(Collection<ActorRef> leftOver) {
    afterStep = () -> { };
    deliveries = Optional.empty();
    stalls = _ -> 0;
    kill(leftOver);
    fibers.forEach(Fiber::abandon);
    fibers.clear();
    resume(List.copyOf(paused));
    stepsAtThisMoment = 0;
    while (queue.size() > 0) {
      countStep();
      queue.takeAny(random).run();
    }
    scheduler.reset();
  }

  // Watching

  /** Runs the check after each step. An exception ends the run. */
  public void afterEachStep(Runnable check) {
    afterStep = check;
  }

  /** Reports every message before it is delivered. This is slow. */
  public void onDelivery(Consumer<Delivery> watcher) {
    deliveries = Optional.of(watcher);
  }

  /** Number of steps in this run so far. */
  public long steps() {
    return steps;
  }

  // Time

  public long nowNanos() {
    return scheduler.nowNanos();
  }

  /** Sets the function that converts an actor's delay into virtual time. {@link #currentRoot} returns the actor that asked for the delay. */
  public void scaleDelays(LongUnaryOperator scale) {
    scheduler.scaleDelays(scale);
  }

  public void after(Duration delay, Runnable action) {
    scheduler.after(delay.toNanos(), action);
  }

  /**
   * Runs the next message, callback or timer. Returns false if none is due by this time.
   *
   * @throws TimeStandsStill too many steps have run at one moment
   */
  public boolean doNext(long untilNanos) {
    long beforeNanos = nowNanos();
    if (queue.size() > 0) {
      digest.add(queue.size());
      run(queue.takeAny(random));
    } else if (scheduler.fireNext(untilNanos)) {
      digest.add(scheduler.nowNanos());
    } else {
      return false;
    }
    steps++;
    stepsAtThisMoment = nowNanos() > beforeNanos ? 0 : stepsAtThisMoment;
    countStep();
    afterStep.run();
    return true;
  }

  /** Detects endless loops. Work takes no time, so actors that keep creating work would never let time pass. */
  private void countStep() {
    if (++stepsAtThisMoment > MOST_STEPS_AT_ONE_MOMENT) {
      throw new TimeStandsStill(stepsAtThisMoment, Duration.ofNanos(nowNanos()), current);
    }
  }

  private void run(Runnable next) {
    if (!paused.isEmpty() && rootOf(next).filter(paused::contains).isPresent()) {
      held.add(next);
      return;
    }
    if (deliveries.isPresent()) {
      report(next, deliveries.get());
    }
    current = next;
    next.run();
  }

  /** Lets this much time pass. In a fiber, only the fiber waits. */
  public void advance(Duration duration) {
    if (running != null) {
      Fiber fiber = running;
      after(duration, () -> queue.add(() -> resume(fiber)));
      park(fiber);
    } else {
      long untilNanos = nowNanos() + duration.toNanos();
      while (doNext(untilNanos)) {
        // doNext does the work
      }
      scheduler.advanceTo(untilNanos);
    }
  }

  /**
   * Lets time pass until the condition holds, at most for this duration. Outside fibers, the condition is checked after each step, in a fiber
   * every millisecond.
   *
   * @return whether it holds
   */
  public boolean until(BooleanSupplier condition, Duration atMost) {
    long untilNanos = nowNanos() + atMost.toNanos();
    while (!condition.getAsBoolean()) {
      if (running != null && nowNanos() < untilNanos) {
        advance(POLL);
      } else if (running != null || !doNext(untilNanos)) {
        scheduler.advanceTo(untilNanos);
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  /**
   * Waits for an outcome in virtual time.
   *
   * @throws IllegalStateException the outcome can no longer complete, or it takes more than one virtual day
   */
  public <T> T await(CompletionStage<T> outcome) {
    if (running != null) {
      Fiber fiber = running;
      if (!outcome.toCompletableFuture().isDone()) {
        outcome.whenComplete((_, _) -> queue.add(() -> resume(fiber)));
        park(fiber);
      }
    } else if (!until(outcome.toCompletableFuture()::isDone, Duration.ofDays(1))) {
      throw new IllegalStateException("the awaited outcome never completes");
    }
    try {
      return outcome.toCompletableFuture().getNow(null);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  /** Runs blocking work after a delay, unless the actor that submitted it has ended by then. */
  private void runBlocking(Runnable work) {
    Optional<ActorRef> asker = currentRoot();
    long stallNanos = asker.map(stalls::applyAsLong).orElse(0L);
    scheduler.after(stallNanos + random.nextLong(random.nextInt(4) == 0 ? BLOCKS_LONG_NANOS : BLOCKS_NANOS), () -> {
      if (asker.filter(root -> ((InternalActorRef) root).isTerminated()).isEmpty()) {
        queue.add(work instanceof Mailbox ? work : new BlockingCall(work));
      }
    });
  }

  /** Sets how many nanoseconds longer the next blocking call of a top-level actor or its children takes. */
  public void stallBlockingCalls(ToLongFunction<ActorRef> nanos) {
    stalls = nanos;
  }

  /** Whether the current step is a fiber or a blocking call, and so delays no actor. */
  public boolean mayBlock() {
    return running != null || current instanceof BlockingCall;
  }

  // Fibers

  /** Runs the body in a fiber, concurrently with everything else. An exception ends the run. */
  public void go(String name, Runnable body) {
    Fiber fiber = new Fiber(name, body);
    fibers.add(fiber);
    queue.add(() -> resume(fiber));
  }

  private void resume(Fiber fiber) {
    running = fiber;
    Throwable failure = fiber.resume();
    running = null;
    if (fiber.hasEnded()) {
      fibers.remove(fiber);
    }
    switch (failure) {
      case null -> { }
      case Error error -> throw error;
      case RuntimeException exception -> throw exception;
      default -> throw new IllegalStateException(failure);
    }
  }

  private void park(Fiber fiber) {
    running = null;
    fiber.park();
    running = fiber;
  }

  // Actors

  /**
   * Stops top-level actors and their children at this moment: none of them receives another message. Their PostStop handlers still run, and the
   * simulated world must ignore the effects.
   */
  public void kill(Collection<ActorRef> roots) {
    Set<ActorRef> dying = new HashSet<>(roots);
    resume(roots);
    roots.forEach(root -> ((InternalActorRef) root).stop()); // The order of the set is random, and would differ in a replay.
    while (!dying.stream().allMatch(root -> ((InternalActorRef) root).isTerminated())) {
      // Runs parents before their children, so that each actor is told to stop before it handles anything else. The parent of the top-level
      // actors comes first, because an actor that was spawned at this moment exists only after its parent has run.
      Runnable next = queue.takeLowest(work -> depthBelow(dying, work));
      if (next == null) {
        throw new IllegalStateException("actors that do not end: " + dying);
      }
      next.run();
    }
  }

  private int depthBelow(Set<ActorRef> roots, Runnable work) {
    if (work instanceof Mailbox mailbox && ((SystemMessageQueue) mailbox).hasSystemMessages()) {
      if (mailbox.actor().self().equals(system.provider().guardian())) {
        return 0;
      }
      int depth = 1;
      for (InternalActorRef actor = mailbox.actor().self(); hasParent(actor); actor = actor.getParent()) {
        if (roots.contains(actor)) {
          return depth;
        }
        depth++;
      }
    }
    return Integer.MAX_VALUE;
  }

  /** Pauses these top-level actors and their children until they are resumed, as if their process was stopped. */
  public void pause(Collection<ActorRef> roots) {
    paused.addAll(roots);
  }

  public void resume(Collection<ActorRef> roots) {
    paused.removeAll(roots);
    held.forEach(queue::add);   // work of actors that are still paused is held again when it is next
    held.clear();
  }

  /** The top-level ancestor of the actor that runs the current step. Empty if the step is not an actor's. */
  public Optional<ActorRef> currentRoot() {
    return rootOf(current);
  }

  private static Optional<ActorRef> rootOf(Runnable work) {
    if (!(work instanceof Mailbox mailbox) || mailbox.actor() == null) {
      return Optional.empty();
    }
    InternalActorRef actor = mailbox.actor().self();
    while (hasParent(actor) && hasParent(actor.getParent()) && hasParent(actor.getParent().getParent())) {
      actor = actor.getParent();
    }
    return Optional.of(actor);
  }

  private static boolean hasParent(InternalActorRef actor) {
    return !actor.path().parent().equals(actor.path());
  }

  private static void report(Runnable work, Consumer<Delivery> watcher) {
    if (work instanceof Mailbox mailbox && mailbox.actor() != null) {
      Object next = switch (mailbox.messageQueue()) {
        case Queue<?> messages -> messages.peek();
        case AbstractNodeQueue<?> messages -> messages.peek();
        default -> null;
      };
      if (next instanceof Envelope envelope) {
        watcher.accept(new Delivery(mailbox.actor().self(), envelope.message()));
      }
    }
  }
}
