package io.flotilla.simulation.scenario.etcd;

import io.flotilla.etcd.store.Condition;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.store.Write;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The keys and leases as the log makes them, without pages, layers or a sweep. It never forgets a change. */
final class ModelStore {
  static final String MODEL = "Same as the model";
  static final String AT_MOST_ONCE = "At most once";
  static final String NO_EARLY_EXPIRY = "No early expiry";
  /** Clocks drift, and the group counts whole milliseconds. */
  private static final double SURE_SHARE_OF_TTL = 0.98;

  /** {@code previous} is empty for a creation. */
  record Logged(Kv kv, Optional<Kv> previous) {}

  private final World world;
  private final List<Logged> log = new ArrayList<>();
  private final SortedMap<String, Kv> current = new TreeMap<>();
  private final Map<Long, Long> sequences = new HashMap<>();
  private final SortedMap<Long, Long> ttlSeconds = new TreeMap<>();
  private final Map<Long, Long> deadlineMillis = new HashMap<>();
  /** The true time until which a client may rely on each lease. */
  private final Map<Long, Long> promisedNanos = new HashMap<>();
  private final Map<String, Long> revisionsByValue = new HashMap<>();
  private long revision = 1;
  private long floor = -1;
  private boolean hasChanged;

  ModelStore(World world) {
    this.world = world;
  }

  // What clients ask

  long revision() {
    return revision;
  }

  long floor() {
    return floor;
  }

  Set<Long> leases() {
    return ttlSeconds.keySet();
  }

  List<Kv> at(long wanted, KeySpan keys) {
    SortedMap<String, Kv> found = new TreeMap<>();
    log.stream().map(Logged::kv).filter(kv -> kv.modRevision() <= wanted && kv.isIn(keys))
        .forEach(kv -> found.put(kv.key(), kv));
    return found.values().stream().filter(kv -> kv.version() > 0).toList();
  }

  List<Kv> now() {
    return List.copyOf(current.values());
  }

  List<Logged> changes(KeySpan keys, long firstRevision, long lastRevision) {
    return log.stream().filter(change -> change.kv().modRevision() >= firstRevision
        && change.kv().modRevision() <= lastRevision)
        .filter(change -> change.kv().isIn(keys)).toList();
  }

  /** Each put has a value of its own. */
  Optional<Long> revisionOf(String value) {
    return Optional.ofNullable(revisionsByValue.get(value));
  }

  /** A client has learnt that its grant or renewal, which it had sent at this time, has succeeded. */
  void onPromised(long lease, long sentNanos, long seconds) {
    promisedNanos.merge(lease, sentNanos + (long) (SURE_SHARE_OF_TTL * Duration.ofSeconds(seconds).toNanos()), Math::max);
  }

  // The log

  void onBatch(EtcdCommand.Batch batch, long timeMillis) {
    if (batch.sequence() > sequences.getOrDefault(batch.session(), 0L)) {
      sequences.put(batch.session(), batch.sequence());
      batch.writes().forEach(write -> apply(write, timeMillis));
    }
  }

  private void apply(Write write, long timeMillis) {
    switch (write) {
      case Transaction transaction -> run(transaction);
      case Write.Restricted(var transaction, var permitted) -> {
        Stream<Kv> foreign = now().stream().filter(kv -> permitted.stream().noneMatch(kv::isIn));
        if (foreign.noneMatch(kv -> transaction.namesLease(lease -> lease == kv.lease()))) {
          run(transaction);
        }
      }
      case Write.Compact(long wanted, _) -> floor = wanted <= revision ? Math.max(floor, wanted) : floor;
      case Write.Grant(long lease, long seconds) -> {
        ttlSeconds.put(lease, seconds);
        deadlineMillis.put(lease, timeMillis + seconds * 1000);
      }
      case Write.Renew(long lease) ->
          deadlineMillis.computeIfPresent(lease, (_, _) -> timeMillis + ttlSeconds.get(lease) * 1000);
      case Write.Revoke(long lease, _) -> end(lease);
      case Write.Inspect _ -> { }
    }
  }

  /** The alarm has run, and has left these leases. */
  void onExpired(Set<Long> alive) {
    List<Long> ended = leases().stream().filter(lease -> !alive.contains(lease))
        .sorted(Comparator.comparing(deadlineMillis::get)).toList();
    for (long lease : ended) {
      long earlyNanos = promisedNanos.getOrDefault(lease, 0L) - world.nowNanos();
      world.check(earlyNanos <= 0, NO_EARLY_EXPIRY, "the lease %d ends %d ns before the time that its client relies on",
          lease, earlyNanos);
      end(lease);
    }
  }

  private void end(long lease) {
    if (ttlSeconds.remove(lease) != null) {
      deadlineMillis.remove(lease);
      now().stream().filter(kv -> kv.lease() == lease).forEach(this::delete);
      endRevision();
    }
  }

  /** The clients of the simulation nest no transactions, and compare only revisions of single keys. */
  private void run(Transaction transaction) {
    List<Operation> branch = transaction.conditions().stream().allMatch(this::holds)
        ? transaction.then()
        : transaction.otherwise();
    if (branch.stream().anyMatch(operation -> operation instanceof Operation.Put put && put.lease() != 0 && !leases().contains(put.lease()))) {
      return;
    }
    for (Operation operation : branch) {
      if (operation instanceof Operation.Put put) {
        put(Kv.text(put.key()), Kv.text(put.value()), put.lease());
      } else if (operation instanceof Operation.Delete(var keys)) {
        now().stream().filter(kv -> kv.isIn(keys)).forEach(this::delete);
      }
    }
    endRevision();
  }

  private boolean holds(Condition condition) {
    Optional<Kv> kv = Optional.ofNullable(current.get(Kv.text(condition.keys().start())));
    return condition.number() == kv.map(condition.subject() == Condition.Subject.MOD_REVISION
        ? Kv::modRevision
        : Kv::createRevision).orElse(0L);
  }

  private void put(String key, String value, long lease) {
    Optional<Kv> previous = Optional.ofNullable(current.get(key));
    Kv kv = new Kv(key, value, previous.map(Kv::createRevision).orElse(revision + 1), revision + 1,
        previous.map(Kv::version).orElse(0L) + 1, lease);
    world.check(value.isEmpty() || revisionsByValue.put(value, kv.modRevision()) == null, AT_MOST_ONCE,
        "%s is written twice", kv);
    current.put(key, kv);
    log.add(new Logged(kv, previous));
    hasChanged = true;
  }

  private void delete(Kv previous) {
    current.remove(previous.key());
    log.add(new Logged(new Kv(previous.key(), "", 0, revision + 1, 0, 0), Optional.of(previous)));
    hasChanged = true;
  }

  private void endRevision() {
    revision += hasChanged ? 1 : 0;
    hasChanged = false;
  }
}
