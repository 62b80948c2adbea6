package io.flotilla.http.zookeeper;

import com.typesafe.config.Config;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.ZnodeLines;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.http.Answers;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.settings.SettingsReader;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.transfer.TreeImports;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.flotilla.zookeeper.tree.ImportAttempt;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The steps that load a tree or a subtree, and the one that follows a return to copies of the data folders. Each may be repeated, on any node. */
public final class ImportRoutes {
  private static final String PATH = "/v1/zookeeper/import";
  private static final Duration LIMIT = Duration.ofSeconds(15);
  /** JSON makes data a third larger, and an ACL of at most 1 MiB up to six times. */
  private static final int BODY_FACTOR = 4;

  private final TreeImports imports;
  private final ClusterDirectory directory;
  private final ZnodeLimits limits;
  private final Rules rules;
  private final IntSupplier folderLevel;
  private final Bodies bodies;
  private final Executor blocking;

  /** What this node's settings say about a znode that a client creates. */
  public record Rules(ZnodeLimits limits, Duration containerDelay, boolean enforcesQuotas) {
    public static Rules from(Config root) {
      SettingsReader block = SettingsReader.ofBlock(root, ZooKeeperSettings.BLOCK);
      return new Rules(ZnodeLimits.from(root), block.duration("container-delay"), block.isOn("enforce-quotas"));
    }
  }

  /** {@code blocking} parses the pages. */
  public ImportRoutes(TreeClient tree, ClusterDirectory directory, Rules rules, IntSupplier folderLevel, Bodies bodies,
      Executor blocking) {
    this.imports = new TreeImports(tree, LIMIT);
    this.directory = directory;
    this.limits = rules.limits();
    this.rules = rules;
    this.folderLevel = folderLevel;
    this.bodies = bodies;
    this.blocking = blocking;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(PATH, RequiredPermission.ADMIN, this::state),
        Route.post(PATH, RequiredPermission.ADMIN, this::begin),
        Route.post(PATH + "/{attempt}/subtree", RequiredPermission.ADMIN, this::beginSubtree),
        Route.post(PATH + "/{attempt}/znodes", RequiredPermission.ADMIN, this::load),
        Route.post(PATH + "/{attempt}/finish", RequiredPermission.ADMIN, this::finish),
        Route.delete(PATH + "/{attempt}", RequiredPermission.ADMIN, this::giveUp),
        Route.post("/v1/zookeeper/restored", RequiredPermission.ADMIN, this::raiseZxid));
  }

  private CompletionStage<Response> state(Call call) {
    call.query();
    return answer(call, imports::state);
  }

  private CompletionStage<Response> begin(Call call) {
    QueryParameters query = call.query("attempt", "zxid", "nonce");
    OptionalLong attempt = query.number("attempt", 1, Long.MAX_VALUE);
    OptionalLong zxid = query.number("zxid", 0, Long.MAX_VALUE);
    OptionalLong nonce = query.number("nonce", 0, Long.MAX_VALUE);
    if (attempt.isPresent() != zxid.isPresent() || attempt.isPresent() != nonce.isPresent()) {
      throw Problem.badRequest("query parameters attempt, zxid and nonce: must be given together").refused();
    }
    return answer(call, () -> attempt.isPresent()
        ? imports.begin(new TreeCommand.BeginImport(attempt.getAsLong(), zxid.getAsLong(), nonce.getAsLong()))
        : imports.begin(ThreadLocalRandom.current().nextLong()));
  }

  private CompletionStage<Response> beginSubtree(Call call) {
    long attempt = attemptOf(call);
    return bodies.readObject(call, List.of("target", "nonce"), body -> {
      var begin = new TreeCommand.BeginSubtreeImport(attempt, body.number("nonce"), body.string("target"), rules.enforcesQuotas());
      return answer(call, () -> imports.beginSubtree(begin));
    });
  }

  private CompletionStage<Response> load(Call call) {
    long attempt = attemptOf(call);
    long after = call.query("after").number("after", 0, Long.MAX_VALUE)
        .orElseThrow(() -> Problem.badRequest("query parameter after: must be given").refused());
    return bodies.read(call.request(), "body", BODY_FACTOR * limits.maxBytes(),
        body -> CompletableFuture.supplyAsync(() -> pageOf(body), blocking)
            .thenCompose(page -> answer(call, () -> imports.load(attempt, after, page))));
  }

  private List<SavedZnode> pageOf(byte[] body) {
    List<SavedZnode> page;
    try {
      page = ZnodeLines.read(body);
    } catch (BadFileException bad) {
      throw Problem.badRequest("body: " + bad.getMessage()).refused();
    }
    page.forEach(znode -> limits.problemOf(znode).ifPresent(ImportRoutes::refuseAsTooLarge));
    long bytes = page.stream().mapToLong(SavedZnode::sizeBytes).sum();
    if (bytes > limits.maxBytes()) {
      refuseAsTooLarge("the znodes of the page take %s bytes: must take at most %s".formatted(bytes, limits.maxBytes()));
    }
    return page;
  }

  private static void refuseAsTooLarge(String detail) {
    throw Problem.of(Problem.Kind.TOO_LARGE, detail).refused();
  }

  private CompletionStage<Response> finish(Call call) {
    long attempt = attemptOf(call);
    return bodies.readObject(call, List.of("znodes", "checksum", "zxid"), body -> {
      Tally sent = new Tally(body.number("znodes"), body.string("checksum"));
      if (!sent.checksum().matches("[0-9a-f]{64}")) {
        throw body.refused("checksum", "must be 64 hexadecimal digits");
      }
      long zxid = body.number("zxid", 0, SavedZnode.MAX_ZXID);
      return answer(call, () -> imports.finish(attempt, sent, zxid));
    });
  }

  private CompletionStage<Response> giveUp(Call call) {
    call.query();
    long attempt = attemptOf(call);
    return answer(call, () -> imports.giveUp(attempt));
  }

  /** The client chooses the zxid. Otherwise a late copy of its request would end the new sessions too. */
  private CompletionStage<Response> raiseZxid(Call call) {
    return bodies.readObject(call, List.of("zxid"), body -> {
      long zxid = body.number("zxid", 0, SavedZnode.MAX_ZXID);
      if (folderLevel.getAsInt() < TreeCommand.RaiseZxid.LEVEL) {
        throw Problem.needsUpgrade("raising the zxid needs level %d; run: flotilla upgrade finish"
            .formatted(TreeCommand.RaiseZxid.LEVEL)).refused();
      }
      return answer(call, () -> imports.raiseZxid(zxid));
    });
  }

  private static long attemptOf(Call call) {
    String attempt = call.text("attempt");
    if (!attempt.matches("[0-9]{1,18}")) {
      throw Problem.badRequest("attempt: must be the number that POST %s has returned, not '%s'".formatted(PATH, attempt))
          .refused();
    }
    return Long.parseLong(attempt);
  }

  private CompletionStage<Response> answer(Call call, Supplier<CompletionStage<TreeOutcome>> step) {
    TreeGroup.require(directory);
    String silence = "the group %s has not responded in time".formatted(TreeClient.GROUP);
    return step.get().thenApply(outcome -> switch (outcome) {
      case TreeOutcome.Replied(TreeReply.ImportState state) -> Answers.json(documentOf(state));
      case TreeOutcome.Replied(TreeReply.ImportRefused(var reason)) -> conflict(reason);
      case TreeOutcome.Replied(TreeReply.Malformed(var reason)) -> Answers.problem(Problem.badRequest(reason));
      case TreeOutcome.Replied(var other) -> throw new IllegalStateException("no reply to an import: " + other);
      case TreeOutcome.Full _ -> conflict(("the group %s is full; its nodes need a larger heap, a higher "
          + "flotilla.raft.max-state-size, or more free disk space").formatted(TreeClient.GROUP));
      case TreeOutcome.Unknown _ ->
          Answers.problem(call.isRead() ? Problem.unavailable(silence, 1) : Problem.outcomeUnknown(silence));
    });
  }

  private static Response conflict(String detail) {
    return Answers.problem(Problem.of(Problem.Kind.CONFLICT, detail));
  }

  private Map<String, Object> documentOf(TreeReply.ImportState state) {
    ImportAttempt attempt = state.attempt();
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("attempt", attempt.number());
    document.put("phase", switch (attempt.phase()) {
      case LOADING  -> "loading";
      case FINISHED -> "finished";
      case GIVEN_UP -> "none";
    });
    document.put("znodes", attempt.loaded().znodes());
    document.put("checksum", attempt.loaded().checksum());
    document.put("zxid", state.zxid());
    state.whyUsed().ifPresent(reason -> document.put("whyUsed", reason));
    document.put("maxDataBytes", limits.maxDataBytes());
    document.put("maxZnodeBytes", limits.maxBytes());
    document.put("maxAnswerBytes", limits.maxAnswerBytes());
    document.put("containerDelayMillis", rules.containerDelay().toMillis());
    return document;
  }
}
