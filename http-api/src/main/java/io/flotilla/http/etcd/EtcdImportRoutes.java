package io.flotilla.http.etcd;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.EtcdLines;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdReply.ImportRefused;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.Import;
import io.flotilla.etcd.store.Saved;
import io.flotilla.http.Answers;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.kv.move.ShardAdmin;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The steps that load etcd's keys, and the one that follows a return to copies of the data folders. Each may be
 * repeated, on any node.
 */
public final class EtcdImportRoutes {
  private static final String PATH = "/v1/etcd/import";
  private static final Duration LIMIT = Duration.ofSeconds(15);
  private static final int MAX_SOURCE_LENGTH = 256;
  /** An item has its numbers in addition to what a request may have. */
  private static final int AROUND_ITEM_BYTES = 1024;
  /** The line of a small item is three times as long as the item. */
  private static final int BODY_FACTOR = 4;

  /** {@code keys} and {@code leases} are those of the store, which must have none before an import. */
  record Document(long attempt, String source, String phase, long items, long revision, long keys, long leases,
      long maxPageBytes) {}

  private final EtcdGroup group;
  private final ClusterDirectory directory;
  private final long maxPageBytes;
  private final Bodies bodies;
  private final Executor blocking;

  /** {@code blocking} parses the pages. */
  public EtcdImportRoutes(GroupClient groups, ClusterDirectory directory, int maxRequestBytes, Bodies bodies,
      Executor blocking) {
    group = new EtcdGroup(groups, LIMIT);
    this.directory = directory;
    maxPageBytes = (long) maxRequestBytes + AROUND_ITEM_BYTES;
    this.bodies = bodies;
    this.blocking = blocking;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(PATH, RequiredPermission.ADMIN, this::state),
        Route.put(PATH + "/{attempt}", RequiredPermission.ADMIN, this::begin),
        Route.post(PATH + "/{attempt}/items", RequiredPermission.ADMIN, this::load),
        Route.post(PATH + "/{attempt}/finish", RequiredPermission.ADMIN, this::finish),
        Route.delete(PATH + "/{attempt}", RequiredPermission.ADMIN, this::giveUp),
        Route.post("/v1/etcd/restored", RequiredPermission.ADMIN, this::raiseRevision));
  }

  private CompletionStage<Response> state(Call call) {
    call.query();
    GroupAnswers.requireGroup(directory);
    return GroupAnswers.orProblem(call, group.state(GroupRequest.Kind.QUERY).thenApply(this::responseOf));
  }

  private CompletionStage<Response> begin(Call call) {
    long attempt = attemptOf(call);
    return bodies.readObject(call, List.of("revision", "source"), body -> {
      if (body.string("source").length() > MAX_SOURCE_LENGTH) {
        throw body.refused("source", "must have at most %d characters".formatted(MAX_SOURCE_LENGTH));
      }
      return send(call, new EtcdCommand.BeginImport(attempt, body.number("revision"), body.string("source")));
    });
  }

  private CompletionStage<Response> load(Call call) {
    long attempt = attemptOf(call);
    long after = call.query("after").number("after", 0, Integer.MAX_VALUE)
        .orElseThrow(() -> Problem.badRequest("query parameter after: must be given").refused());
    return bodies.read(call.request(), "body", BODY_FACTOR * maxPageBytes, body -> CompletableFuture.supplyAsync(() -> pageOf(body), blocking)
        .thenCompose(page -> send(call, new EtcdCommand.LoadPage(attempt, after, page))));
  }

  private List<Saved> pageOf(byte[] body) {
    List<Saved> page;
    try {
      page = EtcdLines.read(body);
    } catch (BadFileException bad) {
      throw Problem.badRequest("body: " + bad.getMessage()).refused();
    }
    long bytes = page.stream().mapToLong(Saved::sizeBytes).sum();
    if (bytes > maxPageBytes) {
      throw Problem.of(Problem.Kind.TOO_LARGE,
          "the items of the page take %d bytes: must take at most %d".formatted(bytes, maxPageBytes)).refused();
    }
    return page;
  }

  private CompletionStage<Response> finish(Call call) {
    long attempt = attemptOf(call);
    return bodies.readObject(call, List.of("items", "revision"),
        body -> send(call, new EtcdCommand.FinishImport(attempt, body.number("items"),
            body.number("revision", 0, Saved.MAX_REVISION))));
  }

  private CompletionStage<Response> giveUp(Call call) {
    call.query();
    return send(call, new EtcdCommand.GiveUpImport(attemptOf(call)));
  }

  private CompletionStage<Response> raiseRevision(Call call) {
    call.query();
    return send(call, new EtcdCommand.RaiseRevision(ShardAdmin.unusedRevision(Instant.now())));
  }

  private static long attemptOf(Call call) {
    String attempt = call.text("attempt");
    if (!attempt.matches("[1-9][0-9]{0,17}")) {
      throw Problem.badRequest("attempt: must be a positive number with at most 18 digits, not '%s'".formatted(attempt))
          .refused();
    }
    return Long.parseLong(attempt);
  }

  private CompletionStage<Response> send(Call call, EtcdCommand step) {
    GroupAnswers.requireGroup(directory);
    return GroupAnswers.orProblem(call, group.send(step, step instanceof EtcdCommand.LoadPage).thenApply(reply ->
        reply instanceof ImportRefused(String reason)
            ? Answers.problem(Problem.of(Problem.Kind.CONFLICT, "the store of etcd's keys refuses the step: " + reason))
            : responseOf((State) reply)));
  }

  private Response responseOf(State state) {
    Import latest = state.latestImport();
    return Answers.json(new Document(latest.attempt(), latest.source(), latest.phase().name().toLowerCase(Locale.ROOT),
        latest.loaded(), state.revision(), state.usage().keys(), state.leases(), maxPageBytes));
  }
}
