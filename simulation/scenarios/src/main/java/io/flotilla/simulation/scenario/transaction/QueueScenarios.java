package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.A;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.B;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.COMMITS;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.get;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transaction;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transactions that want the same keys: what they cost, and that each gets its turn. */
public final class QueueScenarios {
  private static final byte[] VALUE = {1};
  /** Less than the time after which a waiter renews its claim. */
  private static final Duration IN_ORDER = Duration.ofMillis(240);

  private QueueScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        TransactionStory.of("TQ1", "ContendedTransactTakesFewEntries", 3, QueueScenarios::transactsOfOneClient),
        TransactionStory.of("TQ2", "BatchesWaitInTheirClient", 3, QueueScenarios::batchesOfOneClient),
        TransactionStory.of("TQ3", "ManyClientsDoNotPoll", 3, QueueScenarios::manyClients),
        TransactionStory.of("TQ4", "WrongClockStarvesNoClient", 3, QueueScenarios::wrongClocks),
        TransactionStory.of("TQ6", "WaitersOutlastElectionAndMove", 4, QueueScenarios::electionAndMove),
        TransactionStory.of("TQ7", "DeadWaiterBlocksBriefly", 3, QueueScenarios::deadWaiter),
        TransactionStory.of("TQ8", "WaitersForADeadGroupBlockBriefly", 5, QueueScenarios::deadGroup),
        TransactionStory.of("TQ9", "GivenUpRunIsNeverApplied", 3, QueueScenarios::givenUpRun),
        TransactionStory.of("TQ10", "SlowRunKeepsItsValues", 3, QueueScenarios::slowRun),
        TransactionStory.of("TQ11", "OutdatedReadIsNotReturned", 3, QueueScenarios::outdatedRead),
        TransactionStory.of("TQ12", "AddsInOneGroupNeedNoTurns", 3, QueueScenarios::addsInOneGroup),
        TransactionStory.of("TQ13", "ClientsAreServedInOrder", 3, QueueScenarios::orderOfArrival),
        TransactionStory.of("TQ14", "TransactOutlastsTheRequestTimeout", 5, QueueScenarios::longLock),
        TransactionStory.of("TQ15", "StuckReadersLeaveRoomForOthers", 5, QueueScenarios::stuckReaders),
        TransactionStory.of("TQ16", "TooManyWaitersPause", 3, QueueScenarios::tooManyWaiters),
        TransactionStory.withForwarding("TQ17", "HotKeysOfAllNodesShareOneQueue", 3, QueueScenarios::oneCoordinator),
        TransactionStory.withForwarding("TQ18", "ForwardedBatchIsAppliedOnce", 4, QueueScenarios::lostCoordinator),
        TransactionStory.of("TQ19", "TurnsOutlastSlowSyncs", 3, QueueScenarios::slowSyncs),
        TransactionStory.of("TQ20", "BusyGroupsShareSlowSyncs", 3, QueueScenarios::sharedSyncs));
  }

  private static void transactsOfOneClient(TransactionStory story) {
    HotAccounts accounts = new HotAccounts(story);
    accounts.transact(accounts.newClient("n1"), 24);
    accounts.end(100, 7, IN_ORDER);
  }

  /** The batch that needs all accounts would never find them free by chance. */
  private static void batchesOfOneClient(TransactionStory story) {
    HotAccounts accounts = new HotAccounts(story);
    KvClient client = accounts.newClient("n1");
    accounts.sendBatches(client, 24);
    accounts.await(20);
    expectWithin(story, 50, client.execute(accounts.lockAll()), "a batch with all accounts");
    accounts.end(50, 4.5, IN_ORDER);
  }

  /** A round takes longer than the shortest limit of a turn. If the turns expired, the batches would compete in the groups, and time out. */
  private static void slowSyncs(TransactionStory story) {
    HotAccounts accounts = new HotAccounts(story);
    KvClient client = story.gated;
    story.world.slowAllSyncs(400);
    story.expectApplied(client.execute(accounts.lockAll()));
    story.gate.hold(request -> request.kind() == GroupRequest.Kind.LONG_UNCONFIRMED_QUERY);
    List<CompletionStage<KvReply>> calls = Stream.generate(() -> client.execute(accounts.lockAll())).limit(4).toList();
    CompletableFuture<Void> all = CompletableFuture.allOf(calls.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture[]::new));
    story.shards.expect(() -> all.isDone() || story.gate.isHolding(), "the batches do not end");
    require(!story.gate.isHolding(), "Contract", "a batch has lost its turn, and waits in a group");
    calls.forEach(story::expectApplied);
    story.gate.open();
    story.world.nodes().forEach(node -> node.slowdowns().endAll());
  }

  /** A transaction holds its keys for one write. That write waits for the sync in progress and for its own, but for no third one. */
  private static void sharedSyncs(TransactionStory story) {
    int syncMillis = 200;
    story.world.slowAllSyncs(syncMillis);
    List<CompletableFuture<Long>> waits = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      long startedNanos = story.world.nowNanos();
      waits.add(story.gated.execute(new Batch(List.of(HotAccounts.touch((i % 2 == 0 ? A : B) + i))))
          .thenApply(_ -> story.world.nowNanos() - startedNanos).toCompletableFuture());
      story.shards.advance(45);
    }
    Duration median = Duration.ofNanos(waits.stream().map(story::await).sorted().toList().get(waits.size() / 2));
    require(median.toMillis() <= 2.5 * syncMillis, "Contract", "the median write takes %s", median);
    story.world.nodes().forEach(node -> node.slowdowns().endAll());
  }

  private static void orderOfArrival(TransactionStory story) {
    story.gate.hold(COMMITS);
    story.expectApplied(story.record(story.gated, story.appendToBoth()));
    List<Integer> arrivals = IntStream.range(0, 6).boxed().toList();
    List<Integer> answers = new ArrayList<>();
    for (int number : arrivals) {
      KvClient client = story.cluster.newClient("n" + (1 + number % 3), story.cluster.groups("n" + (1 + number % 3)));
      var _ = story.record(client, story.appendToBoth()).thenRun(() -> answers.add(number));
      story.shards.advance(20);
    }
    story.gate.open();
    story.shards.advance(100);
    require(answers.equals(arrivals), "Contract", "the clients are answered in the order %s", answers);
  }

  /** A refused attempt takes up to three entries, and the successful one four. Few transfers are refused twice. */
  private static void manyClients(TransactionStory story) {
    HotAccounts accounts = onSlowLinks(story);
    IntStream.range(0, 12).forEach(number -> accounts.sendBatches(accounts.newClient("n" + (1 + number % 3)), 1));
    accounts.end(80, 8, IN_ORDER);
  }

  private static void wrongClocks(TransactionStory story) {
    HotAccounts accounts = onSlowLinks(story);
    story.world.node("n2").jumpWallClock(Duration.ofHours(-1));
    story.world.node("n3").jumpWallClock(Duration.ofHours(1));
    accounts.sendBatches(accounts.newClient("n2"), 16);
    accounts.transact(accounts.newClient("n1"), 1);
    accounts.sendBatches(accounts.newClient("n3"), 1);
    story.shards.advance(1_000);
    accounts.end(1, 7, Duration.ofMillis(900));
  }

  private static void electionAndMove(TransactionStory story) {
    HotAccounts accounts = onSlowLinks(story);
    accounts.transact(accounts.newClient("n1"), 4);
    accounts.sendBatches(accounts.newClient("n1"), 4);
    accounts.await(10);
    Node leader = story.world.node(story.cluster.leader("g2").orElseThrow());
    leader.crash();
    accounts.await(20);
    leader.start();
    story.await(story.move(B, "g1"));
    story.shards.expect(() -> story.shards.groupOf(B).equals("g1"), "the move does not get its turn");
    accounts.end(10, 15, Duration.ofSeconds(4));
  }

  private static void oneCoordinator(TransactionStory story) {
    long competingNanos = timeOfTransfers(story, story.cluster::client);
    long forwardedNanos = timeOfTransfers(story, story::forwarding);
    require(forwardedNanos * 3 < competingNanos * 2, "Contract", "transfers take %d ns with forwarding, and %d without", forwardedNanos, competingNanos);
  }

  private static long timeOfTransfers(TransactionStory story, Function<String, KvClient> clients) {
    HotAccounts accounts = onSlowLinks(story);
    List.of("n1", "n2", "n3").forEach(node -> accounts.sendBatches(clients.apply(node), 6));
    accounts.await(36);
    long startedNanos = story.world.nowNanos();
    accounts.await(45);
    long nanos = story.world.nowNanos() - startedNanos;
    accounts.end(1, 0, Duration.ofSeconds(2));
    return nanos;
  }

  /** The coordinator n1 first loses its answers to n4, so that both send the same batches. Then it is cut off with copies in its queue. */
  private static void lostCoordinator(TransactionStory story) {
    Node coordinator = story.world.node("n1");
    Runnable burst = () -> Stream.of("n2", "n3", "n4", "n4").map(story::forwarding).map(client -> story.record(client, story.appendToBoth()))
        .toList().forEach(story::await);
    List<Runnable> faults = List.of(() -> story.world.network().cut(coordinator, story.world.node("n4")),
        () -> story.world.network().disconnect(coordinator));
    for (Runnable fault : faults) {
      IntStream.range(0, 3).forEach(_ -> burst.run());
      story.world.after(Duration.ofMillis(story.world.random().nextInt(1, 20)), fault);
      IntStream.range(0, 3).forEach(_ -> burst.run());
      story.shards.advance(1_500);
      story.expectApplied(story.record(story.forwarding("n2"), story.appendToBoth()));
      story.world.network().reconnect(coordinator);
      story.world.network().heal();
      story.shards.advance(1_500);
    }
  }

  /** A second has fewer transfers then, and so it is cheaper to simulate. */
  private static HotAccounts onSlowLinks(TransactionStory story) {
    story.world.network().setConditions(new LinkConditions(Delay.millis(2, 2), Delay.millis(2, 2), 0, 0, 0, 0));
    return new HotAccounts(story);
  }

  private static void deadWaiter(TransactionStory story) {
    story.gate.hold(COMMITS);
    story.expectApplied(story.record(story.gated, story.appendToBoth()));
    Gate dying = new Gate(story.cluster.groups("n1"));
    var _ = story.record(story.cluster.newClient("n1", dying), story.appendToBoth());
    story.shards.advance(50);
    dying.hold(_ -> true);
    story.gate.open();
    expectWithin(story, 800, story.record(story.other(), story.appendToBoth()), "a batch behind a dead waiter");
  }

  private static void deadGroup(TransactionStory story) {
    story.withoutMajorityOfG2(() -> {
      story.shards.advance(2_000);
      story.expectReply(story.gated.get(B), KvReply.Unavailable.class);
      story.expectReply(story.record(story.gated, story.appendToBoth()), KvReply.Unavailable.class);
      for (int i = 0; i < 8; i++) {
        var _ = story.record(story.gated, story.appendToBoth());
      }
      expectWithin(story, 2_000, begin(story, story.gated, transaction -> transaction.get(A).isPresent()),
          "a transaction that does not need the dead group");
    });
    story.shards.advance(6_000);
  }

  private static void longLock(TransactionStory story) {
    story.gate.hold(COMMITS);
    story.expectApplied(story.record(story.gated, story.appendToBoth()));
    CompletionStage<?> reader = begin(story, story.other(), transaction -> transaction.get(A).isPresent());
    story.withoutMajorityOfG2(() -> story.shards.advance(6_000));
    expectWithin(story, 8_000, reader, "a transaction behind a long lock");
  }

  /** A read that is refused must get a reservation, or a hot key would never be free for it. */
  private static void stuckReaders(TransactionStory story) {
    List<GroupRequest> claimedReads = new ArrayList<>();
    KvClient client = recording(story, KvCommand.ClaimedRead.class, claimedReads);
    story.gate.hold(COMMITS);
    story.expectApplied(story.gated.execute(new Batch(List.of(HotAccounts.touch(A + "stuck"), HotAccounts.touch(B + "0")))));
    story.expectApplied(story.record(story.gated, story.appendToBoth()));
    story.withoutMajorityOfG2(() -> {
      IntStream.range(0, 40).forEach(_ -> client.get(A + "stuck"));
      story.shards.advance(200);
      claimedReads.clear();
      client.get(A);
      story.shards.advance(200);
    });
    require(claimedReads.stream().map(sent -> (KvCommand.ClaimedRead) KvCommand.CODEC.decodeTrusted(sent.payload()))
        .anyMatch(claimed -> claimed.read().equals(get(A))), "Locks end", "a read gets no reservation");
    story.gate.open();
    story.shards.advance(6_000);
  }

  /** A group has room for 256 reservations. The waiters must not replace each other's without end. */
  private static void tooManyWaiters(TransactionStory story) {
    int waiters = 260;
    List<GroupRequest> writes = new ArrayList<>();
    KvClient client = recording(story, KvCommand.ClaimedWrite.class, writes);
    story.gate.hold(COMMITS);
    story.expectApplied(story.gated.execute(new Batch(List.of(HotAccounts.touch(A + "0"), HotAccounts.touch(B + "0")))));
    List<CompletionStage<KvReply>> calls = IntStream.range(0, waiters).mapToObj(_ -> client.put(A + "0", VALUE)).toList();
    story.shards.advance(200);
    require(writes.size() <= 2 * waiters, "Contract", "%d waiters send %d attempts", waiters, writes.size());
    story.gate.open();
    calls.forEach(call -> story.expectReply(call, KvReply.Written.class));
  }

  private static KvClient recording(TransactionStory story, Class<? extends KvCommand> type, List<GroupRequest> sent) {
    return story.cluster.newClient("n1", request -> {
      if (Gate.commands(type).test(request)) {
        sent.add(request);
      }
      return story.cluster.groups("n1").send(request);
    });
  }

  /** The first run meets a lock. A copy of its write arrives when the lock is gone, and its check still holds. */
  private static void givenUpRun(TransactionStory story) {
    String key = A + "once";
    List<GroupRequest> writes = new ArrayList<>();
    KvClient client = recording(story, KvCommand.ClaimedWrite.class, writes);
    story.gate.hold(COMMITS);
    story.expectApplied(story.gated.execute(new Batch(List.of(get(key), HotAccounts.touch(B + "0")))));
    story.world.after(Duration.ofMillis(50), story.gate::open);
    story.transactions(client).run(transaction -> {
      writes.forEach(copy -> story.await(story.cluster.groups("n1").send(copy)));
      transaction.get(key);
      transaction.append(key, VALUE);
      return true;
    });
    require(writes.size() == 2, "Contract", "the function should run twice, not %d times", writes.size());
    story.expectVersion(1, key);
  }

  /** The function takes longer than a turn, and the accounts are always in use. But nothing that it reads changes. */
  private static void slowRun(TransactionStory story) {
    HotAccounts accounts = onSlowLinks(story);
    accounts.sendBatches(accounts.newClient("n2"), 4);
    AtomicInteger runs = new AtomicInteger();
    expectWithin(story, 1_200, begin(story, story.gated, transaction -> {
      transaction.get(A);
      story.shards.advance(600);
      accounts.names().forEach(account -> transaction.add(account, 0));
      return runs.incrementAndGet();
    }), "a slow transaction");
    require(runs.get() == 1, "Contract", "the function has run %d times without a conflict", runs.get());
    accounts.end(1, 7, Duration.ofSeconds(1));
  }

  /** The first batch is answered, but not yet applied. The second one makes the transaction read without waiting. */
  private static void outdatedRead(TransactionStory story) {
    String key = A + "new";
    Batch batch = new Batch(List.of(HotAccounts.touch(key), HotAccounts.touch(B + "new")));
    story.gate.hold(COMMITS);
    story.expectApplied(story.gated.execute(batch));
    story.gated.execute(batch);
    story.world.after(Duration.ofMillis(100), story.gate::open);
    Outcome<Boolean> found = story.transactions(story.gated).run(transaction -> transaction.get(key).isPresent());
    require(found.equals(new Outcome.Committed<>(true)), "Contract", "a transaction misses an answered write: %s", found);
  }

  private static void addsInOneGroup(TransactionStory story) {
    Predicate<GroupRequest> writes = Gate.commands(KvCommand.ClaimedWrite.class);
    Function<Transaction, Boolean> count = transaction -> {
      transaction.add(A + "counter", 1);
      return true;
    };
    story.gate.hold(writes);
    CompletionStage<?> first = begin(story, story.gated, count);
    story.reachGate();
    story.gate.hold(_ -> false);
    expectWithin(story, 100, begin(story, story.gated, count), "an add beside a slow one");
    story.gate.open();
    expectWithin(story, 100, first, "the slow add");
  }

  private static <T> CompletionStage<Outcome<T>> begin(TransactionStory story, KvClient client,
      Function<Transaction, T> function) {
    CompletableFuture<Outcome<T>> outcome = new CompletableFuture<>();
    story.shards.go(() -> outcome.complete(story.transactions(client).run(function)));
    return outcome;
  }

  private static void expectWithin(TransactionStory story, int millis, CompletionStage<?> call, String what) {
    CompletableFuture<?> result = call.toCompletableFuture();
    require(story.world.kernel().until(result::isDone, Duration.ofMillis(millis)), "Locks end",
        "%s takes more than %d ms", what, millis);
    require(result.join() instanceof KvReply.BatchApplied || result.join() instanceof Outcome.Committed, "Locks end",
        "%s ends as %s", what, result.join());
  }
}
