package io.flotilla.kv.backup;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.placement.NodeReport;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.BackupState.Restore;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.text.KnownTexts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Checks that a backup fits the cluster, spreads the shards, and closes the groups. Or finds a restore that has begun. */
final class RestoreStart {
  private static final Duration SPREAD_LIMIT = Duration.ofSeconds(20);
  private static final double MIB = 1024 * 1024;

  private final BackupClient client;
  private final RegistryChanges changes;
  private final PlannerClient planner;
  private final Outline backup;
  private final Instant now;

  RestoreStart(BackupClient client, RegistryChanges changes, PlannerClient planner, Outline backup, Instant now) {
    this.client = client;
    this.changes = changes;
    this.planner = planner;
    this.backup = backup;
    this.now = now;
  }

  CompletionStage<Answer<Restores.Begun>> run() {
    return resumeOr(this::start);
  }

  CompletionStage<Answer<Restores.Begun>> resumeOnly() {
    return resumeOr(_ -> conflict("no restore is in progress"));
  }

  private CompletionStage<Answer<Restores.Begun>> resumeOr(Function<States, CompletionStage<Answer<Restores.Begun>>> otherwise) {
    return Answer.changeAfter(client.survey(), found -> found.states().closingRestore()
        .map(restore -> resume(restore, found.states())).orElseGet(() -> otherwise.apply(found.states())));
  }

  private CompletionStage<Answer<Restores.Begun>> start(States states) {
    Optional<String> used = states.first(state -> !state.contents().isUnused());
    if (used.isPresent()) {
      return conflict(states.any(this::hasRestoredThisBackup) ? KnownTexts.ALREADY_RESTORED
          : "the cluster is not empty: the group %s has keys, leases or locks; restore into a new cluster"
              .formatted(used.get()));
    }
    long revision = ShardAdmin.unusedRevision(now);
    boolean isUsed = revision <= backup.revision() || states.any(state -> state.hasSeen(revision));
    if (now.isBefore(backup.time()) || isUsed) {
      return conflict(("the node's clock shows %s, which is behind the backup of %s, or behind an earlier restore; correct it. "
          + "If the backup's time is wrong, choose another backup")
          .formatted(now.truncatedTo(ChronoUnit.SECONDS), backup.time().truncatedTo(ChronoUnit.SECONDS)));
    }
    return Answer.after(BackupClient.ofMeta(planner.overview()), overview ->
        Answer.after(spread(overview.survey()), found -> close(revision, found.states())));
  }

  private boolean hasRestoredThisBackup(BackupState state) {
    return state.restore().filter(latest -> latest.backup().equals(backup.sha256())).isPresent();
  }

  private CompletionStage<Answer<BackupClient.Found>> spread(Survey survey) {
    RestorePlan plan = RestorePlan.of(survey.registry(), backup.parts());
    for (Map.Entry<String, Long> needed : plan.bytesByNode(backup.parts()).entrySet()) {
      NodeReport report = survey.reports().get(needed.getKey());
      if (report != null && report.freeBytes() < needed.getValue()) {
        return conflict(String.format(Locale.ROOT, "the backup needs %.1f MiB on %s, which has room for %.1f MiB; "
            + "use more nodes and groups, or larger disks. With flotilla.kv.records-in-memory = all, use a larger heap",
            needed.getValue() / MIB, needed.getKey(), report.freeBytes() / MIB));
      }
    }
    RegistryCommand all = new RegistryCommand.Planned(survey.registry().number(), plan.commands());
    return changes.execute(all, SPREAD_LIMIT, RestoreStart::afterMoves).thenCompose(reply -> reply instanceof AdminReply.Done
        ? client.survey() : unavailable("the shards are still being spread"));
  }

  private static AdminReply afterMoves(Registry registry) {
    boolean isMoving = registry.shards().shards().stream().anyMatch(shard -> shard.move().isPresent());
    return isMoving ? new AdminReply.InProgress("shards are moving", "moves") : new AdminReply.Done();
  }

  private CompletionStage<Answer<Restores.Begun>> close(long revision, States before) {
    RestoreCommand.CloseForRestore close = new RestoreCommand.CloseForRestore(revision, backup.sha256());
    return Answer.after(client.close(before.groups(), close), states -> {
      States closed = states.where(state -> state.isClosedFor(revision));
      if (closed.coverAllKeys()) {
        return new Answer.Done<>(new Restores.Begun(revision, closed.keys())).now();
      }
      // If a client has written meanwhile, its group gives up first. Then no other node can begin to load while the rest opens.
      States used = states.where(state -> !state.isClosed() && !state.contents().isUnused());
      return used.groups().isEmpty() ? unavailable("the groups cannot be closed yet") : abandon(revision, used);
    });
  }

  private CompletionStage<Answer<Restores.Begun>> resume(Restore restore, States states) {
    long revision = restore.revision();
    if (states.hasGivenUp(revision)) {
      return states.where(state -> state.isClosedFor(revision)).keys() == 0 ? abandon(revision, states)
          : conflict("the cluster has a part of a restore that was aborted; restore into a new cluster");
    }
    if (!restore.backup().equals(backup.sha256())) {
      return conflict(("the restore of another backup has begun, whose SHA-256 is %s; continue it with that file, "
          + "or use a new cluster").formatted(restore.backup()));
    }
    return states.isOpening(revision) ? new Answer.Done<>(new Restores.Begun(revision, backup.keys())).now()
        : close(revision, states);
  }

  private CompletionStage<Answer<Restores.Begun>> abandon(long revision, States groups) {
    return Answer.after(client.tell(groups.groups(), new RestoreCommand.AbandonRestore(revision), BackupClient.LIMIT),
        _ -> unavailable("a client or another restore has interfered, so the groups are being opened again"));
  }

  private static <T> CompletionStage<Answer<T>> conflict(String detail) {
    return new Answer.Conflict<T>(detail).now();
  }

  private static <T> CompletionStage<Answer<T>> unavailable(String detail) {
    return new Answer.Unavailable<T>(detail).now();
  }
}
