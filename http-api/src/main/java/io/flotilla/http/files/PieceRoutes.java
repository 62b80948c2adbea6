package io.flotilla.http.files;

import io.flotilla.files.FileBackups;
import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.Piece;
import io.flotilla.http.Answers;
import io.flotilla.http.BackupIds;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The pin of a backup, and the bytes of its pieces in both directions. Each request may be repeated, on any node. */
public final class PieceRoutes {
  private static final int MAX_LIST_BYTES = 1 << 20;
  private static final int MAX_ANSWER_BYTES = 4 << 20;

  /** Only the pieces of objects with hundreds of gigabytes come so large. */
  private static final int MAX_UPLOAD_BYTES = 80 << 20;

  private static final Duration LIMIT = Duration.ofSeconds(45);

  private final BlockingCalls<FileBackups> calls;
  private final Bodies bodies;

  public PieceRoutes(Optional<FileBackups> backups, HttpContext http) {
    calls = new BlockingCalls<>(backups);
    bodies = http.bodies();
  }

  public List<Route> routes() {
    return List.of(
        Route.put("/v1/backup/pins/{pin}", RequiredPermission.ADMIN, this::renew),
        Route.delete("/v1/backup/pins/{pin}", RequiredPermission.ADMIN, this::end),
        Route.post("/v1/backup/pieces", RequiredPermission.ADMIN, this::read),
        Route.post("/v1/restore/pieces", RequiredPermission.ADMIN, this::store));
  }

  private CompletionStage<Response> renew(Call call) {
    call.query();
    UUID pin = BackupIds.of(call.text("pin"));
    return calls.answer(call.reads(), backups -> {
      backups.renew(pin);
      return Map.of("lifetimeMillis", backups.pinLifetime().toMillis());
    });
  }

  private CompletionStage<Response> end(Call call) {
    call.query();
    UUID pin = BackupIds.of(call.text("pin"));
    return calls.answer(call.reads(), backups -> {
      backups.end(pin);
      return Map.of("lifetimeMillis", 0);
    });
  }

  private CompletionStage<Response> read(Call call) {
    call.query();
    return bodies.read(call.request(), "body", MAX_LIST_BYTES, body -> {
      List<Piece> pieces = parse(PieceLists::read, body);
      if (Piece.lengthOf(pieces) > MAX_ANSWER_BYTES) {
        throw Problem.badRequest("body: the pieces must have at most %d bytes together".formatted(MAX_ANSWER_BYTES))
            .refused();
      }
      return calls.respond(call.reads(), LIMIT, backups -> Response.of(Answers.OCTET_STREAM, backups.bytesOf(pieces)));
    });
  }

  private CompletionStage<Response> store(Call call) {
    UUID backup = BackupIds.required(call.query("backup"));
    return bodies.read(call.request(), "body", MAX_UPLOAD_BYTES, body -> {
      List<FileBackups.PieceBytes> pieces = parse(PieceLists::readWithBytes, body);
      return calls.answer(call.reads(), LIMIT, backups -> {
        backups.store(backup, pieces);
        return Map.of("pieces", pieces.size());
      });
    });
  }

  private static <T> T parse(Function<byte[], T> parser, byte[] body) {
    try {
      return parser.apply(body);
    } catch (IllegalArgumentException malformed) {
      throw Problem.badRequest("body: " + malformed.getMessage()).refused();
    }
  }
}
