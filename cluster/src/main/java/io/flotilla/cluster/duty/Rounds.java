package io.flotilla.cluster.duty;

import io.flotilla.cluster.Background;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** An actor that works in rounds, with a pause before each. It logs a failure and continues. When it stops, it begins no other step. */
public final class Rounds<T> extends AbstractMatchingBehavior<Rounds.Command> {
  public sealed interface Command {}

  /** Ends the pause, or skips the next one. */
  public enum Wake implements Command { INSTANCE }

  private enum Next implements Command { INSTANCE }

  /** Otherwise frequent elections could delay the work forever. */
  private static final Duration LONGEST_FIRST_PAUSE = Duration.ofMinutes(1);

  private final RoundTimer<Command> timer;
  private final String what;
  private final Duration pause;
  private final Supplier<CompletionStage<List<T>>> find;
  private final Function<T, CompletionStage<?>> step;
  private final Queue<T> left = new ConcurrentLinkedQueue<>();

  private Rounds(ActorContext<Command> context, TimerScheduler<Command> timers, String what, Duration pause,
      Supplier<CompletionStage<List<T>>> find, Function<T, CompletionStage<?>> step) {
    super(context);
    this.timer = new RoundTimer<>(timers, Wake.INSTANCE, this::beginRound);
    this.what = what;
    this.pause = pause;
    this.find = find;
    this.step = step;
    timers.startSingleTimer(Wake.INSTANCE, Collections.min(List.of(pause, LONGEST_FIRST_PAUSE)));
  }

  /** Each round finds its items, and takes one step for each in turn. {@code what} is the subject of "… failed". */
  public static <T> Behavior<Command> over(String what, Duration pause, Supplier<CompletionStage<List<T>>> find,
      Function<T, CompletionStage<?>> step) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Rounds<>(context, timers, what, pause, find, step)));
  }

  /** Each round has a single step. */
  public static Behavior<Command> of(String what, Duration pause, Supplier<CompletionStage<?>> round) {
    return over(what, pause, () -> CompletableFuture.completedFuture(List.of(round)), Supplier::get);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Wake _ -> timer.onWake();
      case Next _ when !left.isEmpty() -> await(step.apply(left.remove()));
      case Next _ -> timer.onRoundEnded(Optional.of(pause));
    }
    return this;
  }

  private void beginRound() {
    await(find.get().thenAccept(left::addAll));
  }

  private void await(CompletionStage<?> work) {
    Background.watch(what, work);
    getContext().pipeToSelf(work, (_, _) -> Next.INSTANCE);
  }
}
