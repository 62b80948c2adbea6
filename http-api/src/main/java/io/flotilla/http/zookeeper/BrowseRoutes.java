package io.flotilla.http.zookeeper;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.zookeeper.PortDirectory;
import io.flotilla.zookeeper.gateway.SessionClient;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.Paths;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Shows the nodes' ports, the tree and the sessions. Every node answers, even if its own port is off. */
public final class BrowseRoutes {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final int DEFAULT_ITEMS = 100;
  private static final int MAX_ITEMS = 1_000;
  private static final Pattern SESSION_ID = Pattern.compile("0x\\p{XDigit}{1,16}");

  private final TreeClient tree;
  private final ClusterDirectory directory;
  private final Supplier<CompletionStage<List<PortDirectory.OfNode>>> ports;
  private final Function<List<Long>, CompletionStage<Map<Long, SessionClient>>> clients;

  public BrowseRoutes(TreeClient tree, ClusterDirectory directory,
      Supplier<CompletionStage<List<PortDirectory.OfNode>>> ports,
      Function<List<Long>, CompletionStage<Map<Long, SessionClient>>> clients) {
    this.tree = tree;
    this.directory = directory;
    this.ports = ports;
    this.clients = clients;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/zookeeper/ports", RequiredPermission.ADMIN, this::ports),
        Route.get("/v1/zookeeper/summary", RequiredPermission.ADMIN, this::summary),
        Route.get("/v1/zookeeper/znode", RequiredPermission.ADMIN, this::znode),
        Route.get("/v1/zookeeper/data", RequiredPermission.ADMIN, this::data),
        Route.get("/v1/zookeeper/children", RequiredPermission.ADMIN, this::children),
        Route.get("/v1/zookeeper/sessions", RequiredPermission.ADMIN, this::sessions),
        Route.get("/v1/zookeeper/sessions/{session}", RequiredPermission.ADMIN, this::session));
  }

  private CompletionStage<Response> ports(Call call) {
    call.query();
    TreeGroup.requireView(directory);
    return ports.get().thenApply(nodes -> Answers.json(BrowseJson.ports(nodes)));
  }

  private CompletionStage<Response> summary(Call call) {
    call.query();
    return ask(call, new TreeQuery.Summarize(), "the tree", TreeReply.Summary.class,
        found -> Answers.json(BrowseJson.summary(found)));
  }

  private CompletionStage<Response> znode(Call call) {
    String path = pathIn(call.query("path"));
    return ask(call, new TreeQuery.Describe(path), znodeAt(path), TreeReply.Described.class,
        found -> Answers.json(BrowseJson.znode(path, found)));
  }

  /** Without the header, a browser could run a stored page or script with the administrator's rights. */
  private CompletionStage<Response> data(Call call) {
    String path = pathIn(call.query("path"));
    return ask(call, new TreeQuery.GetData(path), znodeAt(path), TreeReply.Data.class, found -> Answers.value(found.bytes()));
  }

  private CompletionStage<Response> children(Call call) {
    QueryParameters query = call.query("path", "start", "order", "limit");
    String path = pathIn(query);
    return ask(call, childrenQuery(path, query), znodeAt(path), TreeReply.ChildPage.class, page -> Answers.json(BrowseJson.children(page)));
  }

  private static TreeQuery childrenQuery(String path, QueryParameters query) {
    String order = query.string("order").orElse("name");
    return switch (order) {
      case "name" -> new TreeQuery.ListChildren(path, query.string("start").orElse(""), limitIn(query));
      case "created" -> {
        if (query.string("start").isPresent()) {
          throw Problem.badRequest("query parameter start: not allowed with order=created").refused();
        }
        yield new TreeQuery.ListOldestChildren(path, limitIn(query));
      }
      default -> throw Problem.badRequest("query parameter order: must be name or created, not '%s'".formatted(order)).refused();
    };
  }

  private CompletionStage<Response> sessions(Call call) {
    QueryParameters query = call.query("start", "limit");
    long start = query.string("start").map(text -> sessionId("query parameter start", text)).orElse(0L);
    return askThen(call, new TreeQuery.ListSessions(start, limitIn(query)), "the tree", TreeReply.SessionPage.class,
        page -> clients.apply(page.sessions().stream().map(session -> session.id()).toList())
            .thenApply(found -> Answers.json(BrowseJson.sessions(page, found))));
  }

  private CompletionStage<Response> session(Call call) {
    QueryParameters query = call.query("start", "limit");
    long id = sessionId("session", call.text("session"));
    return askThen(call, new TreeQuery.ListEphemerals(id, query.string("start").orElse(""), limitIn(query)),
        "session " + BrowseJson.hex(id), TreeReply.EphemeralPage.class,
        page -> clients.apply(List.of(id)).thenApply(found -> Answers.json(BrowseJson.session(id, page, found))));
  }

  /** {@code subject} names what may not exist. */
  private <R extends TreeReply> CompletionStage<Response> ask(Call call, TreeQuery query, String subject, Class<R> expected,
      Function<R, Response> answer) {
    return askThen(call, query, subject, expected, answer.andThen(CompletableFuture::completedFuture));
  }

  private <R extends TreeReply> CompletionStage<Response> askThen(Call call, TreeQuery query, String subject,
      Class<R> expected, Function<R, CompletionStage<Response>> answer) {
    TreeGroup.require(directory);
    return tree.ask(query, LIMIT).thenCompose(outcome -> switch (outcome) {
      case TreeOutcome.Replied(TreeReply.NotFound _) ->
          throw Problem.of(Problem.Kind.NOT_FOUND, subject + " does not exist").refused();
      case TreeOutcome.Replied(TreeReply.Malformed _) -> throw Problem.of(Problem.Kind.CONFLICT,
          "the leader of %s does not know this request; finish the upgrade first".formatted(TreeClient.GROUP)).refused();
      case TreeOutcome.Replied(var reply) -> answer.apply(expected.cast(reply)).thenApply(call.reads()::counted);
      case TreeOutcome.Full _, TreeOutcome.Unknown _ ->
          throw Problem.unavailable("the group %s has not responded in time".formatted(TreeClient.GROUP), 1).refused();
    });
  }

  private static String pathIn(QueryParameters query) {
    String path = query.string("path").orElse(Paths.ROOT);
    if (!Paths.isValid(path)) {
      throw Problem.badRequest("query parameter path: must be a valid path of ZooKeeper, such as / or /a/b, not '%s'"
          .formatted(path)).refused();
    }
    return path;
  }

  private static String znodeAt(String path) {
    return "znode '%s'".formatted(path);
  }

  private static int limitIn(QueryParameters query) {
    return (int) query.number("limit", 1, MAX_ITEMS).orElse(DEFAULT_ITEMS);
  }

  private static long sessionId(String place, String text) {
    if (!SESSION_ID.matcher(text).matches()) {
      throw Problem.badRequest("%s: must be 0x and at most 16 hexadecimal digits, not '%s'".formatted(place, text)).refused();
    }
    return Long.parseUnsignedLong(text.substring(2), 16);
  }
}
