package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.A;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.B;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.COMMITS;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.PREPARES;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.TO_G2;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.get;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.Level;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Topic;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The anomalies that transactions must prevent, and their interplay with sessions, moves, leases and watches. */
public final class TransactionScenarios {
  private static final byte[] VALUE = {1};
  private static final SessionStamp STAMP = new SessionStamp(new UUID(1, 2), 0);

  private TransactionScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        TransactionStory.of("TX1", "NoWriteSkew", 3, TransactionScenarios::writeSkew),
        TransactionStory.of("TX2", "NoFracturedRead", 3, TransactionScenarios::fracturedRead),
        TransactionStory.of("TX3", "LatePrepare", 3, TransactionScenarios::latePrepare),
        TransactionStory.of("TX4", "PlainRequestsWaitForLocks", 3, TransactionScenarios::plainRequests),
        TransactionStory.of("TX5", "SplitAndMoveBeforeCommit", 3, TransactionScenarios::splitAndMove),
        TransactionStory.of("TX6", "VotesSurviveSnapshots", 3, TransactionScenarios::snapshots),
        TransactionStory.of("TX7", "LocksOutlastTheDeadline", 5, TransactionScenarios::longOutage),
        TransactionStory.of("TX8", "CopiesGetOneAnswer", 3, TransactionScenarios::copies),
        TransactionStory.of("TX9", "GroupIsRemovedAfterItsCommit", 5, TransactionScenarios::removedGroup),
        TransactionStory.of("TX10", "SlowTransactionIsNotStarved", 3, TransactionScenarios::starvation),
        TransactionStory.of("TX11", "BranchesRefusalsAndEvents", 3, TransactionScenarios::branches),
        TransactionStory.of("TX12", "TransactionTakesOneRound", 4, TransactionScenarios::oneRound),
        TransactionStory.of("TX13", "LateAbortChangesNothing", 3, TransactionScenarios::lateAbort),
        TransactionStory.of("TX14", "NewLeaseExistsWithTheAnswer", 3, TransactionScenarios::newLease),
        TransactionStory.of("TX15", "DeadGroupLocksNoFurtherKeys", 5, TransactionScenarios::deadGroup),
        TransactionStory.of("TX16", "RerunWithoutWriteEndsItsReservation", 3, TransactionScenarios::rerunWithoutWrite),
        TransactionStory.of("TX17", "StampBelongsToOneWrite", 3, TransactionScenarios::reusedStamp),
        TransactionStory.of("TX18", "CopiesGetOneAnswerAtTheFloor", 3, Level.FLOOR, TransactionScenarios::copies));
  }

  private static KvRequest.Put put(String key, Lifetime lifetime) {
    return new KvRequest.Put(Key.of(key), VALUE, KvRequest.Condition.ALWAYS, lifetime);
  }

  private static Check hasVersion(String key, long version) {
    return new Check.KeyIs(Key.of(key), new KvRequest.Condition.VersionIs(version));
  }

  private static void writeSkew(TransactionStory story) {
    overtake(story, PREPARES, new Batch(List.of(get(A), story.history.append(B))), new Batch(List.of(get(B), story.history.append(A))));
  }

  private static void fracturedRead(TransactionStory story) {
    overtake(story, _ -> true, new Batch(List.of(get(A), get(B))), story.appendToBoth());
  }

  /** Sends the second batch when the first has reached g1, but not g2. */
  private static void overtake(TransactionStory story, Predicate<GroupRequest> delayed, Batch first, Batch second) {
    story.gate.hold(delayed.and(TO_G2));
    CompletionStage<KvReply> slow = story.record(story.gated, first);
    story.reachGate();
    CompletionStage<KvReply> fast = story.record(story.other(), second);
    story.shards.advance(100);
    story.gate.open();
    story.expectApplied(slow);
    story.expectApplied(fast);
  }

  /** The transaction is aborted, so no session has a reply that would stop the copies. */
  private static void latePrepare(TransactionStory story) {
    story.gate.hold(PREPARES.and(TO_G2));
    var _ = story.record(story.gated, story.appendToBoth());
    story.reachGate();
    story.settle();
    for (int second = 0; second < 13; second++) {
      story.gate.repeatPrepares();
      story.shards.advance(1_000);
    }
    story.expectVersion(1, A, B);
  }

  private static void plainRequests(TransactionStory story) {
    CoordinationClient other = story.other();
    HeldLock lock = story.await(other.lock(A + "lock", story.await(other.lease(A, Duration.ofMinutes(1)))));
    story.gate.hold(COMMITS);
    story.expectApplied(story.record(story.gated,
        Batch.when(hasVersion(A + "read", 0), new Check.RangeIs(KeyRange.prefix(A + "range/"), 0, 0), lock.check()).then(story.history.append(B))));
    List<CompletableFuture<KvReply>> waiting = Stream.of(other.put(A + "read", VALUE), other.put(A + "range/new", VALUE), other.get(B), lock.release(),
        story.record(other, new Batch(List.of(story.history.append(B))))).map(CompletionStage::toCompletableFuture).toList();
    story.expectReply(other.get(A + "read"), KvReply.NotFound.class);
    story.expectReply(other.execute(new KvRequest.Get(Key.of(B), KvRequest.Consistency.STALE)), KvReply.Found.class);
    story.shards.advance(100);
    require(waiting.stream().noneMatch(CompletableFuture::isDone), "Contract", "a request has ignored a lock");
    story.gate.open();
    story.shards.advance(100);
    require(waiting.stream().allMatch(CompletableFuture::isDone), "Locks end", "a request still waits after the commit");
    story.expectVersion(3, B);
  }

  private static void splitAndMove(TransactionStory story) {
    String third = "03";
    Batch batch = story.appendToBoth();
    story.history.begin(batch);
    story.gate.hold(COMMITS);
    story.expectApplied(story.gated.execute(batch.then(batch.operations().getFirst(), batch.operations().getLast(), put(third, Lifetime.PERMANENT))));
    story.split(third);
    story.await(story.move(B, "g1"));
    story.shards.expect(() -> !story.shards.isMoving(), "the move does not end");
    story.expectVersion(2, A, B);
    story.expectVersion(1, third);
  }

  private static void snapshots(TransactionStory story) {
    story.gate.hold(COMMITS);
    story.expectApplied(story.record(story.gated, story.appendToBoth()));
    IntStream.range(0, 60).forEach(_ -> story.other().put(A + "filler", new byte[1_000]));
    story.shards.advance(200);
    story.world.nodes().forEach(Node::crash);
    story.world.nodes().forEach(Node::start);
  }

  /** Meanwhile, the lease of a waiting write reaches its deadline, and other requests time out. */
  private static void longOutage(TransactionStory story) {
    LeaseId lease = ((KvReply.Granted) story.await(story.other().execute(new KvRequest.Grant(Key.of(A), new Lifetime.Ttl(KvLimits.MIN_TTL))))).lease();
    story.gate.hold(COMMITS);
    story.expectApplied(story.gated.execute(new Batch(List.of(get(A), put(A + "leased", new Lifetime.Leased(lease)), put(B + "new", Lifetime.PERMANENT)))));
    story.withoutMajorityOfG2(() -> {
      story.expectReply(story.record(story.other(), new Batch(List.of(story.history.append(A)))), KvReply.Unavailable.class);
      story.expectReply(story.other().execute(new KvRequest.Delete(Key.of(A), new KvRequest.Condition.Absent()), STAMP), KvReply.OutcomeUnknown.class);
      story.expectReply(story.other().get(A + "leased"), KvReply.Unavailable.class);
    });
    story.settle();
    story.expectVersion(1, B + "new");
    story.expectReply(story.other().get(A + "leased"), KvReply.NotFound.class);
  }

  private static void copies(TransactionStory story) {
    Batch early = Batch.when(hasVersion(A, 2)).then(put(B + "never", Lifetime.PERMANENT));
    KvReply refusal = story.await(story.gated.execute(early, STAMP));
    story.expectApplied(story.record(story.other(), story.appendToBoth()));
    expectSameAnswer(story, early, STAMP, refusal);

    SessionStamp next = new SessionStamp(STAMP.sessionId(), 1);
    Batch ranged = Batch.when(new Check.RangeIs(new KeyRange("03", "05"), 0, 0)).then(put(A + "once", Lifetime.PERMANENT));
    story.gate.hold(COMMITS);
    KvReply applied = story.await(story.gated.execute(ranged, next));
    story.split("04");
    story.shards.advance(50);
    expectSameAnswer(story, ranged, next, applied);
    story.expectReply(story.other().execute(ranged), KvReply.Invalid.class);
    story.expectReply(story.other().execute(early, STAMP), KvReply.SequenceSuperseded.class);
  }

  /** The first batch is prepared across a restart from snapshots. Its retries find its keys in two groups, and then in one. */
  private static void reusedStamp(TransactionStory story) {
    Batch first = new Batch(List.of(put(A + "first", Lifetime.PERMANENT), put(B + "first", Lifetime.PERMANENT)));
    story.gate.hold(COMMITS);
    KvReply applied = story.await(story.gated.execute(first, STAMP));
    IntStream.range(0, 60).forEach(i -> story.other().put((i % 2 == 0 ? A : B) + "filler", new byte[1_000]));
    story.shards.advance(200);
    story.world.nodes().forEach(Node::crash);
    story.world.nodes().forEach(Node::start);
    story.settle();
    expectOnlyRetry(story, first, applied);

    story.cluster.expectDone(ShardStory.LIMIT, () -> story.move(B, "g1"));
    story.shards.expect(() -> !story.shards.isMoving(), "the move does not end");
    expectOnlyRetry(story, first, applied);

    SessionStamp next = new SessionStamp(STAMP.sessionId(), 1);
    KvReply written = story.await(story.other().execute(put(B + "single", Lifetime.PERMANENT), next));
    story.cluster.expectDone(ShardStory.LIMIT, () -> story.move(B, "g2"));
    story.shards.expect(() -> !story.shards.isMoving(), "the move does not end");
    expectSameAnswer(story, put(B + "single", Lifetime.PERMANENT), next, written);
    expectRefused(story, put(B + "other", Lifetime.PERMANENT), next);
  }

  private static void expectOnlyRetry(TransactionStory story, Batch first, KvReply applied) {
    expectSameAnswer(story, first, STAMP, applied);
    expectRefused(story, put(A + "other", Lifetime.PERMANENT), STAMP);
    expectRefused(story, new Batch(List.of(put(A + "first", Lifetime.PERMANENT), put(B + "other", Lifetime.PERMANENT))), STAMP);
    Check acrossShards = new Check.RangeIs(new KeyRange("00", "03"), 0, 0);
    expectRefused(story, Batch.when(acrossShards).then(put(A + "other", Lifetime.PERMANENT)), STAMP);
  }

  private static void expectRefused(TransactionStory story, KvRequest.Write write, SessionStamp used) {
    KvReply reply = story.await(story.other().execute(write, used));
    require(reply instanceof KvReply.Conflict, "Once only", "another write with a used stamp gets %s", reply);
  }

  private static void expectSameAnswer(TransactionStory story, KvRequest.Write write, SessionStamp stamp, KvReply first) {
    KvReply second = story.await(story.other().execute(write, stamp));
    require(second.equals(first), "Once only", "one copy gets %s, and another %s", first, second);
  }

  /** The prepared part in g2 needs the vote of g1, so g1 must stay until g2 is back. */
  private static void removedGroup(TransactionStory story) {
    story.shards.executeAll(Stream.of(new RegistryCommand.AddGroup("g3", new TreeSet<>(List.of("n1", "n2", "n3")), "story", true)));
    story.gate.hold(COMMITS.and(TO_G2));
    story.expectApplied(story.record(story.gated, story.appendToBoth()));
    story.withoutMajorityOfG2(() -> {
      story.cluster.expectDone(ShardStory.LIMIT, () -> story.move(A, "g3"));
      story.shards.advance(3_000);
      story.await(story.shards.changes().execute(new RegistryCommand.RemoveGroup("g1")));
      story.shards.advance(3_000);
    });
    story.shards.expect(() -> !story.shards.isMoving(), "the move does not end");
  }

  private static void starvation(TransactionStory story) {
    CompletableFuture<Outcome<Boolean>> slow = new CompletableFuture<>();
    IntStream.range(0, 3).forEach(_ -> story.shards.go(() -> {
      while (!slow.isDone()) {
        story.expectApplied(story.record(story.other(), story.appendToBoth()));
        story.shards.advance(30);
      }
    }));
    story.shards.go(() -> slow.complete(story.transactions(story.gated).run(transaction -> {
      boolean hasBoth = transaction.get(A).isPresent() && transaction.get(B).isPresent();
      story.shards.advance(50);
      return hasBoth;
    })));
    require(story.world.kernel().until(slow::isDone, Duration.ofSeconds(2)) && slow.join() instanceof Outcome.Committed, "Locks end",
        "faster transactions keep overtaking the oldest one");
    story.shards.end();
  }

  private static void branches(TransactionStory story) {
    CoordinationClient client = story.other();
    List<WatchEvent> events = new ArrayList<>();
    story.await(client.watch(Topic.prefix(""), events::add));
    Batch failing = Batch.when(hasVersion(A, 1), hasVersion(B, 7)).then(put(A + "then", Lifetime.PERMANENT));
    KvReply check = story.await(client.execute(failing));
    KvReply condition = story.await(client.execute(new Batch(List.of(put(A + "then", Lifetime.PERMANENT),
        new KvRequest.Delete(Key.of(B), new KvRequest.Condition.Absent())))));
    require(check instanceof KvReply.CheckFailed(var index, var version, _) && index == 1 && version == 1
        && condition instanceof KvReply.ConditionFailed failed && failed.failedWrite() == 1, "Contract", "wrong refusals: %s, %s", check, condition);
    story.gate.hold(COMMITS);
    story.expectApplied(story.gated.execute(failing.orElse(put(B + "else", new Lifetime.Ttl(KvLimits.MIN_TTL)), put(A + "else", Lifetime.PERMANENT))));
    story.expectVersion(1, A + "else", B + "else");
    story.shards.advance(1_500);
    story.expectReply(client.get(A + "then"), KvReply.NotFound.class);
    List<Optional<UUID>> ids = events.stream().map(WatchEvent::transaction).toList();
    require(ids.getFirst().isPresent() && ids.equals(List.of(ids.getFirst(), ids.getFirst(), Optional.empty())), "Contract",
        "each group should have one event with the transaction's id, followed by the expiry: %s", ids);
  }

  private static void oneRound(TransactionStory story) {
    story.world.network().setConditions(new LinkConditions(Delay.millis(10, 10), Delay.millis(10, 10), 0, 0, 0, 0));
    long plainNanos = Math.max(medianNanos(story, A), medianNanos(story, B));
    long bothNanos = medianNanos(story, A, B);
    story.world.event("a transaction takes %d microseconds, and the slower write %d", bothNanos / 1_000, plainNanos / 1_000);
    require(bothNanos <= plainNanos * 11 / 10, "Contract", "a transaction takes %d ns, and a write %d ns", bothNanos, plainNanos);
  }

  private static long medianNanos(TransactionStory story, String... keys) {
    int runs = 9;
    return LongStream.range(0, runs).map(_ -> {
      story.shards.advance(100 + story.world.random().nextInt(50));
      long startedNanos = story.world.nowNanos();
      story.expectApplied(story.record(story.gated, new Batch(Stream.of(keys).map(story.history::append).toList())));
      return story.world.nowNanos() - startedNanos;
    }).sorted().toArray()[runs / 2];
  }

  private static void newLease(TransactionStory story) {
    story.gate.hold(COMMITS);
    KvReply reply = story.await(story.gated.execute(new Batch(List.of(put(A + "new", new Lifetime.Ttl(Duration.ofMinutes(1))), get(B)))));
    Lifetime.Leased leased = new Lifetime.Leased(((KvReply.Written) ((KvReply.BatchApplied) reply).replies().getFirst()).newLease().orElseThrow());
    List<KvReply> replies = story.await(Asks.gather(Stream.concat(Stream.of(story.other().keepAlive(leased.lease())),
        Stream.<KvRequest>of(put(A + "1", leased), new Batch(List.of(put(A + "2", leased))), new KvRequest.InspectLease(leased.lease()),
            new KvRequest.Join(Key.of(A), leased, 1, VALUE, false), new KvRequest.GetPlace(Key.of(A), leased.lease())).map(story.other()::execute))));
    require(!replies.contains(new KvReply.NoLease()), "Contract", "the lease of an answered transaction does not exist: %s", replies);
  }

  private static void deadGroup(TransactionStory story) {
    story.withoutMajorityOfG2(() -> {
      story.shards.advance(2_000);
      story.expectReply(story.gated.get(B), KvReply.Unavailable.class);
      story.expectReply(story.record(story.gated, story.appendToBoth()), KvReply.Unavailable.class);
      CompletionStage<KvReply> second = story.record(story.gated, story.appendToBoth());
      story.shards.advance(100);
      require(!story.cluster.votes().hasLocks(), "Locks end", "a client locks keys although it knows that the other group is dead");
      story.expectReply(second, KvReply.Unavailable.class);
    });
  }

  private static void lateAbort(TransactionStory story) {
    story.gate.hold(COMMITS.and(TO_G2));
    story.expectApplied(story.record(story.gated, story.appendToBoth()));
    story.reachGate();
    story.shards.sendLate("g1", new VoteCommand.Abort(story.gate.lastPrepare().parts().getFirst(), false));
  }

  /** Two runs meet a conflict, and the second one reserves the key. The third run only reads it. */
  private static void rerunWithoutWrite(TransactionStory story) {
    AtomicInteger runs = new AtomicInteger();
    String key = A + "contested";
    story.transactions(story.gated).run(transaction -> {
      transaction.get(key);
      if (runs.incrementAndGet() < 3) {
        story.expectReply(story.other().execute(put(key, Lifetime.PERMANENT)), KvReply.Written.class);
        transaction.put(key, VALUE);
      }
      return true;
    });
    long endedNanos = story.world.nowNanos();
    story.expectReply(story.other().execute(put(key, Lifetime.PERMANENT)), KvReply.Written.class);
    Duration waited = Duration.ofNanos(story.world.nowNanos() - endedNanos);
    require(runs.get() == 3 && waited.toMillis() < 200, "Locks end", "after %d runs, a write has waited for %s", runs.get(), waited);
  }
}
