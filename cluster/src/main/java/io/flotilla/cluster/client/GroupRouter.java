package io.flotilla.cluster.client;

import static io.flotilla.cluster.client.TickClock.TICK;
import static io.flotilla.cluster.client.TickClock.TICK_NANOS;
import static io.flotilla.cluster.client.TickClock.ticks;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.GroupReply.Reason;
import io.flotilla.codec.Level;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends requests to the leaders of their groups, and returns the replies. The rules are pure functions: {@link LeaderBelief} decides which
 * replica is the leader, and {@link Delivery} when a request is sent again and how it ends. This actor keeps their state and carries out the steps.
 *
 * <p>While no leader is known, requests wait, and the router asks all replicas whether they are the leader. It asks with a message of its own, and
 * does not send a waiting command to every replica. If one of them never replied, the outcome of that command would be unknown.
 *
 * <p>A node's queries go to its own replica, and carry the group's {@link Floor}. If that replica refuses one or is late,
 * the leader gets the group's queries: see {@link LocalFollowers}. That replica may also answer the node's commands, and the first
 * reply counts.
 *
 * <p>The router sends requests in batches. After the first request of a batch, it sends itself a message to flush. This message is processed after
 * everything that was already in the mailbox.
 */
public final class GroupRouter extends AbstractMatchingBehavior<GroupRouter.Command> {
  public sealed interface Command {}

  /** Sends a request. The router completes the promise on its own thread. This message never leaves the JVM. */
  public record Send(GroupRequest request, CompletableFuture<GroupReply> promise) implements Command {}

  /** Sends requests that should travel together. */
  public record SendAll(List<Send> sends) implements Command {
    public SendAll {
      sends = List.copyOf(sends);
    }
  }

  /** Updates the groups and replicas. The router ignores a view that is older than its current one. */
  public record UseView(ClusterView view) implements Command {}

  /** Ends all requests, refuses new ones, and then completes {@code done}. */
  public record Close(CompletableFuture<Void> done) implements Command {}

  private record FromReplica(Replies replies) implements Command {}

  private enum Flush implements Command { INSTANCE }

  private enum Tick implements Command { INSTANCE }

  /** From {@code owedTick} on, the silence of the target counts. */
  private record Attempt(PendingRequest pending, String target, long owedTick, long floor, boolean isLocal) {}

  private record Question(GroupState group, String target, long sentTick) {}

  private static final int MAX_SKIPPED_TICKS = 200;

  private final RoutingSettings settings;
  private final Optional<String> self;
  private final NodeActors actors;
  private final TickClock<Command> clock;
  private final IntSupplier level;
  private final RouterRun run;
  private final LocalFollowers followers;
  private final ActorRef<Replies> replyTo;
  private final long attemptTicks;
  private final long silenceTicks;
  private final long longQueryMillis;
  private final Map<String, GroupState> groups = new TreeMap<>();
  /** The groups that have something to flush, or may need to ask for their leader. Visiting hundreds of idle groups would slow each request. */
  private final Set<GroupState> busy = new LinkedHashSet<>();
  private final Set<PendingRequest> requests = new LinkedHashSet<>();
  private final Map<Long, Attempt> attempts = new HashMap<>();
  private final Map<Long, Question> questions = new LinkedHashMap<>();
  private ClusterView view = ClusterView.EMPTY;
  private long nextId;
  private boolean hasTakenRequest;
  private boolean flushing;
  private boolean closed;

  private GroupRouter(ActorContext<Command> context, TimerScheduler<Command> timers, RoutingSettings settings, Optional<String> self,
      NodeActors actors, LongSupplier clock, IntSupplier level, RouterRun run) {
    super(context);
    this.settings = settings;
    this.self = self;
    this.actors = actors;
    this.clock = new TickClock<>(timers, Tick.INSTANCE, clock);
    this.level = level;
    this.run = run;
    this.followers = new LocalFollowers(clock);
    this.replyTo = context.messageAdapter(Replies.class, FromReplica::new);
    this.attemptTicks = ticks(settings.attemptTimeout());
    this.silenceTicks = ticks(settings.silenceTimeout());
    this.longQueryMillis = settings.silenceTimeout().toMillis() * 2 / 3; // Otherwise a leader with nothing but long queries would seem silent.
  }

  /**
   * Creates a router without any known replica.
   *
   * @param self this node; empty in an external client
   */
  public static Behavior<Command> create(RoutingSettings settings, Optional<String> self, NodeActors actors) {
    return create(settings, self, actors, System::nanoTime);
  }

  /** The same with the clock of the system's scheduler, in nanoseconds. */
  public static Behavior<Command> create(RoutingSettings settings, Optional<String> self, NodeActors actors, LongSupplier clock) {
    return create(settings, self, actors, clock, () -> 0, new RouterRun(0));
  }

  /** The same for a node. {@code level} is that of its folder. Below the floor, the raise needs plain reads, which all releases know. */
  public static Behavior<Command> create(RoutingSettings settings, Optional<String> self, NodeActors actors, LongSupplier clock,
      IntSupplier level, RouterRun run) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers ->
        new GroupRouter(context, timers, settings, self, actors, clock, level, run)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    clock.onMessage(command);
    switch (command) {
      case Send(var request, var promise) -> onSend(request, promise);
      case SendAll(var sends) -> sends.forEach(send -> onSend(send.request(), send.promise()));
      case FromReplica(var replies) -> replies.replies().forEach(this::onReply);
      case Flush _ -> onFlush();
      case Tick _ -> onTick();
      case UseView(var latest) -> onView(latest);
      case Close(var done) -> {
        onClose();
        done.complete(null);
      }
    }
    return this;
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      onClose();
    }
    return this;
  }

  // Requests

  private void onSend(GroupRequest request, CompletableFuture<GroupReply> promise) {
    if (closed) {
      promise.complete(new GroupReply.NotApplied(Reason.NO_LEADER));
      return;
    }
    long maxBytes = request.isCommand() ? settings.maxCommandBytes() : settings.maxMessageBytes();
    if (request.payload().length > maxBytes) {
      promise.complete(new GroupReply.TooLarge(maxBytes));
      return;
    }
    GroupState group = groups.computeIfAbsent(request.groupId(), _ -> newGroup());
    PendingRequest taken = new PendingRequest(request, group, clock.tick() + ticks(request.limit()), promise);
    requests.add(taken);
    group.onTaken(taken);
    hasTakenRequest = true;
    clock.start();
    if (!request.needsWindow() || group.windowOf(taken).enter(taken)) {
      dispatch(taken);
    }
  }

  private GroupState newGroup() {
    return new GroupState(newWindow(), newWindow());
  }

  private ReadWindow newWindow() {
    return new ReadWindow(settings.maxPendingAnswerBytes(), settings.largestAnswerBytes());
  }

  /** Sends the request, or lets it wait until a leader is known. */
  private void dispatch(PendingRequest pending) {
    GroupState group = pending.group;
    busy.add(group);
    boolean isLocal = maybeChooseLocal(pending);
    Optional<String> target = isLocal ? self : pending.delivery.target(group.belief(), group.outboxes().keySet(), self);
    if (target.isPresent()) {
      send(pending, target.get(), isLocal);
    } else {
      pending.delivery = pending.delivery.onNoTarget();
      pending.localOwedTick = OptionalLong.empty();
      group.waiting().add(pending);
    }
    flushSoon();
  }

  /** A query that is sent again without its local answer shows that the follower does not work. */
  private boolean maybeChooseLocal(PendingRequest pending) {
    String groupId = pending.request.groupId();
    if (pending.localOwedTick.isPresent()) {
      followers.onFailed(groupId);
    }
    if (!pending.request.mayBeLocal() || !hasLocalFollower(pending.group)) {
      return false;
    }
    if (followers.needsProbe(groupId)) {
      followers.onSent(groupId, nextId, silenceTicks * TICK_NANOS);
      pending.group.outboxes().get(self.get()).add(LocalFollowers.probe(nextId++), 0);
    }
    return followers.works(groupId);
  }

  private boolean hasLocalFollower(GroupState group) {
    return self.isPresent() && usesFloors() && group.hasFollowerOn(self.get());
  }

  private boolean usesFloors() {
    return level.getAsInt() >= Level.FLOOR;
  }

  private void send(PendingRequest pending, String target, boolean isLocal) {
    long id = nextId++;
    GroupRequest request = pending.request;
    long waitMillis = request.waitMillis(longQueryMillis);
    long owedTick = clock.tick() + (waitMillis - longQueryMillis) / TICK.toMillis();
    long floor = request.isStale() ? 0 : pending.group.floor().index();
    // The follower may have waited for a dead leader. That time counts as the leader's silence, so a failover takes no longer.
    attempts.put(id, new Attempt(pending, target, pending.localOwedTick.orElse(owedTick), floor, isLocal));
    pending.localOwedTick = isLocal ? OptionalLong.of(owedTick) : OptionalLong.empty();
    if (isLocal) {
      followers.onSent(request.groupId(), id, (owedTick - clock.tick() + silenceTicks) * TICK_NANOS);
    }
    int doublings = pending.delivery.timeoutDoublings();
    pending.delivery = pending.delivery.onSent(id, owedTick + ((request.isStale() || isLocal ? silenceTicks : attemptTicks) << doublings));
    boolean isFirst = pending.delivery.attempts() == 1;
    Request plain = request.toReplica(id, waitMillis, isFirst);
    Request sent = plain instanceof Request.Read read && usesFloors() ? request.indexed(read, isFirst, floor, isLocal) : plain;
    pending.group.outboxes().get(target).add(withOrigin(pending.group, sent), request.payload().length);
  }

  /** Lets this node's follower answer a command. It is asked again in each tick, because it may have restarted. */
  private Request withOrigin(GroupState group, Request request) {
    if (!(request instanceof Request.Propose propose) || !hasLocalFollower(group)) {
      return request;
    }
    if (group.maybeMarkFollowerAsked(clock.tick())) {
      group.outboxes().get(self.orElseThrow()).add(new Request.AnswerEarly(nextId++, run.id()), 0);
    }
    return new Request.ProposeFrom(propose, self.orElseThrow(), run.id());
  }

  private void flushSoon() {
    if (!flushing) {
      flushing = true;
      getContext().getSelf().tell(Flush.INSTANCE);
    }
  }

  private void onFlush() {
    flushing = false;
    for (GroupState group : busy) {
      if (group.needsLeader() && group.belief().isTimeToAsk(clock.tick())) {
        group.believe(group.belief().onAsked(clock.tick()));
        group.outboxes().keySet().forEach(replica -> ask(group, replica));
      }
    }
    flushAll();
  }

  private void flushAll() {
    for (Iterator<GroupState> each = busy.iterator(); each.hasNext();) {
      GroupState group = each.next();
      for (Outbox outbox : group.outboxes().values()) {
        outbox.flush();
      }
      if (!group.needsLeader()) {
        each.remove();
      }
    }
  }

  private void ask(GroupState group, String replica) {
    long id = nextId++;
    questions.put(id, new Question(group, replica, clock.tick()));
    group.outboxes().get(replica).add(new Request.AskWhetherLeader(id), 0);
  }

  // Answers

  /** Only the leader's reply counts for a command that has failed, because the cause may be on this node. */
  private void onReply(Reply reply) {
    if (!Request.AnswerEarly.isEarly(reply)) {
      onReply(reply, false);
    } else if (reply instanceof Reply.Applied(long replyId, long index, byte[] result)) {
      Attempt attempt = attempts.get(Request.AnswerEarly.flip(replyId));
      if (attempt != null && !attempt.pending.request.reportsException().test(result)) {
        onReply(new Reply.Applied(Request.AnswerEarly.flip(replyId), index, result), true);
      }
    }
  }

  private void onReply(Reply reply, boolean isEarly) {
    followers.onReply(reply);
    Attempt attempt = attempts.remove(reply.requestId());
    Question question = questions.remove(reply.requestId());
    if (attempt != null) {
      if (attempt.pending.request.isCommand() && reply instanceof Reply.Applied) {
        run.onCommandAnswered(isEarly);
      }
      onHeard(attempt.pending.group, attempt.target);
      onReply(attempt, reply);
    } else if (question != null) {
      onHeard(question.group(), question.target());
      // The replica may have left the group since it was asked.
      if (reply instanceof Reply.Leads(long _, long term) && question.group().outboxes().containsKey(question.target())) {
        onClaim(question.group(), question.target(), term);
      }
    } // Otherwise the request is already complete, or has timed out.
  }

  private void onReply(Attempt attempt, Reply reply) {
    PendingRequest pending = attempt.pending;
    GroupState group = pending.group;
    if (pending.request.needsWindow()) {
      group.windowOf(pending).onReply(reply);
    }
    if (attempt.isLocal && !(reply instanceof Reply.NotLeader)) {
      pending.localOwedTick = OptionalLong.empty();
    }
    group.floor().onReply(reply, attempt.floor, nextId);
    group.believe(group.belief().onReply(attempt.target, pending.request, reply));
    carryOut(pending, pending.delivery.onReply(reply, clock.tick()));
  }

  private void carryOut(PendingRequest pending, Delivery.Step step) {
    pending.delivery = step.next();
    switch (step.action()) {
      case Delivery.Action.Wait _ -> { }
      case Delivery.Action.Send _ -> dispatch(pending);
      case Delivery.Action.Complete(var reply) -> complete(pending, reply);
    }
  }

  private void complete(PendingRequest pending, GroupReply reply) {
    requests.remove(pending);
    pending.group.onSettled(pending);
    for (Long id : pending.delivery.open()) {
      attempts.remove(id);
    }
    pending.promise.complete(reply);
    if (pending.request.needsWindow()) {
      pending.group.windowOf(pending).leave(pending).forEach(this::dispatch);
    }
  }

  // Leaders

  private void onHeard(GroupState group, String replica) {
    LeaderBelief before = group.belief();
    group.believe(before.onHeard(replica, clock.tick()));
    if (before.isSilent() && !group.belief().isSilent()) {
      dispatchWaiting(group);
    }
  }

  private void onClaim(GroupState group, String replica, long term) {
    LeaderBelief before = group.belief();
    LeaderBelief now = before.onClaim(replica, term, clock.tick());
    group.believe(now);
    if (now.hasOtherLeaderThan(before)) {
      requests.stream().filter(pending -> pending.group == group && pending.localOwedTick.isEmpty())
          .filter(pending -> pending.delivery.wasSentToLeader()).forEach(group.waiting()::add);
    }
    dispatchWaiting(group);
  }

  private void dispatchWaiting(GroupState group) {
    List<PendingRequest> waiting = List.copyOf(group.waiting());
    group.waiting().clear();
    waiting.forEach(this::dispatch);
  }

  private void onView(ClusterView latest) {
    if (latest.version() < view.version() || latest.equals(view)) {
      return;
    }
    view.members().keySet().stream().filter(groupId -> !latest.members().containsKey(groupId)).forEach(this::onRemoved);
    ClusterView former = view;
    boolean hasSameAddresses = latest.addresses().equals(former.addresses());
    view = latest;
    flushAll(); // The new outboxes do not contain these requests.
    latest.members().forEach((groupId, members) -> {
      if (!hasSameAddresses || !members.equals(former.members().get(groupId))) {
        groups.computeIfAbsent(groupId, _ -> newGroup()).useOutboxes(outboxes(groupId, members));
      }
    });
    groups.values().forEach(this::dispatchWaiting);
    flushSoon();
  }

  /** A removed group never replies. Its callers can try another group at once. */
  private void onRemoved(String groupId) {
    GroupState group = groups.remove(groupId);
    followers.forget(groupId);
    requests.stream().filter(pending -> pending.group == group).toList().forEach(this::giveUp);
  }

  private NavigableMap<String, Outbox> outboxes(String groupId, SortedSet<String> members) {
    NavigableMap<String, Outbox> outboxes = new TreeMap<>();
    members.stream().filter(member -> !PeerId.isWitness(member)) // A witness has no answers, and must see no keys.
        .forEach(member -> view.addressOf(member).ifPresent(address -> outboxes.put(member, new Outbox(actors, address, groupId, replyTo))));
    return outboxes;
  }

  // Time

  private void onTick() {
    if (requests.isEmpty()) {
      clock.stop();
      questions.clear();
      groups.values().forEach(GroupState::onPause);
      return;
    }
    requests.stream().filter(pending -> pending.delivery.deadlineTick() <= clock.tick()).toList().forEach(this::giveUp);
    attempts.values().forEach(attempt -> noteSilence(attempt, silenceTicks));
    requests.stream().filter(pending -> pending.delivery.retryTick() <= clock.tick()).toList().forEach(this::dispatch);
    questions.values().removeIf(question -> clock.tick() - question.sentTick() >= attemptTicks);
    if (busy.stream().anyMatch(group -> group.needsLeader() && group.belief().target().isEmpty())) {
      flushSoon(); // It may be time to ask for the leader again.
    } else if (!hasTakenRequest && !requests.isEmpty()) {
      maybeSkipTicks();
    }
    hasTakenRequest = false;
  }

  private void maybeSkipTicks() {
    long dueTick = clock.tick() + MAX_SKIPPED_TICKS;
    for (PendingRequest pending : requests) {
      dueTick = Math.min(dueTick, Math.min(pending.delivery.deadlineTick(), pending.delivery.retryTick()));
    }
    for (Attempt attempt : attempts.values()) {
      dueTick = Math.min(dueTick, attempt.owedTick + silenceTicks);
    }
    if (questions.isEmpty()) {
      clock.skipUntil(dueTick);
    }
  }

  private void noteSilence(Attempt attempt, long enoughTicks) {
    GroupState group = attempt.pending.group;
    if (group.belief().isLeader(attempt.target)) {
      group.believe(group.belief().onOwedAnswer(attempt.owedTick, clock.tick(), enoughTicks));
    }
  }

  private void giveUp(PendingRequest pending) {
    // Its attempts are forgotten now. If all requests had limits below the silence timeout, a dead leader would never be noticed otherwise.
    if (pending.request.waitMillis(longQueryMillis) == longQueryMillis) {
      pending.delivery.open().stream().map(attempts::get).forEach(attempt -> noteSilence(attempt, silenceTicks / 2));
    }
    carryOut(pending, pending.delivery.giveUp(pending.group.belief()));
  }

  private void onClose() {
    closed = true;
    List.copyOf(requests).forEach(this::giveUp);
  }
}
