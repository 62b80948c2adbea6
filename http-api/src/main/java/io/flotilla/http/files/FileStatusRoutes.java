package io.flotilla.http.files;

import io.flotilla.files.FileAdmin;
import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.http.Call;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Shows the state of the file store on all nodes, and starts a check of all copies. */
public final class FileStatusRoutes {
  private static final int MAX_DAMAGED_OBJECTS = 1_000;
  /** Less than the time after which an idle connection is closed. */
  private static final Duration SEARCH_LIMIT = Duration.ofSeconds(50);

  private record NameJson(String bucket, String key) {}

  private record DamagedJson(List<NameJson> objects, boolean more) {}

  private final BlockingCalls<FileAdmin> calls;

  /** {@code admin} is empty if the file store is off. */
  public FileStatusRoutes(Optional<FileAdmin> admin) {
    calls = new BlockingCalls<>(admin);
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/files", RequiredPermission.OPERATE, this::status),
        Route.post("/v1/files/check", RequiredPermission.OPERATE, this::beginCheck),
        Route.get("/v1/files/damaged", RequiredPermission.OPERATE, this::damaged));
  }

  private CompletionStage<Response> status(Call call) {
    call.query();
    return calls.answer(call.reads(), admin -> StatusJson.of(admin.status()));
  }

  private CompletionStage<Response> beginCheck(Call call) {
    call.query();
    return calls.answer(call.reads(), admin -> StatusJson.of(admin.beginCheck()));
  }

  private CompletionStage<Response> damaged(Call call) {
    call.query();
    call.caller().checkHasToken("a list of objects");
    return calls.answer(call.reads(), SEARCH_LIMIT, admin -> {
      FileAdmin.Status status = admin.status();
      List<NameJson> names = admin.damagedObjects(status, MAX_DAMAGED_OBJECTS + 1).stream()
          .map(name -> new NameJson(name.bucket(), name.key())).toList();
      long pieces = status.nodes().values().stream().mapToLong(node -> node.repairs().unreadablePieces()).sum();
      return new DamagedJson(names.stream().limit(MAX_DAMAGED_OBJECTS).toList(),
          names.size() > MAX_DAMAGED_OBJECTS || pieces > NodeStatus.MAX_LISTED_PIECES);
    });
  }
}
