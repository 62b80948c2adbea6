package io.flotilla.mapreduce.actor;

import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.scheduler.JobChange;
import io.flotilla.mapreduce.scheduler.JobCommand;
import io.flotilla.mapreduce.scheduler.JobRecord;
import io.flotilla.mapreduce.scheduler.JobRegistry;
import io.flotilla.mapreduce.scheduler.JobStatuses;
import io.flotilla.mapreduce.scheduler.Now;
import io.flotilla.mapreduce.scheduler.Scheduler;
import io.flotilla.mapreduce.scheduler.SchedulerEffect;
import io.flotilla.mapreduce.scheduler.SchedulerInput;
import io.flotilla.mapreduce.scheduler.SchedulerState;
import io.flotilla.mapreduce.scheduler.SchedulerStep;
import io.flotilla.mapreduce.scheduler.Stage;
import io.flotilla.raft.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Runs jobs during one epoch. The {@link Scheduler} makes all decisions. This class keeps its state, and a queue of its effects. Effects that
 * follow a change wait until the change is in the log. Used only by the coordinator's actor.
 */
final class CoordinatorEpoch {
  /** Size of the changes in one command. A larger change is sent alone. */
  private static final int MAX_COMMAND_BYTES = 256 * 1024;
  private static final int SHOW_AFTER_TICKS = 10;

  private final MapReduceCoordinator.Setup setup;
  private final Consumer<JobCommand> propose;
  private final Function<SchedulerEffect.Slow, Future<?>> background;
  private final Deque<SchedulerEffect> effects = new ArrayDeque<>();
  private final Map<Long, ActorRef<JobReply>> clients = new HashMap<>();
  /** By job. */
  private final Map<String, Future<?>> plannings = new HashMap<>();
  private SchedulerState state;
  private boolean proposing;
  private long requests;
  private long ticks;

  /**
   * Begins an epoch.
   *
   * @param jobs the job registry as read from the log, including the new epoch
   * @param propose proposes a command to the log. Afterwards, either {@link #onRecorded} is called or the epoch ends
   * @param background carries out an effect that may block, and passes the result to {@link #onInput}
   */
  CoordinatorEpoch(MapReduceCoordinator.Setup setup, JobRegistry jobs, Consumer<JobCommand> propose,
      Function<SchedulerEffect.Slow, Future<?>> background) {
    this.setup = setup;
    this.propose = propose;
    this.background = background;
    List<String> workers = setup.nodes().get().stream().filter(node -> !PeerId.isWitness(node)).toList();
    this.state = SchedulerState.begin(setup.node(), now(), workers, jobs);
  }

  long number() {
    return state.jobs().epoch();
  }

  /** Announces the coordinator to all workers, and lets timeouts take effect. */
  void onTick(ActorRef<CoordinatorProtocol> coordinator) {
    onInput(new SchedulerInput.Ticked());
    setup.nodes().get().forEach(node -> setup.workers().accept(node, new WorkerProtocol.Announce(number(), setup.node(), coordinator)));
    ticks++;
    if (ticks % SHOW_AFTER_TICKS == 0) {
      setup.events().jobs(JobStatuses.all(state));
      setup.events().slots(state.slots());
    }
  }

  void onRequest(ActorRef<JobReply> client, LongFunction<SchedulerInput> input) {
    requests++;
    clients.put(requests, client);
    onInput(input.apply(requests));
  }

  void onInput(SchedulerInput input) {
    SchedulerStep step = Scheduler.step(state, setup.settings().scheduling(), now(), input);
    state = step.next();
    effects.addAll(step.effects());
    processEffects();
  }

  /** The last proposed command is in the log. */
  void onRecorded() {
    proposing = false;
    processEffects();
  }

  /** Stops all planning, and tells waiting clients that the outcome is unknown. They have to ask the next coordinator. */
  void end() {
    plannings.values().forEach(planning -> planning.cancel(true));
    clients.values().forEach(client -> client.tell(new JobReply.OutcomeUnknown("%s no longer coordinates jobs".formatted(setup.node()))));
    setup.events().jobs(List.of());
    setup.events().slots(Collections.emptySortedMap());
  }

  private Now now() {
    return new Now(TimeUnit.NANOSECONDS.toMillis(setup.clock().nanos()), setup.clock().millis());
  }

  /** Stops at a change that has to wait until the previous one is in the log. */
  private void processEffects() {
    while (!proposing && !effects.isEmpty()) {
      if (effects.peek() instanceof SchedulerEffect.Append) {
        proposeChanges();
      } else {
        carryOut(effects.remove());
      }
    }
  }

  /** Combines consecutive changes into one command. */
  private void proposeChanges() {
    List<JobChange> changes = new ArrayList<>();
    int roomBytes = Math.min(MAX_COMMAND_BYTES, setup.settings().scheduling().maxMessageBytes());
    while (effects.peek() instanceof SchedulerEffect.Append(var change)) {
      roomBytes -= JobChange.CODEC.encode(change).length;
      if (roomBytes < 0 && !changes.isEmpty()) {
        break;
      }
      effects.remove();
      changes.add(change);
      report(change);
    }
    proposing = true;
    propose.accept(new JobCommand.Change(number(), changes));
  }

  private void carryOut(SchedulerEffect effect) {
    switch (effect) {
      case SchedulerEffect.Append append -> throw new IllegalStateException("must go to the log: " + append);
      case SchedulerEffect.Start(var node, var work, var backup) -> {
        setup.events().attemptStarted(work.id().task().phase(), backup);
        setup.workers().accept(node, new WorkerProtocol.Start(number(), work));
      }
      case SchedulerEffect.Cancel(var node, var attempt) -> setup.workers().accept(node, new WorkerProtocol.Cancel(number(), attempt));
      case SchedulerEffect.Acknowledge(var node, var attempt) -> setup.workers().accept(node, new WorkerProtocol.Acknowledge(number(), attempt));
      case SchedulerEffect.Forget(var node, var jobId) -> setup.workers().accept(node, new WorkerProtocol.Forget(number(), jobId));
      case SchedulerEffect.Slow slow -> begin(slow);
      case SchedulerEffect.StopPlanning(var jobId) -> Optional.ofNullable(plannings.remove(jobId)).ifPresent(planning -> planning.cancel(true));
      case SchedulerEffect.Reply(var number, var reply) -> Optional.ofNullable(clients.remove(number)).ifPresent(client -> client.tell(known(reply)));
    }
  }

  private void begin(SchedulerEffect.Slow slow) {
    Future<?> work = background.apply(slow);
    if (slow instanceof SchedulerEffect.Plan plan) {
      plannings.values().removeIf(Future::isDone);
      plannings.put(plan.jobId(), work);
    }
  }

  /** Returns a reply that the client's node can read. */
  private JobReply known(JobReply reply) {
    return reply instanceof JobReply.QueueFull(var detail) && setup.level().getAsInt() < MapReduceKryo.LIMITS_LEVEL
        ? new JobReply.Conflict(detail) : reply;
  }

  private void report(JobChange change) {
    MapReduceEvents events = setup.events();
    switch (change) {
      case JobChange.TaskDone(var task, var how, _, _) -> events.taskDone(task.phase(), how.millis(), how.counters());
      case JobChange.AttemptFailed(var attempt, _, _, _) -> events.attemptFailed(attempt.task().phase());
      case JobChange.MapsLost(var attempts, _) -> events.mapOutputsLost(attempts.size());
      case JobChange.Ended(var jobId, _, _) -> state.jobs().find(jobId).filter(job -> !job.isRefused()).ifPresent(this::reportEnd);
      case JobChange.Submitted _, JobChange.SplitsAdded _, JobChange.PlanCompleted _, JobChange.RecordSkipped _, JobChange.Decided _ -> { }
    }
  }

  private void reportEnd(JobRecord job) {
    if (job.stage() instanceof Stage.Ended(var result, _, _, var endedMillis)) {
      setup.events().jobEnded(result.state(), endedMillis - job.submittedMillis());
    }
  }
}
