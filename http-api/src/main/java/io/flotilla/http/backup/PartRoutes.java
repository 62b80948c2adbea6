package io.flotilla.http.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.save.ClusterParts;
import io.flotilla.cluster.backup.BackupNotes;
import io.flotilla.cluster.backup.BackupNotesClient;
import io.flotilla.cluster.backup.BackupTimes;
import io.flotilla.cluster.backup.PartialBackup;
import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.ClientAdmission;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.http.Answers;
import io.flotilla.http.BackupIds;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.kv.move.ShardAdmin;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The parts of backups, the time of the last backup, and the end of a restore. Each request may be repeated, on any
 * node.
 */
public final class PartRoutes {
  private static final long MAX_BODY_BYTES = 4L << 20;
  private static final int MAX_LACKS = 1_024;

  private record PartJson(String name, boolean hasData) {}

  private record PartsJson(String cluster, List<PartJson> parts) {}

  private record PartialJson(String time, List<String> lacks) {}

  private record StateJson(boolean closed, boolean restored, Optional<String> lastBackup, Optional<PartialJson> partialBackup) {}

  private record LoadedJson(long records, boolean done, List<byte[]> missing) {}

  private final ClusterParts parts;
  private final BackupNotesClient notes;
  private final ClientAdmission admission;
  private final Supplier<ClusterIdentity> identity;
  private final Bodies bodies;

  public PartRoutes(ClusterParts parts, BackupNotesClient notes, ClientAdmission admission,
      Supplier<ClusterIdentity> identity, Bodies bodies) {
    this.parts = parts;
    this.notes = notes;
    this.admission = admission;
    this.identity = identity;
    this.bodies = bodies;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/backup/state", RequiredPermission.NAME, this::state),
        Route.put("/v1/backup/state", RequiredPermission.ADMIN, this::noteBackup),
        Route.get("/v1/backup/parts", RequiredPermission.ADMIN, this::list),
        Route.post("/v1/restore/part", RequiredPermission.ADMIN, this::load),
        Route.post("/v1/restore/raise", RequiredPermission.ADMIN, this::raise),
        Route.post("/v1/restore/open", RequiredPermission.ADMIN, this::open));
  }

  private CompletionStage<Response> state(Call call) {
    call.query();
    return BackupAnswers.ofPart(notes.read().thenCompose(this::stateOf));
  }

  private CompletionStage<Response> noteBackup(Call call) {
    return bodies.readObject(call, List.of("lastBackup", "lacks"), body -> {
      Instant time = RestoreRoutes.timeOf(body, "lastBackup");
      if (time.isBefore(Instant.EPOCH) || BackupTimes.isFarAhead(time, Instant.now())) {
        throw body.refused("lastBackup", "must lie between 1970 and the node's time");
      }
      List<String> lacks = body.strings("lacks", false);
      if (lacks.size() > MAX_LACKS || !lacks.stream().allMatch(BackupHeader::isNameOfPart)) {
        throw body.refused("lacks", "must be at most %d names of lower-case letters, digits and hyphens".formatted(MAX_LACKS));
      }
      return BackupAnswers.ofPart(notes.noteBackup(time, lacks).thenCompose(this::stateOf));
    });
  }

  private CompletionStage<Response> open(Call call) {
    call.query();
    return BackupAnswers.ofPart(notes.noteRestore().thenCompose(known -> {
      admission.open();
      return stateOf(known);
    }));
  }

  private CompletionStage<Response> stateOf(BackupNotes known) {
    Instant now = Instant.now();
    return notes.readPartial().thenApply(partial -> Answers.json(jsonOf(known.asOf(now), partial.asOf(now))));
  }

  private StateJson jsonOf(BackupNotes known, PartialBackup partial) {
    return new StateJson(!admission.isOpen(), known.isRestored(), known.lastBackupMillis().map(PartRoutes::timeOf),
        partial.isLast(known) ? Optional.of(new PartialJson(timeOf(partial.timeMillis()), partial.lacks())) : Optional.empty());
  }

  private static String timeOf(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  private CompletionStage<Response> list(Call call) {
    call.query();
    return BackupAnswers.ofPart(parts.survey().thenApply(found -> {
      String cluster = identity.get().clusterId().orElseThrow(() -> PartRefusal.temporary("the cluster has no id yet"))
          .toString();
      return Answers.json(new PartsJson(cluster,
          found.keySet().stream().map(name -> new PartJson(name, found.get(name))).toList()));
    }));
  }

  private CompletionStage<Response> load(Call call) {
    QueryParameters query = call.query("name", "backup", "after", "last");
    String name = nameOf(query);
    UUID backup = BackupIds.required(query);
    long after = query.number("after", 0, Long.MAX_VALUE).orElse(0);
    boolean isLast = BackupRoutes.isTrue(query, "last");
    return bodies.read(call.request(), "body", MAX_BODY_BYTES, body -> {
      BackupPart.Load load =
          new BackupPart.Load(backup, after, recordsOf(name, body), isLast, ShardAdmin.unusedRevision(Instant.now()));
      return BackupAnswers.ofPart(completedFuture(name).thenApply(parts::named)
          .thenCompose(part -> part.load(load))
          .thenApply(loaded -> Answers.json(new LoadedJson(loaded.records(), loaded.isDone(), loaded.missing()))));
    });
  }

  private CompletionStage<Response> raise(Call call) {
    String name = nameOf(call.query("name"));
    long number = ShardAdmin.unusedRevision(Instant.now());
    return BackupAnswers.ofPart(completedFuture(name).thenApply(parts::named).thenCompose(part -> part.raiseNumbers(number))
        .thenApply(_ -> Answers.json(Map.of("revision", number))));
  }

  private static String nameOf(QueryParameters query) {
    return query.string("name").orElseThrow(() -> Problem.badRequest("query parameter name: must be given").refused());
  }

  private static List<byte[]> recordsOf(String part, byte[] body) {
    try {
      return PartRecord.readAll(part, body);
    } catch (BadFileException bad) {
      throw Problem.badRequest("body: " + bad.getMessage()).refused();
    }
  }
}
