package io.flotilla.simulation.scenario.backup;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Backup;
import io.flotilla.kv.backup.Backups;
import io.flotilla.simulation.kernel.Kernel;
import io.flotilla.simulation.kv.Bank;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Writes keys whose values prove that a backup is of one moment. One client counts in {@link #FIRST} and then in
 * {@link #SECOND}. Others transfer between accounts. Some keys never change.
 */
final class Witnesses {
  static final String FIRST = "00a";
  static final String SECOND = "02z";
  static final String LAW = "One moment";
  private static final String ACCOUNT = "$";

  private final ShardStory story;
  private final String door;
  private final Bank bank;
  private long acknowledged;

  Witnesses(ShardStory story, String door) {
    this.story = story;
    this.door = door;
    bank = new Bank(story.keys().stream().map(key -> key + ACCOUNT).toList());
    story.keys().forEach(key -> story.cluster().put(door, key, key));
  }

  /** Only one client may count. */
  void count() {
    String next = Long.toString(acknowledged + 1);
    putOnce(FIRST, next);
    putOnce(SECOND, next);
    acknowledged++;
  }

  /** Without a stamp, a late copy of an earlier attempt could set the count back. */
  private void putOnce(String key, String value) {
    KvRequest.Put put = new KvRequest.Put(Key.of(key), value.getBytes(StandardCharsets.UTF_8), KvRequest.Condition.ALWAYS);
    SessionStamp stamp = new SessionStamp(new UUID(key.hashCode(), 0), acknowledged);
    while (!(story.world().kernel().await(story.cluster().client(door).execute(put, stamp)) instanceof KvReply.Written)) {
      story.advance(10);
    }
  }

  /** The accounts are numbered like the story's keys. */
  void transfer(KvClient client, int from, int to) {
    story.cluster().transactions(door, client)
        .run(transaction -> bank.transfer(transaction, bank.accounts().get(from), bank.accounts().get(to)));
  }

  /** Takes a backup and checks it. Returns its keys, or why it has failed. */
  Answer<SortedMap<String, String>> backUp(Backups backups, UUID owner) {
    long before = acknowledged;
    Kernel kernel = story.world().kernel();
    return kernel.await(kernel.await(backups.begin(owner)).then(backup -> read(backup, before, () -> { }).now()));
  }

  /** Reads and checks a backup that began when the count was {@code before}. */
  Answer<SortedMap<String, String>> read(Backup backup, long before, Runnable beforePage) {
    return story.world().kernel().await(Pages.readAll(story.world().kernel(), backup, beforePage).then(keys -> {
      SortedMap<String, String> values = new TreeMap<>();
      keys.forEach(saved -> values.put(saved.key().toString(), new String(saved.value(), StandardCharsets.UTF_8)));
      check(values, before);
      return new Answer.Done<>(values).now();
    }));
  }

  private void check(SortedMap<String, String> values, long before) {
    require(values.keySet().containsAll(story.keys()), LAW, "keys are missing in %s", values);
    long sum = bank.accounts().stream().mapToLong(account -> numberIn(values, account)).sum();
    require(sum == 0, LAW, "the sum of the accounts is %d in %s", sum, values);
    long first = numberIn(values, FIRST);
    long second = numberIn(values, SECOND);
    require(first == second || first == second + 1, LAW, "the counts %d and %d never existed together", first, second);
    require(second >= before, LAW, "the count is %d, but %d was acknowledged before the backup began", second, before);
  }

  private static long numberIn(SortedMap<String, String> values, String key) {
    return Long.parseLong(values.getOrDefault(key, "0"));
  }
}
