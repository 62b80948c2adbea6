package io.flotilla.kv.transaction;

import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Findings;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The checks and operations of a batch that one group executes. */
public record Share(String group, KvRequest.Batch batch, Findings.Positions positions) {
  /** The groups that serve the keys of the batch. */
  public static SortedSet<String> groupsOf(KvRequest.Batch batch, ShardMap map) {
    SortedSet<String> groups = new TreeSet<>();
    batch.keys().forEach(key -> groups.add(map.shardOf(key.utf8()).group()));
    return groups;
  }

  /** The refusal of a batch that cannot be divided among so many groups. */
  public static Optional<KvReply> refusalOf(KvRequest.Batch batch, ShardMap map, int groups) {
    if (groups > KvLimits.MAX_BATCH_GROUPS) {
      return Optional.of(new KvReply.Invalid("the keys of a batch must be in at most %d groups, not %d".formatted(KvLimits.MAX_BATCH_GROUPS, groups)));
    }
    return batch.checkedRanges().stream().filter(range -> map.shardsOf(range).size() > 1).findFirst()
        .map(range -> new KvReply.Invalid("a checked range must be in one shard, but %s has a border at '%s'; check each side by itself"
            .formatted(range, map.shardsOf(range).get(1).start())));
  }

  public static List<Share> divide(KvRequest.Batch batch, ShardMap map) {
    return groupsOf(batch, map).stream().map(group -> {
      Predicate<Key> isServed = key -> map.shardOf(key.utf8()).group().equals(group);
      Findings.Positions at = new Findings.Positions(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
      return new Share(group, new KvRequest.Batch(
          select(batch.checks(), check -> isServed.test(check.key()), at.checks()),
          select(batch.operations(), operation -> isServed.test(operation.key()), at.operations()),
          batch.otherwise().map(otherwise -> select(otherwise, operation -> isServed.test(operation.key()), at.otherwise()))), at);
    }).toList();
  }

  /** Returns the wanted steps, and adds their indexes to {@code positions}. */
  private static <T> List<T> select(List<T> steps, Predicate<T> isWanted, List<Integer> positions) {
    List<T> selected = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      if (isWanted.test(steps.get(i))) {
        selected.add(steps.get(i));
        positions.add(i);
      }
    }
    return selected;
  }
}
