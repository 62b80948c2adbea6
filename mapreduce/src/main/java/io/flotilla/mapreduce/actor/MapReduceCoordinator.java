package io.flotilla.mapreduce.actor;

import io.flotilla.cluster.duty.Duties;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.RecordCodec;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.PlanningMarks;
import io.flotilla.mapreduce.scheduler.JobCommand;
import io.flotilla.mapreduce.scheduler.JobRegistry;
import io.flotilla.mapreduce.scheduler.LogReply;
import io.flotilla.mapreduce.scheduler.SchedulerEffect;
import io.flotilla.mapreduce.scheduler.SchedulerInput;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Claims the coordination of jobs while this node leads {@code meta}. The claim in the log starts a new epoch. Then the actor reads the job
 * registry, and a {@link CoordinatorEpoch} runs the jobs. Commands from a deposed coordinator carry an older epoch and are ignored. So only one
 * coordinator can change jobs, even if two nodes believe that they coordinate.
 */
public final class MapReduceCoordinator extends AbstractMatchingBehavior<MapReduceCoordinator.Command> {
  public sealed interface Command permits CoordinatorProtocol, Tick, MetaReplied, Settled {}

  private enum Tick implements Command { INSTANCE }

  private record MetaReplied(Replies replies) implements Command {}

  /** A slow effect has been carried out. {@code epoch} is the epoch that started it. */
  private record Settled(long epoch, SchedulerInput input) implements Command {}

  /**
   * What the coordinator needs from its node.
   *
   * @param nodes returns the nodes that should have a worker
   * @param workers sends a message to the worker of a node. The message may be lost
   * @param meta returns the local replica of {@code meta}. If there is none, messages to it are lost
   * @param level of this node's data folder
   */
  public record Setup(String node, Supplier<SortedSet<String>> nodes, BiConsumer<String, WorkerProtocol> workers,
      Supplier<ActorRef<RaftPeer.Command>> meta, JobPlanner planner, PlanningMarks plannings, IntSupplier level,
      BooleanSupplier isStopping, MapReduceSettings settings, RaftClock clock, MapReduceEvents events) {}

  /** A request to the log that has not been answered yet. */
  private sealed interface Asked {
    record Claim(String name) implements Asked {}

    record Jobs(String name, long epoch) implements Asked {}

    record Changes() implements Asked {}
  }

  private record Pending(long requestId, Asked asked, long sinceNanos) {}

  /** Only for a request that a restart of the replica has lost. It must outlast a slow write, or no epoch would ever begin. */
  private static final Duration META_LIMIT = Duration.ofSeconds(15);

  private final ActorContext<Command> context;
  private final Setup setup;
  private final SlowEffects slowEffects;
  private final ActorRef<CoordinatorProtocol> address;
  private final ActorRef<Replies> repliesAdapter;
  private final Executor blocking;
  private final long startedMillis;
  private Optional<CoordinatorEpoch> current = Optional.empty();
  private Optional<Pending> pending = Optional.empty();
  private long requests;

  private MapReduceCoordinator(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup, ActorRef<Command> address) {
    super(context);
    this.context = context;
    this.setup = setup;
    this.slowEffects = new SlowEffects(setup.planner(), setup.plannings());
    context.setLoggerName(MapReduceCoordinator.class);
    this.address = address.narrow();
    this.repliesAdapter = context.messageAdapter(Replies.class, MetaReplied::new);
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig("flotilla-job-dispatcher"));
    this.startedMillis = setup.clock().millis();
    timers.startTimerWithFixedDelay(Tick.INSTANCE, Duration.ZERO, setup.settings().heartbeatInterval());
  }

  public static Behavior<Command> create(Setup setup, Duties duties) {
    return duties.whileLeading(Registry.META,
        address -> Behaviors.setup(context -> Behaviors.withTimers(timers -> new MapReduceCoordinator(context, timers, setup, address))),
        message -> {
          if (message instanceof CoordinatorProtocol.ClientRequest request) {
            refuse(setup, request.replyTo());
          }
        });
  }

  private static void refuse(Setup setup, ActorRef<JobReply> client) {
    client.tell(new JobReply.Unavailable("%s does not coordinate".formatted(setup.node())));
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      abandon("this node no longer leads meta");
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case CoordinatorProtocol.Report(var report) -> current.ifPresent(epoch -> epoch.onInput(new SchedulerInput.Reported(report)));
      case CoordinatorProtocol.DiedPlanning(var node, var jobId, var deaths) ->
          current.ifPresent(epoch -> epoch.onInput(new SchedulerInput.DiedPlanning(node, jobId, deaths)));
      case CoordinatorProtocol.Submit(var spec, var requestId, var replyTo) ->
          onRequest(replyTo, number -> new SchedulerInput.SubmitRequested(number, spec, requestId));
      case CoordinatorProtocol.CancelJob(var jobId, var replyTo) -> onRequest(replyTo, number -> new SchedulerInput.CancelRequested(number, jobId));
      case CoordinatorProtocol.GetJob(var jobId, var replyTo) -> onRequest(replyTo, number -> new SchedulerInput.StatusRequested(number, jobId));
      case CoordinatorProtocol.ListJobs(var replyTo) -> onRequest(replyTo, SchedulerInput.ListRequested::new);
      case Tick _ -> onTick();
      case MetaReplied(var replies) -> replies.replies().forEach(this::onMetaReply);
      case Settled _ when setup.isStopping().getAsBoolean() -> { } // The stop may have made it fail. The next coordinator repeats it.
      case Settled(var number, var input) -> current.filter(epoch -> epoch.number() == number).ifPresent(epoch -> epoch.onInput(input));
    }
    return this;
  }

  private void onRequest(ActorRef<JobReply> client, LongFunction<SchedulerInput> input) {
    current.ifPresentOrElse(epoch -> epoch.onRequest(client, input), () -> refuse(setup, client));
  }

  private void onTick() {
    if (pending.filter(p -> setup.clock().nanos() - p.sinceNanos() > META_LIMIT.toNanos()).isPresent()) {
      abandon("the log did not reply in time");
    }
    current.ifPresent(epoch -> epoch.onTick(address));
    if (current.isEmpty() && pending.isEmpty()) {
      String name = "%s/%d/%d".formatted(setup.node(), startedMillis, requests);
      propose(new Asked.Claim(name), new JobCommand.Coordinate(name));
    }
  }

  /** Accepted even if the disks are full, because the job registry is small, and ending a job may free disk space. */
  private void propose(Asked asked, JobCommand command) {
    ask(asked, number -> new Request.Propose(number, JobsStateMachine.command(command), true));
  }

  private void ask(Asked asked, LongFunction<Request> request) {
    requests++;
    pending = Optional.of(new Pending(requests, asked, setup.clock().nanos()));
    setup.meta().get().tell(new Requests(List.of(request.apply(requests)), repliesAdapter));
  }

  private void onMetaReply(Reply reply) {
    Optional<Pending> answered = pending.filter(p -> p.requestId() == reply.requestId());
    if (answered.isEmpty()) {
      return; // a late reply, for an epoch or a claim that was abandoned
    }
    pending = Optional.empty();
    switch (reply) {
      case Reply.Applied(_, _, var result) -> onApplied(answered.get().asked(), decode(LogReply.CODEC, result));
      case Reply.Answered(_, var result) -> onRead(answered.get().asked(), decode(JobRegistry.CODEC, result));
      case Reply.Overloaded _, Reply.DisksFull _, Reply.Leads _, Reply.NotLeader _, Reply.NotYet _, Reply.OutcomeUnknown _, Reply.TooLarge _,
          Reply.Failed _ ->
          abandon("the log replied: " + reply);
    }
  }

  private void onApplied(Asked asked, LogReply reply) {
    switch (reply) {
      case LogReply.Accepted(var epoch) when asked instanceof Asked.Claim(var name) ->
          ask(new Asked.Jobs(name, epoch), number -> new Request.Read(number, JobsStateMachine.query()));
      case LogReply.Accepted _ -> current.ifPresent(CoordinatorEpoch::onRecorded);
      case LogReply.Deposed(var epoch) -> abandon("another coordinator has started epoch %d".formatted(epoch));
      case LogReply.Malformed(var detail) -> throw new IllegalStateException("the log cannot decode a command of this node: " + detail);
    }
  }

  private void onRead(Asked asked, JobRegistry jobs) {
    if (asked instanceof Asked.Jobs(var name, var number) && jobs.epoch() == number && jobs.coordinator().equals(name)) {
      context.getLog().info("{} coordinates jobs, epoch {}", setup.node(), number);
      CoordinatorEpoch epoch = new CoordinatorEpoch(setup, jobs, command -> propose(new Asked.Changes(), command),
          effect -> runInBackground(number, effect));
      current = Optional.of(epoch);
      epoch.onTick(address);
    }
  }

  private Future<?> runInBackground(long epoch, SchedulerEffect.Slow effect) {
    ActorRef<Command> self = context.getSelf();
    FutureTask<Void> work = new FutureTask<>(() -> self.tell(new Settled(epoch, slowEffects.run(effect))), null);
    blocking.execute(work);
    return work;
  }

  /** Ends the epoch or the claim. If this node still leads, it claims the coordination again. */
  private void abandon(String why) {
    pending = Optional.empty();
    current.ifPresent(epoch -> {
      context.getLog().info("{} ends its epoch {}: {}", setup.node(), epoch.number(), why);
      epoch.end();
    });
    current = Optional.empty();
  }

  private static <T> T decode(RecordCodec<T> codec, byte[] bytes) {
    try {
      return codec.decode(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
