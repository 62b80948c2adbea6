package io.flotilla.cluster.node;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What a service brings to a backup: it gives the records of one moment, and loads them again. Only the service knows what
 * a record means. Each result fails with a {@link PartRefusal} unless it succeeds. Thread-safe.
 */
public interface BackupPart {
  /** The records of one moment. One page is read at a time. */
  interface Pages {
    /** Empty after the last page. */
    CompletionStage<List<byte[]>> next();

    /** Frees what the service keeps for this reader. */
    default void close() {}
  }

  /**
   * The next records of a restore. A repeated or late load changes nothing.
   *
   * @param backup the same in all loads of one backup
   * @param after the number of earlier records. A load without records only asks for the position
   * @param unusedNumber above all versions and indexes that any cluster has given out: the microseconds since 1970
   */
  record Load(UUID backup, long after, List<byte[]> records, boolean isLast, long unusedNumber) {}

  /**
   * The position of a restore.
   *
   * @param missing what the service must be given before it takes this load, in a form of its own
   */
  record Loaded(long records, boolean isDone, List<byte[]> missing) {
    /** For a part whose records can be loaded twice, so that it keeps no position. */
    public static Loaded after(Load load) {
      return new Loaded(load.after() + load.records().size(), load.isLast(), List.of());
    }
  }

  /** Lower-case letters, digits and hyphens. It is stored in backups. */
  String name();

  /** The groups whose state the part saves. A backup is refused if it would silently lack the group of a service. */
  default Set<String> groupIds() {
    return Set.of();
  }

  /** True if in doubt. */
  CompletionStage<Boolean> hasData();

  /** Fixes the moment. A second call with this id replaces the first. */
  CompletionStage<Pages> save(UUID id);

  CompletionStage<Loaded> load(Load load);

  /**
   * Follows a return to copies of the data folders. The numbers that the service gives out continue at this one, as after a load.
   * A repeated or late call destroys nothing.
   */
  default CompletionStage<?> raiseNumbers(long unusedNumber) {
    return CompletableFuture.failedFuture(PartRefusal.lasting("the part '%s' has no numbers to raise".formatted(name())));
  }
}
