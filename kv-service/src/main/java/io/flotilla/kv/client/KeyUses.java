package io.flotilla.kv.client;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts how many batches use each key. */
final class KeyUses {
  /** The keys of one batch. A checked range counts only with its first key. */
  record Use(List<Key> all, List<Key> written) {
    static Use of(KvRequest.Batch batch) {
      return new Use(batch.keys(), batch.bothBranches().stream()
          .filter(KvRequest.Write.class::isInstance).map(KvRequest.Operation::key).toList());
    }
  }

  private final Map<Key, Integer> users = new HashMap<>();
  private final Map<Key, Integer> writers = new HashMap<>();

  void add(Use use) {
    count(use, 1);
  }

  void remove(Use use) {
    count(use, -1);
  }

  boolean isWritten(Key key) {
    return writers.containsKey(key);
  }

  boolean conflictsWith(Use use) {
    return use.written.stream().anyMatch(users::containsKey) || use.all.stream().anyMatch(writers::containsKey);
  }

  private void count(Use use, int step) {
    use.all.forEach(key -> users.merge(key, step, KeyUses::sumUnlessZero));
    use.written.forEach(key -> writers.merge(key, step, KeyUses::sumUnlessZero));
  }

  private static Integer sumUnlessZero(int count, int step) {
    return count + step == 0 ? null : count + step;
  }
}
