package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.Condition;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KvMessages.Compare;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeRequest;
import io.flotilla.etcd.wire.KvMessages.KeyRequest;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.SortOrder;
import io.flotilla.etcd.wire.KvMessages.SortTarget;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.traffic.Refusal;
import java.util.ArrayList;
import java.util.List;

/** Checks the requests of the service KV, and turns them into the store's transactions. The errors come in etcd's order. */
final class Transactions {
  private static final EtcdError KEY_TOO_LONG =
      EtcdError.TOO_LARGE.dueTo(Refusal.Kind.LIMIT, "a key must have at most %d bytes".formatted(Bounds.MAX_KEY_BYTES), "");

  private static final EtcdError UNKNOWN_COMPARE = EtcdError.invalid("a compare has an unknown result or target");

  private Transactions() {}

  static Operation operationOf(KeyRequest request, int maxOperations) {
    return switch (request) {
      case RangeRequest range -> readOf(range);
      case PutRequest put -> putOf(put, true);
      case DeleteRangeRequest deletion -> new Operation.Delete(spanOf(deletion.key(), deletion.rangeEnd()));
      case TxnRequest txn -> transactionOf(txn, maxOperations);
    };
  }

  private static Operation readOf(RangeRequest range) {
    EtcdError.EMPTY_KEY.unless(range.key().length > 0);
    EtcdError.INVALID_SORT.unless(range.sortOrder() != SortOrder.UNKNOWN && range.sortTarget() != SortTarget.UNKNOWN);
    return new Operation.Read(range.revision());
  }

  private static Operation putOf(PutRequest put, boolean isAlone) {
    requireKey(put.key());
    EtcdError.VALUE_PROVIDED.unless(!put.ignoreValue() || put.value().length == 0);
    EtcdError.LEASE_PROVIDED.unless(!put.ignoreLease() || put.lease() == 0);
    return new Operation.Put(put.key(), put.value(), put.lease(), put.ignoreValue(), put.ignoreLease(), isAlone);
  }

  /** Refuses a key that cannot be stored. */
  static void requireKey(byte[] key) {
    EtcdError.EMPTY_KEY.unless(key.length > 0);
    KEY_TOO_LONG.unless(key.length <= Bounds.MAX_KEY_BYTES);
  }

  private static KeySpan spanOf(byte[] key, byte[] rangeEnd) {
    EtcdError.EMPTY_KEY.unless(key.length > 0);
    return KeySpan.of(key, rangeEnd);
  }

  /** A nested transaction may use what the longest list of its parent has left of the limit. */
  static Transaction transactionOf(TxnRequest txn, int maxOperations) {
    int longest = Math.max(txn.compare().size(), Math.max(txn.success().size(), txn.failure().size()));
    EtcdError.TOO_MANY_OPERATIONS.unless(longest <= maxOperations);
    List<Condition> conditions = new ArrayList<>();
    for (Compare compare : txn.compare()) {
      conditions.add(conditionOf(compare));
    }
    return new Transaction(conditions, branchOf(txn.success(), maxOperations - longest),
        branchOf(txn.failure(), maxOperations - longest));
  }

  private static List<Operation> branchOf(List<RequestOp> branch, int maxOperations) {
    List<Operation> operations = new ArrayList<>();
    for (RequestOp operation : branch) {
      operations.add(operation.request() instanceof PutRequest put
          ? putOf(put, false)
          : operationOf(operation.request(), maxOperations));
    }
    return operations;
  }

  private static Condition conditionOf(Compare compare) {
    KeySpan keys = spanOf(compare.key(), compare.rangeEnd());
    Condition.Relation relation = switch (compare.result()) {
      case EQUAL -> Condition.Relation.EQUAL;
      case GREATER -> Condition.Relation.GREATER;
      case LESS -> Condition.Relation.LESS;
      case NOT_EQUAL -> Condition.Relation.NOT_EQUAL;
      case UNKNOWN -> throw UNKNOWN_COMPARE.exception();
    };
    byte[] none = {};
    return switch (compare.target()) {
      case VERSION -> new Condition(keys, Condition.Subject.VERSION, relation, compare.version(), none);
      case CREATE -> new Condition(keys, Condition.Subject.CREATE_REVISION, relation, compare.createRevision(), none);
      case MOD -> new Condition(keys, Condition.Subject.MOD_REVISION, relation, compare.modRevision(), none);
      case VALUE -> new Condition(keys, Condition.Subject.VALUE, relation, 0, compare.value());
      case LEASE -> new Condition(keys, Condition.Subject.LEASE, relation, compare.lease(), none);
      case UNKNOWN -> throw UNKNOWN_COMPARE.exception();
    };
  }

  /** Requires the permissions for both branches, before any of them runs. */
  static void requireRights(KeyRequest request, Access.Rights rights) {
    switch (request) {
      case RangeRequest range -> rights.requireRead(KeySpan.of(range.key(), range.rangeEnd()));
      case PutRequest put -> rights.requireWrite(KeySpan.only(put.key()));
      case DeleteRangeRequest deletion -> rights.requireWrite(KeySpan.of(deletion.key(), deletion.rangeEnd()));
      case TxnRequest txn -> {
        txn.compare().forEach(compare -> rights.requireRead(KeySpan.of(compare.key(), compare.rangeEnd())));
        txn.success().forEach(operation -> requireRights(operation.request(), rights));
        txn.failure().forEach(operation -> requireRights(operation.request(), rights));
      }
    }
  }
}
