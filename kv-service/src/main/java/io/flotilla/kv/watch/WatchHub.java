package io.flotilla.kv.watch;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.ChangesQuery;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.watch.Inquiry.Subject;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Serves all watchers of a node or client with few parked queries, because a replica asks each of them again after each batch of commands.
 *
 * <p>A watcher's poll has one subject for each group. Equal subjects share an {@link Inquiry}. A query carries the questions of many inquiries.
 * New questions are sent at once, in one query. All queries end at the same moments, twice a second, and their open questions are then
 * sent together. So idle watchers soon share one query, and busy watchers have small ones of their own.
 */
public final class WatchHub extends AbstractMatchingBehavior<WatchHub.Command> {
  public sealed interface Command {}

  record Poll(Topic topic, WatchId after, Duration limit, BooleanSupplier isWanted, CompletableFuture<WatchReply> promise) implements Command {}

  private record Replied(Outbox outbox, List<Inquiry> asked, long sentNanos, GroupReply reply) implements Command {}

  private record UseShards(ShardMap shards) implements Command {}

  private enum Flush implements Command { INSTANCE }

  private enum Tick implements Command { INSTANCE }

  private record EndPause(Topic topic) implements Command {}

  /** A poll in progress. It has one subject for each group of its topic. */
  private static final class Waiter {
    private final Poll poll;
    private final long deadlineNanos;
    private WatchId position;
    private List<Subject> subjects = List.of();

    Waiter(Poll poll, long nowNanos) {
      this.poll = poll;
      this.deadlineNanos = nowNanos + poll.limit.toNanos();
      this.position = poll.after;
    }

    /** The node's limit of watchers no longer counts a poll whose client has gone, so such polls must not pile up. */
    boolean isOver(long nowNanos) {
      return nowNanos - deadlineNanos >= 0 || !poll.isWanted.getAsBoolean();
    }
  }

  /** The inquiries for one group that are not in a query. */
  private static final class Outbox {
    private final Deque<Inquiry> unsent = new ArrayDeque<>();
    private int queries;
  }

  private static final Duration TICK = Duration.ofMillis(50);
  private static final Duration PERIOD = Duration.ofMillis(500);
  private static final Duration PAUSE = Duration.ofMillis(10);
  /** The watchers of a larger answer get no pause. Otherwise they could fall behind. */
  private static final long MAX_PAUSING_BYTES = 128 * 1024;
  /** For each group. Limits the memory of the replies. */
  private static final int MAX_QUERIES = 64;
  private static final long QUERY_BYTES = 128 * 1024;
  /** Each event has its own id. So a page has fewer events if the ids are long. */
  private static final long PAGE_ID_BYTES = 2 << 20;

  private final TimerScheduler<Command> timers;
  private final GroupClient groups;
  private final RaftClock clock;
  private final AtomicInteger parkedQueries;
  private final Set<Waiter> waiters = new LinkedHashSet<>();
  /** Has an entry for each inquiry, even if its waiters have left. */
  private final Map<Subject, Set<Waiter>> bySubject = new HashMap<>();
  private final Map<String, Outbox> outboxes = new TreeMap<>();
  /** The busy topics, with their inquiries that wait for the end of the pause. */
  private final Map<Topic, List<Inquiry>> paused = new HashMap<>();
  private final UnclaimedAnswers unclaimed = new UnclaimedAnswers();
  private ShardMap shards;
  private boolean isFlushing;

  private WatchHub(ActorContext<Command> context, TimerScheduler<Command> timers, GroupClient groups, ClusterDirectory directory, RaftClock clock,
      AtomicInteger parkedQueries) {
    super(context);
    context.setLoggerName(WatchHub.class);
    this.timers = timers;
    this.groups = groups;
    this.clock = clock;
    this.parkedQueries = parkedQueries;
    this.shards = directory.latest().shards();
    ActorRef<Command> self = context.getSelf();
    directory.follow(view -> self.tell(new UseShards(view.shards())));
  }

  static Behavior<Command> create(GroupClient groups, ClusterDirectory directory, RaftClock clock, AtomicInteger parkedQueries) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> new WatchHub(context, timers, groups, directory, clock, parkedQueries)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Poll poll -> enter(new Waiter(poll, clock.nanos()));
      case Replied replied -> onReplied(replied);
      case UseShards(var latest) -> onShards(latest);
      case Flush _ -> onFlush();
      case Tick _ -> onTick();
      case EndPause(var topic) -> paused.remove(topic).forEach(this::sendSoon);
    }
    if (!waiters.isEmpty() && !timers.isTimerActive(Tick.INSTANCE)) {
      timers.startSingleTimer(Tick.INSTANCE, TICK);
    }
    return this;
  }

  private void enter(Waiter waiter) {
    Topic topic = waiter.poll.topic;
    waiter.subjects = shards.byGroup(topic.range()).entrySet().stream()
        .map(group -> new Subject(group.getKey(), topic, waiter.position.within(group.getValue()))).toList();
    for (Subject subject : waiter.subjects) {
      Optional<ChangesQuery.Answer> answer = unclaimed.take(subject);
      if (answer.isPresent()) {
        deliver(waiter, replyOf(waiter.position, answer.get()));
        return;
      }
    }
    waiters.add(waiter);
    waiter.subjects.forEach(subject -> bySubject.computeIfAbsent(subject, this::beginInquiry).add(waiter));
  }

  private Set<Waiter> beginInquiry(Subject subject) {
    if (paused.containsKey(subject.topic())) {
      paused.get(subject.topic()).add(new Inquiry(subject));
    } else {
      sendSoon(new Inquiry(subject));
    }
    return new LinkedHashSet<>();
  }

  private void sendSoon(Inquiry inquiry) {
    outboxes.computeIfAbsent(inquiry.subject().group(), _ -> new Outbox()).unsent.add(inquiry);
    flushSoon();
  }

  private void leave(Waiter waiter) {
    waiters.remove(waiter);
    waiter.subjects.stream().map(bySubject::get).filter(Objects::nonNull).forEach(others -> others.remove(waiter));
  }

  private void flushSoon() {
    if (!isFlushing) {
      isFlushing = true;
      getContext().getSelf().tell(Flush.INSTANCE);
    }
  }

  private void onFlush() {
    isFlushing = false;
    outboxes.forEach((group, outbox) -> {
      outbox.unsent.removeIf(inquiry -> !inquiry.isPartlyAnswered() && bySubject.remove(inquiry.subject(), Set.of())); // Its waiters have left.
      while (!outbox.unsent.isEmpty() && outbox.queries < MAX_QUERIES) {
        send(group, outbox);
      }
    });
    outboxes.values().removeIf(outbox -> outbox.queries == 0);
  }

  private void send(String group, Outbox outbox) {
    List<Inquiry> asked = new ArrayList<>();
    for (long bytes = 0; bytes < QUERY_BYTES && !outbox.unsent.isEmpty(); bytes += asked.getLast().subject().after().sizeBytes()) {
      asked.add(outbox.unsent.remove());
    }
    outbox.queries++;
    parkedQueries.incrementAndGet();
    long nowNanos = clock.nanos();
    byte[] query = KvQuery.CODEC.encode(new ChangesQuery(asked.stream().map(Inquiry::question).toList()));
    getContext().pipeToSelf(groups.send(new GroupRequest(group, GroupRequest.Kind.LONG_UNCONFIRMED_QUERY, query, untilEndOfPeriod(nowNanos), true)),
        (reply, _) -> new Replied(outbox, asked, nowNanos, reply));
  }

  /** At least half a period, so that the query has time for its reply. */
  private static Duration untilEndOfPeriod(long nowNanos) {
    Duration left = PERIOD.minusNanos(Math.floorMod(nowNanos, PERIOD.toNanos()));
    return left.compareTo(PERIOD.dividedBy(2)) < 0 ? left.plus(PERIOD) : left;
  }

  private void onReplied(Replied replied) {
    replied.outbox.queries--;
    parkedQueries.decrementAndGet();
    Map<Integer, ChangesQuery.Answer> answers = answersOf(replied.reply);
    for (int i = 0; i < replied.asked.size(); i++) {
      Inquiry inquiry = replied.asked.get(i);
      Optional.ofNullable(answers.get(i)).flatMap(inquiry::onAnswer)
          .ifPresentOrElse(answer -> onAnswer(inquiry.subject(), answer), () -> replied.outbox.unsent.add(inquiry));
    }
    // A query that fails at once is repeated only at the next tick.
    if (!answers.isEmpty() || clock.nanos() - replied.sentNanos > TICK.toNanos()) {
      flushSoon();
    }
  }

  private Map<Integer, ChangesQuery.Answer> answersOf(GroupReply reply) {
    try {
      return reply instanceof GroupReply.Answered(var result) ? ChangesQuery.Reply.CODEC.decode(result).answers() : Map.of();
    } catch (MalformedException e) {
      getContext().getLog().error("Cannot read the changes from a replica, which may run another version: {}", e.getMessage());
      return Map.of();
    }
  }

  private void onAnswer(Subject subject, ChangesQuery.Answer answer) {
    maybePause(subject.topic(), answer);
    Set<Waiter> answered = bySubject.remove(subject);
    if (answered.isEmpty()) {
      unclaimed.keep(subject, answer);
    }
    Map<WatchId, WatchReply> byPosition = new HashMap<>();
    for (Waiter waiter : answered) {
      leave(waiter);
      deliver(waiter, byPosition.computeIfAbsent(waiter.position, position -> replyOf(position, answer)));
    }
  }

  /** After an answer with several revisions, the next question waits. Otherwise each batch of writes would cost a query for each busy topic. */
  private void maybePause(Topic topic, ChangesQuery.Answer answer) {
    if (answer instanceof ChangesQuery.Changes(var entries, _, _, _, _) && !entries.isEmpty() && entries.getFirst().revision() < entries.getLast().revision()
        && entries.stream().mapToLong(HistoryEntry::sizeBytes).sum() < MAX_PAUSING_BYTES && paused.putIfAbsent(topic, new ArrayList<>()) == null) {
      timers.startSingleTimer(new EndPause(topic), PAUSE);
    }
  }

  private WatchReply replyOf(WatchId position, ChangesQuery.Answer answer) {
    return switch (answer) {
      case KvReply.HistoryLost lost -> new WatchReply.Refused(lost);
      case ChangesQuery.Changes(var entries, var ranges, var upTo, _, var ageMillis) -> {
        Map<Long, List<HistoryEntry>> byRevision =
            entries.stream().collect(Collectors.groupingBy(HistoryEntry::revision, LinkedHashMap::new, Collectors.toList()));
        List<WatchEvent> events = byRevision.keySet().stream().limit(1 + PAGE_ID_BYTES / position.sizeBytes())
            .map(revision -> eventOf(byRevision.get(revision), position.advance(ranges, revision))).toList();
        WatchId next = events.size() < byRevision.size() ? events.getLast().id() : position.advance(ranges, upTo);
        yield new WatchReply.Page(events, next, clock.nanos() - TimeUnit.MILLISECONDS.toNanos(ageMillis));
      }
    };
  }

  private static WatchEvent eventOf(List<HistoryEntry> entries, WatchId id) {
    return new WatchEvent(entries.getFirst().revision(), entries.stream().map(HistoryEntry::change).toList(), id, entries.getFirst().transaction());
  }

  /** A page without events only moves the waiter forward. */
  private void deliver(Waiter waiter, WatchReply reply) {
    if (reply instanceof WatchReply.Page page && page.events().isEmpty()) {
      waiter.position = page.next();
      enter(waiter);
    } else {
      waiter.poll.promise.complete(reply);
    }
  }

  private void onShards(ShardMap latest) {
    if (!latest.equals(shards)) {
      shards = latest;
      for (Waiter waiter : List.copyOf(waiters)) {
        leave(waiter);
        enter(waiter);
      }
    }
  }

  private void onTick() {
    long nowNanos = clock.nanos();
    for (Waiter waiter : waiters.stream().filter(waiter -> waiter.isOver(nowNanos)).toList()) {
      leave(waiter);
      waiter.poll.promise.complete(WatchReply.Page.empty(waiter.position));
    }
    onFlush();
  }
}
