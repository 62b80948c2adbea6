package io.flotilla.raft.actor;

import static io.flotilla.raft.Checks.check;

import io.flotilla.codec.Since;
import io.flotilla.raft.Effect;
import io.flotilla.raft.Failover;
import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Observations;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftCore;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.raft.Timer;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/**
 * One replica of one Raft group. It feeds {@link RaftCore} and carries out its effects. The core decides about votes, logs and commits.
 * {@link ClientCommands} decides which commands to refuse, {@link SnapshotCycle} when to take a snapshot, and {@link AlarmSchedule}
 * when to propose an alarm.
 * {@link ReplicaMonitor} collects what the core must know about pulses, pauses and stalls. {@link CatchUp} sends and installs snapshots.
 */
public final class RaftPeer {
  public sealed interface Command extends ReplicaSupervisor.Command permits Requests, PeerMessage, ChangeMembership, TransferLeadership,
      DeclareLost, GetStatus, GetSizedStatus, TimerFired, ReplicaMonitor.Wake, SnapshotCycle.Retry, RaftLog.Reply,
      StateMachineActor.Report, SnapshotTransfers.Event, Reclamation.Reclaim {}

  /**
   * A message between the replicas of a group.
   *
   * @param to the intended replica. If the node runs a newer replica by the time the message arrives, that one drops it
   * @param hasRoom whether the sender's disk has room for more data
   */
  public record PeerMessage(PeerId to, RaftMessage message, boolean hasRoom) implements Command {}

  /** Changes the membership of the group, by way of learners and a joint membership (§6). May take long. */
  public record ChangeMembership(SortedSet<PeerId> voters, SortedSet<PeerId> learners,
      ActorRef<Effect.ChangeOutcome> replyTo) implements Command {
    public ChangeMembership {
      voters = new TreeSet<>(voters);
      learners = new TreeSet<>(learners);
    }
  }

  public record TransferLeadership(PeerId target, ActorRef<Effect.ChangeOutcome> replyTo) implements Command {}

  /**
   * Lets the other voters decide without these nodes, if they are exactly half: see {@link io.flotilla.raft.Quorum}. It replaces an
   * earlier declaration. It ends when they have left the group, after a minute, or with a restart. There is no reply, so repeat it.
   */
  @Since(2)
  public record DeclareLost(SortedSet<String> nodes) implements Command {
    public DeclareLost {
      nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }
  }

  public record GetStatus(ActorRef<ReplicaStatus> replyTo) implements Command {}

  @Since(2)
  public record GetSizedStatus(ActorRef<SizedStatus> replyTo) implements Command {}

  record TimerFired(Timer timer) implements Command {}

  private static final Duration DECLARATION_LASTS = Duration.ofMinutes(1);

  /** Size of the entries in one journal event. A larger write forms an event of its own. */
  private static final long MAX_WRITE_BYTES = 4 << 20;

  private final ActorContext<Command> context;
  private final ReplicaSpec replica;
  private final RaftGroupSettings settings;
  private final ActorRef<StateMachineActor.Command> machine;
  private final ActorRef<RaftLog.Command> log;
  private final TimerScheduler<Command> timers;
  private final WriteQueue writeQueue;
  private final ClientCommands commands;
  private final WaitingReads reads;
  private final NodeBudget.Share budget;
  private final PushBack pushBack;
  private final SnapshotTransfers snapshots;
  private final SnapshotCycle snapshotCycle;
  private final CatchUp catchUp;
  private final PeerSender sender;
  private final WatchedPart watchedMachine;
  private final ReplicaMonitor monitor;
  private final AlarmSchedule alarms = new AlarmSchedule();
  private final Map<Long, ActorRef<Effect.ChangeOutcome>> changes = new HashMap<>();
  private long nextChangeId;
  private boolean isContradicted;

  /** All entries up to this index have been sent to the state machine's actor. */
  private long handedOverIndex;

  private long stateSizeBytes;

  private RaftPeer(ActorContext<Command> context, TimerScheduler<Command> timers, ReplicaSpec replica) {
    this.context = context;
    this.replica = replica;
    this.settings = replica.settings();
    this.watchedMachine = replica.watchdog().watchMachineOf(replica.groupId());
    this.machine = context.spawn(StateMachineActor.create(replica, context.getSelf(), watchedMachine), "state-machine",
        DispatcherSelector.fromConfig(replica.machineMayBlock() ? RaftGroupSettings.DISK_DISPATCHER : RaftGroupSettings.DISPATCHER));
    this.log =
        Adapter.toTyped(Adapter.actorOf(context, RaftLog.props(replica, context.getSelf()), "log"));
    context.watch(machine);
    context.watch(log);
    this.timers = timers;
    this.reads = new WaitingReads(replica.random());
    this.writeQueue = new WriteQueue(log, MAX_WRITE_BYTES, replica.watchdog().disk());
    this.budget = replica.budget().open(() -> machine.tell(StateMachineActor.ReportProgress.INSTANCE));
    this.commands = ClientCommands.of(replica, budget);
    this.pushBack = new PushBack(budget);
    this.monitor = new ReplicaMonitor(replica, context.getSelf(), watchedMachine, writeQueue, budget);
    this.snapshots = new SnapshotTransfers(context, timers, replica, log, monitor::wasFull);
    this.snapshotCycle = new SnapshotCycle(context, timers, replica, machine, writeQueue, snapshots, budget);
    this.catchUp = new CatchUp(replica, snapshots, writeQueue, machine);
    this.sender = new PeerSender(replica);
    replica.pulses().ifPresent(pulses -> pulses.add(replica.groupId(), monitor));
  }

  /** One run of a replica. */
  static Behavior<Command> create(ReplicaSpec replica) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers ->
        new RaftPeer(context, timers, replica).recovering(Optional.empty())));
  }

  /**
   * Waits until the log is read and the state machine is restored. Before that, the replica does not know its own term and vote, so it must not
   * answer peers. Peers send their messages again. If it took part before its state is restored, committed entries would pile up in memory.
   */
  private Behavior<Command> recovering(Optional<RaftLog.Recovered> found) {
    return Behaviors.receive((_, command) -> switch (command) {
      case RaftLog.Recovered recovered -> {
        machine.tell(new StateMachineActor.Restore(recovered.log().baseIndex(), recovered.state()));
        yield recovering(Optional.of(recovered));
      }
      case StateMachineActor.StateRestored restored -> {
        commands.filter().use(restored.check());
        yield onRecovered(found.orElseThrow());
      }
      case Command early -> {
        refuse(early, replica, ReplicaStatus.RECOVERING, context.getLog());
        yield Behaviors.same();
      }
    }, (_, signal) -> onSignal(signal));
  }

  private Behavior<Command> running(RaftState state) {
    return Behaviors.receive((_, command) -> switch (command) {
      case Requests requests                         -> running(onRequests(informed(state), requests));
      case PeerMessage received                      -> onMessage(state, received);
      case ChangeMembership change                   -> onChangeMembership(state, change);
      case TransferLeadership transfer               -> onTransferLeadership(state, transfer);
      case DeclareLost(var nodes)                    -> onDeclareLost(state, nodes);
      case GetStatus(var replyTo)                    -> onGetStatus(informed(state), replyTo);
      case GetSizedStatus(var replyTo)               -> onGetSizedStatus(informed(state), replyTo);
      case TimerFired(var timer)                     -> onTimerFired(state, timer);
      case ReplicaMonitor.Wake _                     -> advance(state, new Input.Woken());
      case RaftLog.Persisted(var writeNumber)        -> onPersisted(state, writeNumber);
      case RaftLog.SnapshotSaved saved               -> advance(state, snapshotCycle.onSaved(state, saved));
      case RaftLog.SnapshotNotSaved notSaved         -> snapshotCycle.onNotSaved(state, notSaved);
      case RaftLog.SnapshotInstalled(var snapshot)   -> advance(state, catchUp.onSnapshotInstalled(snapshot));
      case RaftLog.EntriesRead read                  -> advance(state, catchUp.onEntriesRead(read));
      case RaftLog.Recovered _                       -> Behaviors.unhandled();
      case SnapshotCycle.Retry _                     -> snapshotCycle.onRetry(state, stateSizeBytes);
      case Reclamation.Reclaim request               -> snapshotCycle.onReclaim(state, request, stateSizeBytes);
      case StateMachineActor.Progressed progressed   -> onProgressed(state, progressed);
      case StateMachineActor.SnapshotTaken taken     -> snapshotCycle.onTaken(state, taken);
      case StateMachineActor.StateRestored _         -> onStateRestored(state);
      case SnapshotTransfers.Event event             -> advance(state, catchUp.onEvent(state, event));
    }, (_, signal) -> onSignal(signal));
  }

  private Behavior<Command> onMessage(RaftState state, PeerMessage received) {
    if (!received.to().equals(replica.self())) {
      return Behaviors.same();
    }
    monitor.onHeard(received.message().from(), received.hasRoom());
    if (received.message() instanceof RaftMessage.Offer offer) {
      commands.earlyAnswers().onOffer(offer);
    }
    RaftState next = step(state, new Input.Received(pushBack.filter(received.message())));
    return isContradicted ? awaitingQuarantine() : running(next);
  }

  /** The node stops this actor once the mark is durable. A snapshot must not replace the log before that. */
  private Behavior<Command> awaitingQuarantine() {
    return Behaviors.receive((_, command) -> {
      refuse(command, replica, ReplicaStatus.STOPPED, context.getLog());
      return Behaviors.same();
    }, (_, signal) -> onSignal(signal));
  }

  private Behavior<Command> advance(RaftState state, Input input) {
    return running(step(state, input));
  }

  private Behavior<Command> advance(RaftState state, List<Input> inputs) {
    RaftState next = state;
    for (Input input : inputs) {
      next = step(next, input);
    }
    return running(next);
  }

  private RaftState step(RaftState state, Input input) {
    boolean needsNews = monitor.hasUrgentNews(state) || ReplicaMonitor.dependsOnContacts(input);
    return stepOfCore(needsNews ? observe(state) : state, input);
  }

  /** The state with the current health and room of the disks. */
  private RaftState informed(RaftState state) {
    return monitor.hasUrgentNews(state) ? observe(state) : state;
  }

  private RaftState observe(RaftState state) {
    Observations latest = monitor.observe(state);
    return latest.equals(state.observed()) ? state : stepOfCore(state, new Input.Observed(latest));
  }

  private RaftState stepOfCore(RaftState state, Input input) {
    long nowNanos = replica.clock().nanos();
    RaftState next = carryOut(replica.algorithm().step(state, input, nowNanos));
    monitor.onStep(next, nowNanos);
    return next;
  }

  private RaftState carryOut(Step step) {
    for (Effect effect : step.effects()) {
      carryOut(step.next(), effect);
    }
    return step.next();
  }

  private void carryOut(RaftState next, Effect effect) {
    switch (effect) {
      case Effect.Persist persist -> writeQueue.write(persist);
      case Effect.Send(var to, var message) -> sender.send(next, to, message);
      case Effect.SendSnapshotChunk chunk -> snapshots.read(replica.self(), chunk);
      case Effect.SendStoredEntries stored -> catchUp.readEntries(stored, log, context.getSelf());
      case Effect.SetTimer(var timer, var min, var max) ->
          timers.startSingleTimer(timer, new TimerFired(timer), draw(min, max));
      case Effect.CancelTimer(var timer) -> timers.cancel(timer);
      case Effect.ApplyCommitted(var entries) -> applyCommitted(entries);
      case Effect.Accepted accepted -> commands.proposals().onAccepted(accepted);
      case Effect.Refused refused -> commands.proposals().onRefused(refused);
      case Effect.ReadReady(var readIds, var readIndex) -> query(readIds, readIndex);
      case Effect.ReadRefused(var readIds, _) -> reads.onRefused(readIds);
      case Effect.RoleChanged changed -> onRoleChanged(next, changed);
      case Effect.LogAlarm found -> onLogAlarm(found);
      case Effect.StoreSnapshotChunk(var chunk) -> snapshots.store(chunk);
      case Effect.InstallSnapshot install -> snapshots.open(install);
      case Effect.MembershipChangeEnded(var requestId, var outcome) -> changes.remove(requestId).tell(outcome);
      case Effect.TransferEnded(var requestId, var outcome) -> changes.remove(requestId).tell(outcome);
    }
  }

  private Duration draw(Duration min, Duration max) {
    return min.equals(max) ? min : Duration.ofNanos(replica.random().nextLong(min.toNanos(), max.toNanos()));
  }

  private void applyCommitted(List<LogEntry> entries) {
    handedOverIndex = entries.getLast().index();
    snapshotCycle.onCommitted(entries);
    pushBack.onCommitted(entries);
    machine.tell(new StateMachineActor.Apply(entries, commands.onCommitted(entries)));
  }

  /**
   * The state machine's mailbox keeps the order of messages. So all entries up to {@code readIndex} are applied before the query is answered.
   */
  private void query(List<Long> readIds, long readIndex) {
    check(readIndex <= handedOverIndex, "readIndex %d <= handedOverIndex %d", readIndex, handedOverIndex);
    machine.tell(reads.onReady(readIds));
  }

  private void onLogAlarm(Effect.LogAlarm found) {
    isContradicted |= found instanceof Effect.LogContradicted;
    LogAlarms.raise(found, replica, context.getLog());
  }

  private void onRoleChanged(RaftState next, Effect.RoleChanged changed) {
    context.getLog().info("{} t{} is {}, leader {}, log ends at {}/{}, commitIndex {}, because {}", replica, changed.term(),
        changed.role().label(), changed.leaderId().map(PeerId::toString).orElse("unknown"), next.log().lastTerm(),
        next.log().lastIndex(), next.commitIndex(), changed.reason().clause());
    replica.onRoleChange().onRoleChanged(changed);
    if (!(changed.role() instanceof Role.Leader)) {
      commands.onLeadershipLost();
      budget.use(stateSizeBytes, commands.inFlightBytes());
    }
  }

  // Recovery

  private Behavior<Command> onRecovered(RaftLog.Recovered recovered) {
    snapshotCycle.onRecovered(recovered.replayedBytes());
    handedOverIndex = recovered.log().baseIndex();
    RaftState restored = RaftState.restored(replica.self(), settings.raft(), recovered.currentTerm(), recovered.votedFor(),
        recovered.log(), recovered.snapshot().map(SavedSnapshot::lastIncludedIndex).orElse(0L), recovered.storedIndex());
    recovered.snapshot().ifPresent(snapshot -> snapshots.onSaved(restored, snapshot));
    context.getLog().info("{} t{} recovered, log ends at {}/{}, snapshot at {}, membership {}", replica,
        restored.currentTerm(), restored.log().lastTerm(), restored.log().lastIndex(), restored.snapshotIndex(),
        restored.membership());
    return running(stepOfCore(restored, new Input.Started()));
  }

  /**
   * Refuses a command to a replica that does not run. Nothing was executed, so clients can safely try another replica. Messages from peers are
   * dropped, because peers send them again.
   *
   * @param status the reason, as {@link GetStatus} reports it
   */
  static void refuse(Command command, ReplicaSpec replica, String status, Logger log) {
    switch (command) {
      case Requests requests -> {
        ReplyBatches replies = new ReplyBatches();
        requests.requests().forEach(request -> replies.add(requests.replyTo(), new Reply.NotLeader(request.requestId())));
        replies.send();
      }
      case ChangeMembership change -> change.replyTo().tell(new Effect.ChangeOutcome.NotLeader(Optional.empty()));
      case TransferLeadership transfer -> transfer.replyTo().tell(new Effect.ChangeOutcome.NotLeader(Optional.empty()));
      case GetStatus(var replyTo) -> replyTo.tell(ReplicaStatus.idle(replica.groupId(), replica.self(), status));
      case GetSizedStatus(var replyTo) ->
          replyTo.tell(new SizedStatus(ReplicaStatus.idle(replica.groupId(), replica.self(), status), 0, Optional.empty(), 0));
      case Reclamation.Reclaim request -> request.replyTo().tell(Reclamation.Status.NOT_RUNNING);
      case PeerMessage _, DeclareLost _, TimerFired _, ReplicaMonitor.Wake _, SnapshotCycle.Retry _, RaftLog.Reply _,
          StateMachineActor.Report _, SnapshotTransfers.Event _ ->
          log.debug("{} is {} and drops {}", replica, status, command.getClass().getSimpleName());
    }
  }

  // Clients

  private RaftState onRequests(RaftState state, Requests requests) {
    boolean hasSteppedAside = state.isStalled() && !(state.role() instanceof Role.Leader);
    if (replica.self().isWitness() || hasSteppedAside) { // Even stale reads must go to another replica.
      refuse(requests, replica, state.role().label(), context.getLog());
      return state;
    }
    ActorRef<Replies> replyTo = requests.replyTo();
    ReplyBatches atOnce = new ReplyBatches();
    List<Input.Proposal> proposed = new ArrayList<>();
    ArrivedReads arrived = new ArrivedReads(state, reads.unanswered(), replyTo, atOnce);
    for (Request request : requests.requests()) {
      switch (request) {
        case Request.AskWhetherLeader _ -> atOnce.add(replyTo, leadership(state, request));
        case Request.AnswerEarly ask -> {
          commands.earlyAnswers().onAsked(ask, replyTo);
          atOnce.add(replyTo, leadership(state, request));
        }
        case Request.Propose propose ->
            commands.admit(state, stateSizeBytes, propose, Optional.empty(), replyTo, atOnce).ifPresent(proposed::add);
        case Request.ProposeFrom(var propose, var node, var runId) -> {
          Input.Origin origin = new Input.Origin(node, runId, propose.requestId());
          commands.admit(state, stateSizeBytes, propose, Optional.of(origin), replyTo, atOnce).ifPresent(proposed::add);
        }
        case Request.Read read -> arrived.add(read);
        case Request.IndexedRead read -> arrived.add(read);
      }
    }
    atOnce.send();
    return onReads(proposed.isEmpty() ? state : step(state, new Input.Propose(proposed)), arrived);
  }

  private RaftState onReads(RaftState state, ArrivedReads arrived) {
    RaftState next = arrived.awaitCommits() ? step(state, new Input.CommitsAwaited()) : state;
    for (var batch : arrived.toConfirm().entrySet()) {
      next = step(next, reads.submit(batch.getValue(), batch.getKey()));
    }
    if (!arrived.unconfirmed().isEmpty()) {
      machine.tell(reads.unconfirmed(arrived.unconfirmed()));
    }
    return next;
  }

  /** During a leadership transfer the leader refuses commands, so it does not report itself as the leader. */
  private static Reply leadership(RaftState state, Request ask) {
    return state.role() instanceof Role.Leader leader && leader.transfer().isEmpty()
        ? new Reply.Leads(ask.requestId(), state.currentTerm()) : new Reply.NotLeader(ask.requestId());
  }

  // Operators

  private Behavior<Command> onChangeMembership(RaftState state, ChangeMembership change) {
    long requestId = remember(change.replyTo());
    return advance(state, new Input.ChangeMembership(requestId, change.voters(), change.learners()));
  }

  private Behavior<Command> onTransferLeadership(RaftState state, TransferLeadership transfer) {
    return advance(state, new Input.TransferLeadership(remember(transfer.replyTo()), transfer.target()));
  }

  private Behavior<Command> onDeclareLost(RaftState state, SortedSet<String> nodes) {
    RaftState next = step(state, new Input.DeclareLost(nodes));
    if (!next.lostNodes().equals(state.lostNodes())) {
      context.getLog().info("{} t{} counts these nodes as lost: {}", replica, next.currentTerm(), next.lostNodes());
    }
    if (!nodes.isEmpty()) {
      timers.startSingleTimer(DeclareLost.class, new DeclareLost(new TreeSet<>()), DECLARATION_LASTS);
    }
    return running(next);
  }

  private long remember(ActorRef<Effect.ChangeOutcome> replyTo) {
    changes.put(nextChangeId, replyTo);
    return nextChangeId++;
  }

  private Behavior<Command> onGetStatus(RaftState state, ActorRef<ReplicaStatus> replyTo) {
    replyTo.tell(statusOf(state));
    return running(state);
  }

  private Behavior<Command> onGetSizedStatus(RaftState state, ActorRef<SizedStatus> replyTo) {
    replyTo.tell(new SizedStatus(statusOf(state), budget.records().diskBytes(), Failover.of(state), state.log().lastTerm()));
    return running(state);
  }

  private ReplicaStatus statusOf(RaftState state) {
    return new ReplicaStatus(replica.groupId(), replica.self(), state.role().label(), state.leaderId(),
        state.currentTerm(), state.commitIndex(), state.lastApplied(), state.log().lastIndex(), state.snapshotIndex(),
        state.membership(), state.hasCaughtUp(), stateSizeBytes + budget.records().diskBytes(), state.log().sizeBytes(),
        commands.inFlightBytes(), reads.unanswered());
  }

  // Disk, state machine, time

  private Behavior<Command> onPersisted(RaftState state, long writeNumber) {
    writeQueue.written();
    return advance(state, new Input.PersistedUpTo(writeNumber));
  }

  private Behavior<Command> onTimerFired(RaftState state, Timer timer) {
    // A group that has become idle must return the log that it has kept for its followers.
    RaftState trimmed = budget.keepsForFollowers() ? withApplied(state, state.lastApplied()) : state;
    RaftState next = step(trimmed, new Input.TimerFired(timer));
    catchUp.onTimerFired(next);
    return running(timer == Timer.HEARTBEAT ? maybePropose(next, alarms.dueAtHeartbeat(next)) : next);
  }

  private RaftState maybePropose(RaftState state, Optional<StateMachine.Alarm> due) {
    if (due.isEmpty()) {
      return state;
    }
    Request propose = new Request.Propose(0, due.get().command(), true);
    RaftState next = onRequests(state, new Requests(List.of(propose), context.getSystem().ignoreRef()));
    alarms.onProposed(state, next);
    return next;
  }

  private Behavior<Command> onProgressed(RaftState state, StateMachineActor.Progressed progressed) {
    Optional<StateMachine.Alarm> overdue = alarms.onProgressed(state, progressed);
    monitor.useAlarm(progressed.alarm());
    commands.onProgressed(progressed);
    stateSizeBytes = progressed.stateSizeBytes();
    budget.use(stateSizeBytes, commands.inFlightBytes());
    reads.onAnswered(progressed.answeredReads());
    RaftState next = progressed.lastApplied() > state.lastApplied() ? withApplied(state, progressed.lastApplied()) : state;
    budget.useCache(progressed.cacheBytes());
    budget.useRecords(progressed.records(), snapshotCycle.canSpill(next, progressed.records()));
    pushBack.onApplied(progressed.lastApplied());
    snapshotCycle.useSlowReplay(progressed.isReplaySlow());
    snapshotCycle.maybeBegin(next, stateSizeBytes);
    return running(maybePropose(next, overdue));
  }

  private RaftState withApplied(RaftState state, long lastApplied) {
    long cacheBytes = budget.logCacheBytes();
    RaftState next = step(state, new Input.AppliedUpTo(lastApplied, cacheBytes, budget.forFollowersBytes()));
    budget.useKept(next.role() instanceof Role.Leader ? Math.max(0, next.log().sizeBytes() - cacheBytes) : 0);
    return next;
  }

  private Behavior<Command> onStateRestored(RaftState state) {
    Input.SnapshotInstalled installed = catchUp.onStateRestored(state);
    snapshotCycle.onInstalled();
    handedOverIndex = installed.lastIncludedIndex();
    context.getLog().info("{} t{} installed its leader's snapshot up to {}/{}", replica, state.currentTerm(),
        installed.lastIncludedTerm(), installed.lastIncludedIndex());
    return advance(state, installed);
  }

  /** A replica cannot run without its log or its state machine. */
  private Behavior<Command> onSignal(Signal signal) {
    return switch (signal) {
      case PostStop _ -> {
        replica.onRoleChange().onStopped();
        budget.close();
        writeQueue.stopWatching();
        watchedMachine.close();
        snapshots.onStopped();
        replica.pulses().ifPresent(pulses -> pulses.remove(replica.groupId()));
        yield Behaviors.same();
      }
      case ChildFailed failed -> throw new IllegalStateException("%s stops: its %s failed".formatted(replica,
          failed.getRef().path().name()), failed.getCause());
      case Terminated terminated -> throw new IllegalStateException("%s stops: its %s stopped".formatted(replica,
          terminated.getRef().path().name()));
      default -> Behaviors.same();
    };
  }
}
