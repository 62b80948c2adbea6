package io.flotilla.cluster.register;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Runs a {@link Proposer} for each request, one at a time for each name, and gives it messages and timers. */
final class ProposerActor extends AbstractMatchingBehavior<ProposerActor.Command> {
  sealed interface Command {}

  /** The caller must know an epoch already, and must limit the number of its requests. */
  record Run(RegisterRequest request, boolean isSweep, long leastVersion, long untilNanos,
      CompletableFuture<Proposer.Finish> result)
      implements Command {}

  private record Replied(AcceptorProtocol.Reply reply) implements Command {}

  private record TimedOut(long id) implements Command {}

  private record PauseTicked(long id, long endNanos) implements Command {}

  private static final class Running {
    final Run run;
    final Proposer proposer;
    /** Changes with each question and each pause, so that late answers and timers find no request. */
    long id;
    long askedNanos;
    int attempts;
    int timeouts;

    Running(Run run) {
      this.run = run;
      this.proposer = new Proposer(run.request(), run.isSweep(), run.leastVersion());
      this.timeouts = run.isSweep() ? SWEEP_DOUBLINGS : 0;
    }
  }

  /** A sweep waits longer. Otherwise it would never remove a tombstone if one acceptor is far away or slow. */
  private static final int SWEEP_DOUBLINGS = 3;
  /** The actor system's scheduler rounds shorter delays up to this. */
  private static final Duration SCHEDULER_TICK = Duration.ofMillis(10);

  private final TimerScheduler<Command> timers;
  private final Acceptors acceptors;
  private final ClientTime time;
  private final Pacing pacing;
  private final RegisterEvents events;
  private final ActorRef<AcceptorProtocol.Reply> replies;
  /** By name. The first request of each queue is in progress. */
  private final Map<String, Deque<Running>> queues = new HashMap<>();
  private final Map<Long, Running> byId = new HashMap<>();
  private long lastId;

  private ProposerActor(ActorContext<Command> context, TimerScheduler<Command> timers, Acceptors acceptors, Pacing pacing,
      RegisterEvents events) {
    super(context);
    this.timers = timers;
    this.acceptors = acceptors;
    this.time = acceptors.time();
    this.pacing = pacing;
    this.events = events;
    this.replies = context.messageAdapter(AcceptorProtocol.Reply.class, Replied::new);
    this.lastId = pacing.firstQuestionId();
  }

  static Behavior<Command> create(Acceptors acceptors, RandomGenerator random, RegisterEvents events) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new ProposerActor(context, timers, acceptors, new Pacing(random), events)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Run run -> onRun(run);
      case Replied(var reply) -> onReplied(reply);
      case TimedOut(var id) -> find(id).ifPresent(this::onTimedOut);
      case PauseTicked tick -> find(tick.id()).ifPresent(running -> continuePause(running, tick));
    }
    return this;
  }

  private void onRun(Run run) {
    Deque<Running> queue = queues.computeIfAbsent(run.request().name(), _ -> new ArrayDeque<>());
    queue.add(new Running(run));
    if (queue.size() == 1) {
      attempt(queue.getFirst());
    }
  }

  private void attempt(Running running) {
    if (isOverdue(running)) {
      finish(running, running.proposer.giveUp());
      return;
    }
    RegisterEpoch epoch = acceptors.epoch();
    carryOut(running, running.proposer.begin(epoch, pacing.nextBallot(epoch.number(), running.attempts++)));
  }

  private void onReplied(AcceptorProtocol.Reply reply) {
    acceptors.learnFrom(reply);
    if (reply.answer() instanceof Answer.Refused(var promised)) {
      pacing.onRefused(promised);
    }
    find(reply.id()).ifPresent(running -> {
      Proposer.Step step = running.proposer.onAnswer(reply.from(), reply.answer());
      boolean hasQuorum = step instanceof Proposer.Send || step instanceof Proposer.Finish;
      if (hasQuorum && !running.run.isSweep()) {
        pacing.onQuorum(time.nanos() - running.askedNanos);
      }
      carryOut(running, step);
    });
  }

  private void onTimedOut(Running running) {
    running.timeouts++;
    acceptors.refresh(); // All acceptors of the known epoch may have been replaced.
    carryOut(running, isOverdue(running) ? running.proposer.giveUp() : running.proposer.onTimeout(acceptors.epoch()));
  }

  private void carryOut(Running running, Proposer.Step step) {
    switch (step) {
      case Proposer.Wait _ -> { }
      case Proposer.Send(var question) -> ask(running, question);
      case Proposer.Repeat(var question) -> send(running, question);
      case Proposer.Retry _ -> {
        events.retried();
        continuePause(running, new PauseTicked(renew(running), endOf(running, pacing.pauseNanos(running.attempts))));
      }
      case Proposer.Finish result -> finish(running, result);
    }
  }

  private void ask(Running running, Question question) {
    renew(running);
    running.askedNanos = time.nanos();
    send(running, question);
  }

  private void send(Running running, Question question) {
    long id = running.id;
    acceptors.tellAll(new AcceptorProtocol.Ask(id, running.proposer.epoch(), question, replies));
    timers.startSingleTimer(id, new TimedOut(id), time.until(endOf(running, pacing.timeoutNanos(running.timeouts))));
  }

  private void continuePause(Running running, PauseTicked tick) {
    Duration left = time.until(tick.endNanos());
    if (left.isZero()) {
      attempt(running);
    } else if (left.compareTo(SCHEDULER_TICK) < 0) {
      ActorRef<Command> self = getContext().getSelf();
      time.inAMillisecond().execute(() -> self.tell(tick));
    } else {
      timers.startSingleTimer(tick.id(), tick, left);
    }
  }

  /** The next request begins with a message, because a long queue of overdue requests would overflow the stack. */
  private void finish(Running running, Proposer.Finish result) {
    forget(running);
    String name = running.run.request().name();
    Deque<Running> queue = queues.get(name);
    queue.removeFirst();
    if (queue.isEmpty()) {
      queues.remove(name);
    } else {
      getContext().getSelf().tell(new PauseTicked(renew(queue.getFirst()), time.nanos()));
    }
    running.run.result().complete(result);
  }

  private long renew(Running running) {
    forget(running);
    running.id = ++lastId;
    byId.put(running.id, running);
    return running.id;
  }

  private void forget(Running running) {
    byId.remove(running.id);
    timers.cancel(running.id);
  }

  private Optional<Running> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  private boolean isOverdue(Running running) {
    return time.until(running.run.untilNanos()).isZero();
  }

  private long endOf(Running running, long delayNanos) {
    return time.nanos() + Math.min(delayNanos, time.until(running.run.untilNanos()).toNanos());
  }
}
