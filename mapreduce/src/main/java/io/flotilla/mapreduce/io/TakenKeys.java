package io.flotilla.mapreduce.io;

import io.flotilla.kv.KvReply;
import io.flotilla.mapreduce.job.TaskException;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * The keys that already had another value when an attempt wanted to write them. If the job has emitted a key twice, either value may
 * remain. If another client has written it, the job fails, because its output would lack a record.
 */
final class TakenKeys {
  /** Each check reads all lists of the job, so it covers many keys. */
  private static final int MAX_UNCHECKED = 100_000;

  private final KeyLists lists;
  private final Set<KeyLists.ListedKey> unchecked = new HashSet<>();

  TakenKeys(KeyLists lists) {
    this.lists = lists;
  }

  void add(String key, KvReply.Found found) throws IOException {
    unchecked.add(lists.entryOf(key, found.value()));
    if (unchecked.size() == MAX_UNCHECKED) {
      throwUnlessOwn();
    }
  }

  void throwUnlessOwn() throws IOException {
    if (!unchecked.isEmpty()) {
      lists.forEachKey(unchecked::remove);
    }
    if (!unchecked.isEmpty()) {
      throw new TaskException("another client has written the key %s%s of the output; choose a prefix that only this job uses"
          .formatted(lists.prefix(), unchecked.iterator().next().name()), true);
    }
  }
}
