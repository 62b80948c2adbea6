package io.flotilla.mapreduce.actor;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.scheduler.WorkerReport;
import io.flotilla.mapreduce.scheduler.WorkerReport.EndedAttempt;
import io.flotilla.mapreduce.scheduler.WorkerReport.RunningAttempt;
import io.flotilla.mapreduce.scheduler.WorkerSite;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Runs attempts on one node, as requested by the coordinator. Regularly reports all attempts in progress and all ended attempts to the current
 * coordinator. While there is no coordinator, attempts in progress continue.
 */
public final class MapReduceWorker extends AbstractMatchingBehavior<MapReduceWorker.Command> {
  public sealed interface Command permits WorkerProtocol, Beat, Progressed, Ended {}

  private enum Beat implements Command { INSTANCE }

  private record Progressed(AttemptId attempt, TaskProgress progress) implements Command {}

  private record Ended(AttemptId attempt, TaskOutcome outcome) implements Command {}

  /**
   * What the worker needs from its node.
   *
   * @param slots how many attempts the worker may run at once; read before each use
   * @param reports sends a report to the coordinator. The report may be lost
   */
  public record Setup(String node, IntSupplier slots, TaskRunner runner, MapReduceSettings settings, RaftClock clock,
      KnownCoordinator coordinator, BiConsumer<KnownCoordinator.CoordinatorRef, CoordinatorProtocol> reports) {
    /** Reports go straight to the coordinator's actor. */
    public Setup(String node, IntSupplier slots, TaskRunner runner, MapReduceSettings settings, RaftClock clock,
        KnownCoordinator coordinator) {
      this(node, slots, runner, settings, clock, coordinator, (to, report) -> to.coordinator().tell(report));
    }
  }

  /** The name of the actor. Other nodes use it in the actor's path. */
  public static final String NAME = "mapreduce-worker";

  /** More outcomes might not fit into a message. Until their turn, the other ended attempts are reported as running. */
  private static final int OUTCOMES_PER_REPORT = 4;
  private static final SupervisorStrategy RESTARTS = SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(30), 0.2);
  private static final TaskProgress FINISHED = new TaskProgress(1, Counters.NONE, Optional.empty());
  private static final TaskOutcome DIED =
      new TaskOutcome.Failed("the node died while the task was running; it crashed, was killed or ran out of memory", Optional.empty(), false);

  private record Running(TaskWork work, long startedNanos, TaskProgress progress) {}

  private final ActorContext<Command> context;
  private final Setup setup;
  private final WorkerSite site;
  private final Map<AttemptId, Running> running = new LinkedHashMap<>();
  private final Map<AttemptId, EndedAttempt> ended = new LinkedHashMap<>();
  /** By job. */
  private final Map<String, Set<AttemptId>> known = new HashMap<>();
  private long epoch;
  private long announcedNanos;
  private long reports;

  private MapReduceWorker(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
    super(context);
    this.context = context;
    this.setup = setup;
    context.setLoggerName(MapReduceWorker.class);
    this.site = new WorkerSite(setup.node(), setup.clock().millis(), setup.settings().shuffleHost(), setup.runner().shufflePort(),
        setup.runner().shuffleSecret());
    setup.runner().diedWithNode().forEach(this::failDeadAttempt);
    timers.startTimerWithFixedDelay(Beat.INSTANCE, setup.settings().heartbeatInterval());
  }

  /** Otherwise a task that kills its node would run again forever. The coordinator counts each attempt only once. */
  private void failDeadAttempt(AttemptId attempt) {
    context.getLog().warn("{}: {} was running when this node died", site, attempt);
    known.computeIfAbsent(attempt.task().jobId(), _ -> new HashSet<>()).add(attempt);
    ended.put(attempt, new EndedAttempt(attempt, DIED, 0));
  }

  /** Must be spawned under the user guardian with the name {@link #NAME}. */
  public static Behavior<Command> create(Setup setup) {
    return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(timers ->
        new MapReduceWorker(context, timers, setup)))).onFailure(RESTARTS);
  }

  /** Cancels all attempts, because their results would reach no actor. */
  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PreRestart || signal instanceof PostStop) {
      running.keySet().forEach(setup.runner()::cancel);
      setup.coordinator().set(Optional.empty());
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case WorkerProtocol deposed when deposed.epoch() < epoch ->
          context.getLog().debug("ignored {} from a deposed coordinator", deposed.getClass().getSimpleName());
      case WorkerProtocol.Announce announce -> onAnnounce(announce);
      case WorkerProtocol.Start(_, var work) -> onStart(work);
      case WorkerProtocol.Cancel(_, var attempt) -> onCancel(attempt);
      case WorkerProtocol.Acknowledge(_, var attempt) -> onAcknowledge(attempt);
      case WorkerProtocol.Forget(_, var jobId) -> onForget(jobId);
      case Beat _ -> onBeat();
      case Progressed(var attempt, var progress) ->
          running.computeIfPresent(attempt, (_, run) -> new Running(run.work(), run.startedNanos(), progress.inBrief()));
      case Ended(var attempt, var outcome) -> onEnded(attempt, outcome);
    }
    return this;
  }

  private void onAnnounce(WorkerProtocol.Announce announce) {
    boolean isNew = announce.epoch() > epoch;
    epoch = announce.epoch();
    announcedNanos = setup.clock().nanos();
    setup.coordinator().set(Optional.of(new KnownCoordinator.CoordinatorRef(announce.epoch(), announce.node(), announce.coordinator())));
    if (isNew) {
      context.getLog().info("{} reports to the coordinator on {}, epoch {}", site, announce.node(), announce.epoch());
      report();
    }
  }

  /** Ignores the message if no slot is free or the attempt is already known. The coordinator sends it again if necessary. */
  private void onStart(TaskWork work) {
    if (running.size() >= setup.slots().getAsInt()
        || !known.computeIfAbsent(work.id().task().jobId(), _ -> new HashSet<>()).add(work.id())) {
      return;
    }
    context.getLog().debug("{} starts {}", site, work.id());
    running.put(work.id(), new Running(work, setup.clock().nanos(), TaskProgress.NONE));
    context.pipeToSelf(setup.runner().run(work, progress -> context.getSelf().tell(new Progressed(work.id(), progress))),
        (outcome, failure) -> new Ended(work.id(), failure == null ? outcome
            : new TaskOutcome.Failed("the worker failed: " + failure, Optional.empty(), false)));
    report();
  }

  private void onCancel(AttemptId attempt) {
    if (running.containsKey(attempt)) {
      setup.runner().cancel(attempt);
    }
  }

  private void onAcknowledge(AttemptId attempt) {
    if (ended.remove(attempt) != null && ended.size() >= OUTCOMES_PER_REPORT) {
      report();
    }
  }

  private void onForget(String jobId) {
    if (running.keySet().stream().noneMatch(attempt -> isOf(attempt, jobId)) && known.remove(jobId) != null) {
      context.getLog().debug("{} removes {}", site, jobId);
    }
    ended.keySet().removeIf(attempt -> isOf(attempt, jobId));
    setup.runner().jobEnded(jobId);
  }

  private static boolean isOf(AttemptId attempt, String jobId) {
    return attempt.task().jobId().equals(jobId);
  }

  private void onEnded(AttemptId attempt, TaskOutcome outcome) {
    Running run = running.remove(attempt);
    if (run == null) {
      return;
    }
    context.getLog().debug("{} ended {}: {}", site, attempt, outcome.getClass().getSimpleName());
    if (outcome instanceof TaskOutcome.Failed(var reason, var at, _)) {
      context.getLog().warn("{}: {} failed{}: {}", site, attempt, at.map(position -> " at " + position).orElse(""), reason);
    }
    ended.put(attempt, new EndedAttempt(attempt, outcome, millisSince(run.startedNanos())));
    report();
  }

  private void onBeat() {
    if (setup.coordinator().current().isPresent() && millisSince(announcedNanos) > setup.settings().scheduling().suspectMillis()) {
      context.getLog().info("{} receives no more announcements from the coordinator", site);
      setup.coordinator().set(Optional.empty());
    }
    report();
  }

  private void report() {
    setup.coordinator().current().ifPresent(current -> {
      List<RunningAttempt> attempts = Stream.concat(
          running.values().stream().map(run -> new RunningAttempt(run.work().id(), run.progress(), millisSince(run.startedNanos()))),
          ended.values().stream().skip(OUTCOMES_PER_REPORT).map(end -> new RunningAttempt(end.id(), FINISHED, end.millis()))).toList();
      setup.runner().plannings().deaths()
          .forEach((jobId, deaths) -> setup.reports().accept(current, new CoordinatorProtocol.DiedPlanning(setup.node(), jobId, deaths)));
      reports++;
      setup.reports().accept(current, new CoordinatorProtocol.Report(new WorkerReport(site, reports, setup.slots().getAsInt(), attempts,
          ended.values().stream().limit(OUTCOMES_PER_REPORT).toList(), new TreeSet<>(known.keySet()))));
    });
  }

  private long millisSince(long startedNanos) {
    return TimeUnit.NANOSECONDS.toMillis(setup.clock().nanos() - startedNanos);
  }
}
