package io.flotilla.kv.backup;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.placement.NodeReport;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.BackupState.Restore;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.move.ShardAdmin;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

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
    return Answer.changeAfter(client.survey(), found -> found.states().byGroup().values().stream()
        .flatMap(state -> state.restore().stream()).findFirst()
        .map(restore -> resume(restore, found.states())).orElseGet(() -> start(found.states())));
  }

  private CompletionStage<Answer<Restores.Begun>> start(States states) {
    Restore restore = new Restore(ShardAdmin.unusedRevision(now), backup.sha256());
    if (now.isBefore(backup.time()) || restore.revision() <= Math.max(backup.revision(), states.highestRevision())) {
      return conflict("the node's clock shows %s, which is behind the backup of %s, or behind an earlier restore; correct it"
          .formatted(now.truncatedTo(ChronoUnit.SECONDS), backup.time().truncatedTo(ChronoUnit.SECONDS)));
    }
    Optional<String> used = states.first(state -> !state.contents().isUnused());
    if (used.isPresent()) {
      return conflict("the cluster is not empty: the group %s has keys, leases or locks; restore into a new cluster"
          .formatted(used.get()));
    }
    return Answer.after(BackupClient.ofMeta(planner.overview()), overview ->
        Answer.after(spread(overview.survey()), found -> closeFirst(restore, found.states())));
  }

  private CompletionStage<Answer<BackupClient.Found>> spread(Survey survey) {
    RestorePlan plan = RestorePlan.of(survey.registry(), backup.parts());
    for (Map.Entry<String, Long> needed : plan.bytesByNode(backup.parts()).entrySet()) {
      NodeReport report = survey.reports().get(needed.getKey());
      if (report != null && report.freeBytes() < needed.getValue()) {
        return conflict(String.format(Locale.ROOT, "the backup needs %.1f MiB on %s, which has room for %.1f MiB; "
            + "use a larger heap, or more nodes and groups", needed.getValue() / MIB, needed.getKey(), report.freeBytes() / MIB));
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

  /** One group goes first. Otherwise two restores could close a part of the groups each. */
  private CompletionStage<Answer<Restores.Begun>> closeFirst(Restore restore, States states) {
    RestoreCommand close = new RestoreCommand.CloseForRestore(restore);
    return Answer.after(client.tell(List.of(states.groups().first()), close, BackupClient.LIMIT), first ->
        first.first(state -> state.isClosedFor(restore.revision())).isPresent()
            ? closeAll(restore, states) : unavailable("the groups cannot be closed yet"));
  }

  private CompletionStage<Answer<Restores.Begun>> closeAll(Restore restore, States before) {
    RestoreCommand close = new RestoreCommand.CloseForRestore(restore);
    return Answer.after(client.tell(before.groups(), close, BackupClient.LIMIT), states -> {
      States closed = states.where(state -> state.isClosedFor(restore.revision()));
      if (closed.coverAllKeys()) {
        return new Answer.Done<>(new Restores.Begun(restore.revision(), closed.keys())).now();
      }
      return states.first(state -> state.restore().isEmpty() && !state.contents().isUnused()).isPresent()
          ? giveUp(restore, closed) : unavailable("the groups cannot be closed yet");
    });
  }

  private CompletionStage<Answer<Restores.Begun>> resume(Restore restore, States states) {
    States closed = states.where(state -> state.isClosedFor(restore.revision()));
    boolean isOpening = Restores.isOpening(states, restore.revision());
    if (isOpening && closed.keys() == 0) {
      return giveUp(restore, closed); // A complete restore opens a group with keys last, so this one was being given up.
    }
    if (!restore.backup().equals(backup.sha256())) {
      return conflict(("the restore of another backup has begun, whose SHA-256 is %s; continue it with that file, "
          + "or use a new cluster").formatted(restore.backup()));
    }
    return isOpening ? new Answer.Done<>(new Restores.Begun(restore.revision(), backup.keys())).now() : closeAll(restore, states);
  }

  /** A client has written to a group before it was closed. The others are still empty. */
  private CompletionStage<Answer<Restores.Begun>> giveUp(Restore restore, States closed) {
    RestoreCommand open = new RestoreCommand.OpenAfterRestore(restore.revision());
    return Answer.after(client.tell(closed.groups(), open, BackupClient.LIMIT),
        _ -> unavailable("a client has written to the cluster, so the groups were opened again"));
  }

  private static <T> CompletionStage<Answer<T>> conflict(String detail) {
    return new Answer.Conflict<T>(detail).now();
  }

  private static <T> CompletionStage<Answer<T>> unavailable(String detail) {
    return new Answer.Unavailable<T>(detail).now();
  }
}
