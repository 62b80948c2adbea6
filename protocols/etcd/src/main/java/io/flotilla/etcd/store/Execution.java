package io.flotilla.etcd.store;

import io.flotilla.etcd.store.Outcome.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs one transaction. It decides all conditions, checks for all errors, and only then writes. So it needs no undo. */
final class Execution {
  /** A deleted key stays in the index until the sweep, and costs much less than one that exists. */
  private static final int VISITS_FOR_EACH_KEY = 20;

  private final KeySpace space;
  private final Bounds bounds;
  private final List<Boolean> branches = new ArrayList<>();
  /** The operations of the chosen branches, without the transactions that contain them. */
  private final List<Operation> chosen = new ArrayList<>();
  private long visits;
  private long keys;
  private long bytes;

  private Execution(KeySpace space, Bounds bounds) {
    this.space = space;
    this.bounds = bounds;
  }

  static Outcome run(Transaction transaction, KeySpace space, Bounds bounds) {
    Execution execution = new Execution(space, bounds);
    execution.choose(transaction);
    Optional<Reason> refusal = execution.checkPuts().or(execution::checkReads).or(execution::checkWork);
    return refusal.isPresent() ? new Outcome.Refused(refusal.get()) : execution.write();
  }

  // Conditions

  private void choose(Transaction transaction) {
    boolean holds = allHold(transaction.conditions());
    branches.add(holds);
    for (Operation operation : holds ? transaction.then() : transaction.otherwise()) {
      if (operation instanceof Transaction nested) {
        choose(nested);
      } else {
        chosen.add(operation);
      }
    }
  }

  private boolean allHold(List<Condition> conditions) {
    for (Condition condition : conditions) {
      if (!holds(condition)) {
        return false;
      }
    }
    return true;
  }

  private boolean holds(Condition condition) {
    boolean needsValues = condition.subject() == Condition.Subject.VALUE;
    boolean[] hasKeys = {false};
    Optional<byte[]> failed = space.versions.visit(condition.keys(), space.end(), entry -> {
      hasKeys[0] |= entry.exists();
      boolean mayGoOn = condition.isLight() || spendOn(entry, needsValues);
      return mayGoOn && (!entry.exists() || (needsValues ? holdsForValue(condition, entry) : condition.holdsFor(entry)));
    });
    return failed.isEmpty() && (hasKeys[0] || condition.holdsWithoutKeys());
  }

  /** A value of another length is not equal. So a small condition does not make the store load a large value. */
  private boolean holdsForValue(Condition condition, Entry entry) {
    boolean differs = !condition.ordersValues() && entry.version().valueBytes() != condition.value().length;
    return differs ? condition.relation() == Condition.Relation.NOT_EQUAL
        : condition.holdsFor(space.versions.withValue(entry));
  }

  // Checks

  private Optional<Reason> checkPuts() {
    Map<Long, Lease> leases = new HashMap<>();
    for (int index = 0; index < chosen.size(); index++) {
      if (chosen.get(index) instanceof Operation.Put put) {
        Optional<Reason> ofKey = checkKept(put, chosen.subList(0, index));
        Optional<Reason> ofLease = checkLease(put, leases);
        Optional<Reason> refusal = put.isAlone() ? ofLease.or(() -> ofKey) : ofKey.or(() -> ofLease);
        if (refusal.isPresent()) {
          return refusal;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Reason> checkKept(Operation.Put put, List<Operation> earlier) {
    if (!put.keepsValue() && !put.keepsLease()) {
      return Optional.empty();
    }
    Entry current = space.find(put.key());
    boolean _ = spendOn(current, put.keepsValue());
    boolean isDeleted = earlier.stream()
        .anyMatch(operation -> operation instanceof Operation.Delete(var span) && span.contains(put.key()));
    return current.exists() && !isDeleted ? Optional.empty() : Optional.of(Reason.KEY_NOT_FOUND);
  }

  /** {@code leases} has those of the earlier puts, with their keys added. */
  private Optional<Reason> checkLease(Operation.Put put, Map<Long, Lease> leases) {
    if (put.lease() == 0) {
      return Optional.empty();
    }
    Optional<Lease> lease = Optional.ofNullable(leases.get(put.lease())).or(() -> space.leases.find(put.lease()));
    if (lease.isEmpty()) {
      return Optional.of(Reason.LEASE_NOT_FOUND);
    }
    Lease grown = lease.get().counting(put.key(), 1);
    leases.put(grown.id(), grown);
    boolean fits = grown.keys() <= bounds.maxKeys() && grown.keyBytes() <= bounds.maxBytes();
    return fits || space.find(put.key()).version().lease() == grown.id()
        ? Optional.empty()
        : Optional.of(Reason.TOO_MANY_KEYS);
  }

  private Optional<Reason> checkReads() {
    for (Operation operation : chosen) {
      if (operation instanceof Operation.Read(long revision) && revision != 0) {
        Optional<Reason> refusal = refusalOfRead(revision, space);
        if (refusal.isPresent()) {
          return refusal;
        }
      }
    }
    return Optional.empty();
  }

  static Optional<Reason> refusalOfRead(long revision, KeySpace space) {
    if (revision > space.revision()) {
      return Optional.of(Reason.FUTURE_REVISION);
    }
    return revision < space.compaction().floor() ? Optional.of(Reason.COMPACTED) : Optional.empty();
  }

  private Optional<Reason> checkWork() {
    for (Operation operation : chosen) {
      if (operation instanceof Operation.Delete(var span) && !span.isOneKey()) {
        var _ = space.versions.visit(span, space.end(), entry -> spendOn(entry, false));
      }
    }
    return isWithinBounds() ? Optional.empty() : Optional.of(Reason.TOO_MANY_KEYS);
  }

  /** Returns whether the transaction may go on. */
  private boolean spendOn(Entry entry, boolean withValue) {
    visits++;
    if (entry.exists()) {
      keys++;
      bytes += withValue ? entry.dataBytes() : entry.key().length;
    }
    return isWithinBounds();
  }

  private boolean isWithinBounds() {
    return keys <= bounds.maxKeys() && bytes <= bounds.maxBytes()
        && visits <= (long) VISITS_FOR_EACH_KEY * bounds.maxKeys();
  }

  // Writes

  private Outcome write() {
    Position start = space.end();
    List<Integer> changes = new ArrayList<>();
    for (Operation operation : chosen) {
      int before = space.end().number();
      if (operation instanceof Operation.Put put) {
        put(put);
      } else if (operation instanceof Operation.Delete(var span)) {
        delete(span);
      }
      changes.add(space.end().number() - before);
    }
    space.endRevision();
    return new Outcome.Executed(start, branches, changes);
  }

  private void put(Operation.Put put) {
    Entry previous = space.find(put.key());
    byte[] value = put.keepsValue() ? space.versions.withValue(previous).value() : put.value();
    space.put(previous, value, put.keepsLease() ? previous.version().lease() : put.lease());
  }

  private void delete(KeySpan span) {
    List<Entry> found = new ArrayList<>();
    var _ = space.versions.visit(span, space.end(), entry -> !entry.exists() || found.add(entry));
    found.forEach(space::delete);
  }
}
