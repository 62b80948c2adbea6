package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.cluster.sharding.ShardMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides which shards to split and which to merge. */
final class Splitter {
  private static final int SHARDS_PER_GROUP = 4;
  /** While there are too few shards, a shard is split once it has this many keys or bytes. */
  private static final long EARLY_KEYS = 100;
  private static final long EARLY_BYTES = 1 << 20;
  /** The splits of one plan are one command, which must stay small. */
  private static final int MAX_SPLITS = 64;

  record Split(Shard shard, String at, String reason) {}

  record Merge(Shard left, Shard right) {}

  private Splitter() {}

  /** With a single group, nothing is split. Batches over arbitrary keys would fail for no gain. */
  static List<Split> splits(Survey survey) {
    ShardMap map = survey.registry().shards();
    List<Split> splits = new ArrayList<>();
    if (groups(survey) < 2 || map.isFull()) {
      return splits;
    }
    long missing = wantedShards(survey) - map.shards().size();
    for (Shard shard : map.shards().stream().sorted(Comparator.comparingLong(survey::shardBytes).reversed()).toList()) {
      if (shard.move().isEmpty() && splits.size() < MAX_SPLITS) {
        survey.loadOf(shard).flatMap(load -> split(survey, shard, load, splits.size() < missing))
            .filter(split -> map.isInside(shard, split.at())).ifPresent(splits::add);
      }
    }
    return splits;
  }

  private static Optional<Split> split(Survey survey, Shard shard, ShardLoad load, boolean areTooFew) {
    if (load.sizeBytes() > survey.settings().maxShardBytes()) {
      return load.middle().map(at -> new Split(shard, at, "it is larger than max-shard-size"));
    }
    if (areTooFew && !shard.pinned() && (load.keys() >= EARLY_KEYS || load.sizeBytes() >= EARLY_BYTES)) {
      return load.middle().map(at -> new Split(shard, at, "the groups should share %d shards".formatted(wantedShards(survey))));
    }
    return load.busyMiddle().filter(_ -> load.operationsPerSecond() >= Balance.BUSY).map(at -> new Split(shard, at, "it is busy"));
  }

  /** Pairs of small, calm neighbours. They may be in different groups. Otherwise empty shards would fill the map. */
  static List<Merge> merges(Survey survey) {
    List<Shard> shards = survey.registry().shards().shards();
    List<Merge> merges = new ArrayList<>();
    long surplus = groups(survey) < 2 ? 0 : shards.size() - wantedShards(survey);
    int left = 0;
    while (left + 1 < shards.size() && merges.size() < surplus) {
      List<Shard> pair = shards.subList(left, left + 2);
      boolean fits = pair.stream().allMatch(shard -> mayMerge(survey, shard))
          && pair.stream().mapToLong(survey::shardBytes).sum() < survey.settings().maxShardBytes() / 4;
      if (fits) {
        merges.add(new Merge(pair.getFirst(), pair.getLast()));
      }
      left += fits ? 2 : 1;
    }
    return merges;
  }

  private static boolean mayMerge(Survey survey, Shard shard) {
    return !shard.pinned() && survey.calmShards().contains(shard.id()) && survey.registry().groups().get(shard.destination()).takesShards();
  }

  private static long wantedShards(Survey survey) {
    return survey.settings().minShards() > 0 ? survey.settings().minShards() : SHARDS_PER_GROUP * groups(survey);
  }

  private static long groups(Survey survey) {
    return survey.groups().stream().filter(GroupEntry::takesShards).count();
  }
}
