package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.wire.EtcdError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Refuses a branch that puts a key twice, or puts and deletes it. It refuses exactly what etcd refuses: that overlooks
 * a deletion without an end, and one in a later nested transaction. The store runs those in their order.
 */
final class WrittenKeys {
  private final Set<ByteBuffer> puts = new HashSet<>();
  private final List<KeySpan> deletions = new ArrayList<>();

  private WrittenKeys(List<Operation> branch) {
    for (Operation operation : branch) {
      if (operation instanceof Operation.Delete(var keys) && keys.hasEnd()) {
        deletions.add(keys);
      }
    }
    for (Operation operation : branch) {
      if (operation instanceof Transaction nested) {
        addEither(new WrittenKeys(nested.then()), new WrittenKeys(nested.otherwise()));
      }
    }
    for (Operation operation : branch) {
      if (operation instanceof Operation.Put put) {
        add(ByteBuffer.wrap(put.key()));
      }
    }
  }

  static void check(Transaction transaction) {
    var _ = new WrittenKeys(transaction.then());
    var _ = new WrittenKeys(transaction.otherwise());
  }

  /** Only one of the two branches runs, so both may put the same key. */
  private void addEither(WrittenKeys then, WrittenKeys otherwise) {
    then.puts.addAll(otherwise.puts);
    then.puts.forEach(this::add);
    deletions.addAll(then.deletions);
    deletions.addAll(otherwise.deletions);
  }

  @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole key.
  private void add(ByteBuffer key) {
    EtcdError.DUPLICATE_KEY.unless(puts.add(key) && deletions.stream().noneMatch(span -> span.contains(key.array())));
  }
}
