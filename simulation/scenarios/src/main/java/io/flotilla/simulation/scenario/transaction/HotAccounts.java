package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.A;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.B;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transactions;
import io.flotilla.simulation.kv.Bank;
import io.flotilla.simulation.scenario.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Threads that transfer between five accounts in g1 and five in g2, without a pause. */
final class HotAccounts {
  private static final int PER_GROUP = 5;
  private static final Predicate<GroupRequest> ENTRIES = Gate.commands(KvCommand.class);

  private final TransactionStory story;
  private final RandomGenerator random;
  private final Bank bank = new Bank(Stream.of(A, B)
      .flatMap(prefix -> IntStream.range(0, PER_GROUP).mapToObj(number -> prefix + number)).toList());
  private int threads;
  private int transfers;
  private int entries;
  private long longestNanos;
  private boolean isEnding;

  HotAccounts(TransactionStory story) {
    this.story = story;
    random = story.world.newRandom();
    story.expectApplied(story.gated.execute(lockAll()));
    story.settle();
  }

  List<String> names() {
    return bank.accounts();
  }

  KvClient newClient(String node) {
    return story.cluster.newClient(node, counting(node));
  }

  private GroupClient counting(String node) {
    return request -> {
      entries += ENTRIES.test(request) ? 1 : 0;
      return story.cluster.groups(node).send(request);
    };
  }

  void transact(KvClient client, int count) {
    Transactions transactions = story.transactions(client);
    start(count, (from, to) -> {
      Outcome<Long> outcome = transactions.run(transaction -> bank.transfer(transaction, from, to));
      require(outcome instanceof Outcome.Committed, "Locks end", "a transfer ends as %s", outcome);
    });
  }

  void sendBatches(KvClient client, int count) {
    start(count, (from, to) -> story.expectApplied(client.execute(transfer(from, to))));
  }

  private KvRequest.Batch transfer(String from, String to) {
    return new KvRequest.Batch(List.of(new KvRequest.Add(Key.of(from), -1), new KvRequest.Add(Key.of(to), 1)));
  }

  KvRequest.Batch lockAll() {
    return lock(names());
  }

  /** Locks the accounts for writing, by a branch that is never taken. */
  private static KvRequest.Batch lock(List<String> accounts) {
    return new KvRequest.Batch(List.of(), List.of(), Optional.of(accounts.stream().map(HotAccounts::touch).toList()));
  }

  static KvRequest.Operation touch(String key) {
    return new KvRequest.Append(Key.of(key), new byte[0], KvRequest.Condition.ALWAYS);
  }

  private void start(int count, BiConsumer<String, String> transfer) {
    threads += count;
    IntStream.range(0, count).forEach(_ -> story.shards.go(() -> {
      while (!isEnding) {
        long startedNanos = story.world.nowNanos();
        transfer.accept(A + random.nextInt(PER_GROUP), B + random.nextInt(PER_GROUP));
        longestNanos = Math.max(longestNanos, story.world.nowNanos() - startedNanos);
        transfers++;
      }
      threads--;
    }));
  }

  /** Lets the threads make so many more transfers. */
  void await(int more) {
    int wanted = transfers + more;
    story.shards.expect(() -> transfers >= wanted, "the transfers do not go on");
  }

  /** Ends the threads after so many more transfers, and checks the sum and the cost. */
  void end(int more, double maxEntriesEach, Duration longest) {
    await(more);
    isEnding = true;
    story.shards.expect(() -> threads == 0, "the transfers do not end");
    double entriesEach = (double) entries / transfers;
    story.world.event("%d transfers take %d log entries, and the longest one %d ms",
        transfers, entries, longestNanos / 1_000_000);
    require(entriesEach <= maxEntriesEach, "Contract", "a transfer takes %s log entries", entriesEach);
    require(longestNanos <= longest.toNanos(), "Locks end", "a transfer has taken %s", Duration.ofNanos(longestNanos));
    Outcome<Long> sum = story.transactions(story.gated).run(bank::sumByGets);
    require(sum.equals(new Outcome.Committed<>(0L)), "Bank", "the sum is %s", sum);
  }
}
