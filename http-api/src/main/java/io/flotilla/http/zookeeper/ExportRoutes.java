package io.flotilla.http.zookeeper;

import io.flotilla.backup.ZnodeLines;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.http.Answers;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Numbers;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.transfer.TreeBackup;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** {@code /v1/zookeeper/export}: the znodes of one moment, in pages. Each step may be repeated, on any node. */
public final class ExportRoutes {
  private static final String PATH = "/v1/zookeeper/export/{nonce}";

  private final TreeClient tree;
  private final ClusterDirectory directory;
  private final ZnodeLimits limits;
  private final Bodies bodies;
  private final Executor blocking;

  /** {@code blocking} encodes the pages. */
  public ExportRoutes(TreeClient tree, ClusterDirectory directory, ZnodeLimits limits, Bodies bodies, Executor blocking) {
    this.tree = tree;
    this.directory = directory;
    this.limits = limits;
    this.bodies = bodies;
    this.blocking = blocking;
  }

  public List<Route> routes() {
    return List.of(Route.post(PATH, RequiredPermission.ADMIN, this::read), Route.delete(PATH, RequiredPermission.ADMIN, this::end));
  }

  /** The path is in the body, because it may be longer than a URL. */
  private CompletionStage<Response> read(Call call) {
    TreeBackup export = exportOf(call);
    return bodies.readOptional(call, "after", after -> {
      TreeGroup.require(directory);
      return after.map(export::pageAfter).orElseGet(export::firstPage).thenApplyAsync(ExportRoutes::answerOf, blocking);
    });
  }

  private static Response answerOf(TreeBackup.Step step) {
    return switch (step) {
      case TreeBackup.Page(long zxid, var znodes) -> {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        znodes.forEach(znode -> lines.writeBytes(ZnodeLines.write(znode)));
        yield Response.of("application/octet-stream", lines.toByteArray()).withHeader("Flotilla-Zxid", Long.toString(zxid));
      }
      case TreeBackup.Refused(var reason) -> Answers.problem(Problem.of(Problem.Kind.CONFLICT, reason));
      case TreeBackup.Lost(var reason) -> Answers.problem(Problem.of(Problem.Kind.CONFLICT, reason + "; run the export again"));
      case TreeBackup.Failed(var reason) -> Answers.problem(Problem.unavailable(reason, 1));
    };
  }

  private CompletionStage<Response> end(Call call) {
    TreeBackup export = exportOf(call);
    TreeGroup.require(directory);
    return export.end().thenApply(outcome -> outcome instanceof TreeOutcome.Replied ? Answers.json(Map.of("ended", true))
        : Answers.problem(Problem.outcomeUnknown("the group %s has not responded in time".formatted(TreeClient.GROUP))));
  }

  private TreeBackup exportOf(Call call) {
    call.query();
    return new TreeBackup(tree, limits, Numbers.parse("nonce", call.text("nonce"), 0, Long.MAX_VALUE));
  }
}
