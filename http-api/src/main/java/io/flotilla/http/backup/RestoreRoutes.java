package io.flotilla.http.backup;

import io.flotilla.backup.AccessLines;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.KeyLines;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Json;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** {@code /v1/restore}: the steps of {@code flotilla backup restore}. Each may be repeated, on any node. */
public final class RestoreRoutes {
  private static final long MAX_BODY_BYTES = 2L << 20;
  private static final long MAX_PART_BYTES = 1L << 48;

  /** Reads lines of a backup. */
  private interface Parser<T> {
    T parse(byte[] lines) throws BadFileException;
  }

  private record UnfinishedJson(Optional<String> sha256) {}

  private final Restores restores;
  private final AccessClient access;
  private final Bodies bodies;
  private final long maxLinesBytes;
  private final Executor blocking;

  /** {@code blocking} parses the bodies. */
  public RestoreRoutes(Restores restores, AccessClient access, HttpContext http, Executor blocking) {
    this.restores = restores;
    this.access = access;
    this.bodies = http.bodies();
    this.maxLinesBytes = MAX_BODY_BYTES + 2 * http.settings().maxValueBytes();
    this.blocking = blocking;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/restore", RequiredPermission.ADMIN, this::unfinished),
        Route.post("/v1/restore", RequiredPermission.ADMIN, this::begin),
        Route.post("/v1/restore/names", RequiredPermission.ADMIN, this::names),
        Route.post("/v1/restore/{restore}/keys", RequiredPermission.ADMIN, this::keys),
        Route.post("/v1/restore/{restore}/finish", RequiredPermission.ADMIN, this::finish));
  }

  private CompletionStage<Response> unfinished(Call call) {
    call.query();
    return BackupAnswers.json(restores.unfinished(), UnfinishedJson::new);
  }

  private CompletionStage<Response> begin(Call call) {
    boolean onlyContinues = BackupRoutes.isTrue(call.query("continue-only"), "continue-only");
    call.checkJson();
    return bodies.read(call.request(), "body", MAX_BODY_BYTES, body -> {
      Outline backup = outlineOf(JsonFields.of("", Json.parse(body)));
      Instant now = Instant.now();
      return BackupAnswers.json(onlyContinues ? restores.resume(backup, now) : restores.begin(backup, now), begun -> begun);
    });
  }

  private static Outline outlineOf(JsonFields body) {
    body.checkNames(List.of("sha256", "time", "revision", "keys", "largestValueBytes", "parts"));
    if (!body.string("sha256").matches("[0-9a-f]{64}")) {
      throw body.refused("sha256", "must be 64 hexadecimal digits");
    }
    return new Outline(body.string("sha256"), timeOf(body, "time"), body.number("revision"), body.number("keys"),
        body.number("largestValueBytes"), partsOf(body));
  }

  static Instant timeOf(JsonFields body, String name) {
    try {
      return Instant.parse(body.string(name));
    } catch (DateTimeParseException _) {
      throw body.refused(name, "must be a time such as 2030-01-31T12:00:00Z");
    }
  }

  private static List<Outline.Part> partsOf(JsonFields body) {
    List<Outline.Part> parts = new ArrayList<>();
    for (JsonFields part : body.objects("parts")) {
      part.checkNames(List.of("start", "bytes"));
      String start = part.string("start");
      boolean isInOrder = parts.isEmpty() ? start.isEmpty()
          : KeyRange.ORDER.compare(parts.getLast().start(), part.key("start").toString()) < 0;
      if (!isInOrder) {
        throw part.refused("start", "must be empty in the first part, and above the previous start in all others");
      }
      parts.add(new Outline.Part(start, part.number("bytes", 0, MAX_PART_BYTES)));
    }
    return parts;
  }

  private CompletionStage<Response> keys(Call call) {
    long id = idOf(call);
    return readLines(call, KeyLines::read, keys -> BackupAnswers.json(restores.load(id, keys), count -> Map.of("keys", count)));
  }

  private CompletionStage<Response> names(Call call) {
    return readLines(call, AccessLines::read, saved -> AdminAnswers.show(access.read(), current ->
        access.change(current, list -> list.withMissing(saved))
            .thenApply(reply -> AdminAnswers.of(reply, Answers.json(Map.of("differing", current.differingFrom(saved)))))));
  }

  private CompletionStage<Response> finish(Call call) {
    long id = idOf(call);
    return bodies.readObject(call, List.of("keys"),
        body -> BackupAnswers.json(restores.finish(id, body.number("keys")), revision -> Map.of("revision", revision)));
  }

  private static long idOf(Call call) {
    String id = call.text("restore");
    if (!id.matches("[0-9]{1,18}")) {
      throw Problem.badRequest("restore: must be the id that POST /v1/restore has returned, not '%s'".formatted(id)).refused();
    }
    return Long.parseLong(id);
  }

  private <T> CompletionStage<Response> readLines(Call call, Parser<T> parser,
      Function<T, CompletionStage<Response>> use) {
    call.query();
    return bodies.read(call.request(), "body", maxLinesBytes,
        body -> CompletableFuture.supplyAsync(() -> parse(parser, body), blocking).thenCompose(use));
  }

  private static <T> T parse(Parser<T> parser, byte[] body) {
    try {
      return parser.parse(body);
    } catch (BadFileException bad) {
      throw Problem.badRequest("body: " + bad.getMessage()).refused();
    }
  }
}
