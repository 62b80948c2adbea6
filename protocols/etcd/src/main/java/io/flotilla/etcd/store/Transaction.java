package io.flotilla.etcd.store;

import java.util.Iterator;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** All conditions see the keys before the transaction, also those of nested ones. Operations see the earlier operations. */
public record Transaction(List<Condition> conditions, List<Operation> then, List<Operation> otherwise)
    implements Operation, Write {
  /** The names and numbers of a condition or an operation in a command. */
  private static final int STEP_BYTES = 32;

  public static Transaction of(Operation operation) {
    return new Transaction(List.of(), List.of(operation), List.of());
  }

  public static Transaction when(Condition condition, Operation operation) {
    return new Transaction(List.of(condition), List.of(operation), List.of());
  }

  /** Whether the test holds for this transaction, or for an operation in any of its branches. */
  public boolean has(Predicate<Operation> test) {
    return test.test(this) || has(then, test) || has(otherwise, test);
  }

  private static boolean has(List<Operation> branch, Predicate<Operation> test) {
    for (Operation operation : branch) {
      if (operation instanceof Transaction nested ? nested.has(test) : test.test(operation)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public long sizeBytes() {
    long bytes = STEP_BYTES + sizeOf(then) + sizeOf(otherwise);
    for (Condition condition : conditions) {
      bytes += STEP_BYTES + condition.keys().sizeBytes() + condition.value().length;
    }
    return bytes;
  }

  private static long sizeOf(List<Operation> branch) {
    long bytes = 0;
    for (Operation operation : branch) {
      bytes += STEP_BYTES + switch (operation) {
        case Operation.Put put -> (long) put.key().length + put.value().length;
        case Operation.Delete(var keys) -> keys.sizeBytes();
        case Operation.Read _ -> 0;
        case Transaction nested -> nested.sizeBytes();
      };
    }
    return bytes;
  }

  /** Whether a put in any branch names a lease for which the test holds. */
  public boolean namesLease(LongPredicate test) {
    return has(operation -> operation instanceof Operation.Put put && put.lease() != 0 && test.test(put.lease()));
  }

  public boolean mayChangeKeys() {
    return has(Transaction::isChange);
  }

  private static boolean isChange(Operation operation) {
    return operation instanceof Operation.Put || operation instanceof Operation.Delete;
  }

  /** A query that takes the same branches. If these change no keys, it also has the same outcome. */
  public Transaction withoutChanges() {
    return new Transaction(conditions, withoutChanges(then), withoutChanges(otherwise));
  }

  private static List<Operation> withoutChanges(List<Operation> branch) {
    return branch.stream().filter(operation -> !isChange(operation))
        .map(operation -> operation instanceof Transaction nested ? nested.withoutChanges() : operation).toList();
  }

  /** Whether the branches of this outcome have a put or a deletion. */
  public boolean changesKeysIn(Outcome.Executed outcome) {
    return changesKeysIn(outcome.branches().iterator());
  }

  private boolean changesKeysIn(Iterator<Boolean> branches) {
    for (Operation operation : branches.next() ? then : otherwise) {
      if (operation instanceof Transaction nested ? nested.changesKeysIn(branches) : isChange(operation)) {
        return true;
      }
    }
    return false;
  }
}
