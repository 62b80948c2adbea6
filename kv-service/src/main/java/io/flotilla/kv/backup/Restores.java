package io.flotilla.kv.backup;

import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.SavedKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Restores a backup into an empty cluster, from any node: {@link #begin}, {@link #load} for each page in order, and
 * {@link #finish}. Each step may be repeated. Thread-safe.
 */
public final class Restores {
  private static final long COMMAND_BYTES = 512 * 1024;

  /**
   * A restore for which all groups are closed.
   *
   * @param id the revision at which the groups will continue
   * @param loadedKeys so many keys from the start of the backup are already there
   */
  public record Begun(long id, long loadedKeys) {}

  private final BackupClient client;
  private final RegistryChanges changes;
  private final PlannerClient planner;
  private final long maxValueBytes;

  public Restores(GroupClient groups, PlannerClient planner, ClientTime time, long maxValueBytes) {
    this.client = new BackupClient(groups, time);
    this.changes = new RegistryChanges(groups, time.clock());
    this.planner = planner;
    this.maxValueBytes = maxValueBytes;
  }

  /** Begins to restore the backup, or continues with it. {@code now} is the time of day. */
  public CompletionStage<Answer<Begun>> begin(Outline backup, Instant now) {
    if (backup.largestValueBytes() > maxValueBytes) {
      return new Answer.Conflict<Begun>(
          "the backup has a value of %d bytes, but flotilla.kv.max-value-size is %d bytes; raise it"
              .formatted(backup.largestValueBytes(), maxValueBytes)).now();
    }
    return new RestoreStart(client, changes, planner, backup, now).run();
  }

  /** Like {@link #begin}, but refuses unless groups are still closed for this backup. */
  public CompletionStage<Answer<Begun>> resume(Outline backup, Instant now) {
    return new RestoreStart(client, changes, planner, backup, now).resumeOnly();
  }

  /** The SHA-256 of the backup whose restore has begun, and can be continued. */
  public CompletionStage<Answer<Optional<String>>> unfinished() {
    return Answer.after(client.survey(), found -> new Answer.Done<>(found.states().closingRestore()
        .filter(restore -> !found.states().hasGivenUp(restore.revision())).map(BackupState.Restore::backup)).now());
  }

  /** Stores the next keys of the backup, and returns their number. */
  public CompletionStage<Answer<Integer>> load(long id, List<SavedKey> keys) {
    return Answer.changeAfter(client.registry(), registry -> load(id, registry.shards(), keys, 0));
  }

  /** One command after another. So the loaded keys are always the first ones of the backup, and their number is the position. */
  private CompletionStage<Answer<Integer>> load(long id, ShardMap shards, List<SavedKey> keys, int from) {
    if (from == keys.size()) {
      return new Answer.Done<>(from).now();
    }
    Shard shard = shards.shardOf(keys.get(from).key().utf8());
    int to = endOfCommand(shards.rangeOf(shard), keys, from);
    return Answer.after(client.load(shard.group(), new RestoreCommand.LoadKeys(id, keys.subList(from, to))),
        state -> state.isClosedFor(id) ? load(id, shards, keys, to) : notInProgress(id));
  }

  private static int endOfCommand(KeyRange range, List<SavedKey> keys, int from) {
    long bytes = keys.get(from).sizeBytes();
    int end = from + 1;
    while (end < keys.size() && range.contains(keys.get(end).key().utf8())
        && bytes + keys.get(end).sizeBytes() <= COMMAND_BYTES) {
      bytes += keys.get(end++).sizeBytes();
    }
    return end;
  }

  /** Opens the groups if they have this number of keys. Returns the revision at which they continue. */
  public CompletionStage<Answer<Long>> finish(long id, long keys) {
    return Answer.changeAfter(client.survey(), found -> {
      States closed = found.states().where(state -> state.isClosedFor(id));
      if (found.states().any(state -> state.isIn(BackupState.Phase.OPENED, id))) { // The keys were counted before that.
        return open(id, closed);
      }
      if (!closed.coverAllKeys()) {
        return notInProgress(id);
      }
      return closed.keys() == keys ? open(id, closed) : new Answer.Conflict<Long>(
          "the cluster has %d keys, but the backup has %d; it stays closed".formatted(closed.keys(), keys)).now();
    });
  }

  private CompletionStage<Answer<Long>> open(long id, States closed) {
    return Answer.after(client.tell(closed.groups(), new RestoreCommand.OpenAfterRestore(id), BackupClient.LIMIT),
        _ -> new Answer.Done<>(id).now());
  }

  private static <T> CompletionStage<Answer<T>> notInProgress(long id) {
    return new Answer.Conflict<T>("the restore %d is not in progress".formatted(id)).now();
  }
}
