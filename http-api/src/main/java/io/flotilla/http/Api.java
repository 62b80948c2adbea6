package io.flotilla.http;

import io.flotilla.cluster.host.Standing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.model.headers.RawRequestURI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to the handler of its route, and turns every failure into a response. */
final class Api {
  private static final Logger LOG = LoggerFactory.getLogger(Api.class);
  private static final HttpHeader NO_STORE = RawHeader.create("Cache-Control", "no-store");

  private final KvRoutes kv;
  private final LeaseRoutes leases;
  private final LockRoutes locks;
  private final WatchRoutes watches;
  private final ClusterRoutes cluster;
  private final UpgradeRoutes upgrade;
  private final PlacementRoutes placement;
  private final ShardRoutes shards;
  private final MoveRoutes moves;
  private final JobRoutes jobs;
  private final OperationsRoutes operations;
  private final AccessRoutes access;
  private final Logins logins;
  private final Origins origins;
  private final Credentials credentials;
  private final AuditLog audit = new AuditLog();
  private final Bodies bodies;
  private final HttpMetrics metrics;
  private final Supplier<Standing> standing;

  Api(HttpServer.Services services, HttpSettings settings, Bodies bodies, ReadAnswers reads, Watchers watchers, HttpMetrics metrics) {
    logins = new Logins(settings);
    credentials = new Credentials(settings, services.access(), services.localToken(), logins);
    origins = new Origins(settings);
    kv = new KvRoutes(services.store(), settings, bodies, reads);
    leases = new LeaseRoutes(services.store(), bodies, reads);
    locks = new LockRoutes(services.store(), bodies, reads, watchers);
    watches = new WatchRoutes(services.store().watches(), watchers, reads, metrics);
    cluster = new ClusterRoutes(services.admin(), services.standing(), bodies);
    upgrade = new UpgradeRoutes(services.upgrades());
    placement = new PlacementRoutes(services.placement(), services.admin(), services.samples(), bodies);
    shards = new ShardRoutes(services.shards(), bodies);
    moves = new MoveRoutes(services.shards());
    jobs = new JobRoutes(services.jobs(), settings.jobFolders(), bodies);
    access = new AccessRoutes(services.access(), settings, bodies);
    operations = new OperationsRoutes(services.admin(), services.groups(), credentials, services.metrics());
    this.bodies = bodies;
    this.metrics = metrics;
    this.standing = services.standing();
  }

  /** Answers a request. The result never completes exceptionally. */
  CompletionStage<HttpResponse> handle(HttpRequest request) {
    long startedNanos = System.nanoTime();
    Target target = Target.parse(rawTarget(request));
    Call call = new Call(Route.of(target, method(request)).orElse(null), method(request), target, request, Caller.STRANGER);
    CompletionStage<HttpResponse> answer;
    try {
      call = identify(call);
      answer = dispatch(call).exceptionallyCompose(failure -> failed(request, failure));
    } catch (RefusedException refused) {
      answer = refuse(request, refused.problem());
    } catch (RuntimeException bug) {
      answer = failed(request, bug);
    }
    Call answered = call;
    return answer.thenApply(response -> {
      metrics.answered(answered.route(), answered.method(), response.status().intValue(), startedNanos);
      audit.onAnswered(answered, response.status().intValue());
      return withConventions(answered, response);
    });
  }

  /** Answers a request on a connection beyond the limit. */
  CompletionStage<HttpResponse> turnAway(HttpRequest request, Problem problem) {
    Target target = Target.parse(rawTarget(request));
    Call call = new Call(Route.of(target, method(request)).orElse(null), method(request), target, request, Caller.STRANGER);
    return refuse(request, problem).thenApply(response -> withConventions(call, response).addHeader(Connection.create("close")));
  }

  /** Without {@code no-store}, a proxy may keep a value, or a 404, and serve it after a later write. */
  private static HttpResponse withConventions(Call call, HttpResponse response) {
    HttpResponse sent = call.route() == Route.WATCH ? WatchRoutes.keepReconnecting(call, response) : response;
    boolean mayBeKept = call.method().equals("GET") && sent.getHeader(NO_STORE.name()).isEmpty();
    return mayBeKept ? sent.addHeader(NO_STORE) : sent;
  }

  /** Answers with a problem. First drops the body, because most clients read the response only after sending it: see {@link Bodies#discard}. */
  private CompletionStage<HttpResponse> refuse(HttpRequest request, Problem problem) {
    HttpResponse response = Answers.problem(problem);
    return bodies.discard(request).thenApply(_ -> response);
  }

  /** Checks the route, the origin and the credential. The body comes last. Otherwise strangers could fill the memory for bodies. */
  private Call identify(Call call) {
    Route route = call.route();
    String method = call.method();
    if (route == null) {
      throw Problem.of(Problem.Kind.NOT_FOUND, "path: not found; the path of a key is /v1/kv/KEY").refused();
    }
    if (!route.allows(method)) {
      throw Problem.methodNotAllowed("method %s: %s allows %s".formatted(method, route.template(), route.allow()), route.allow())
          .refused();
    }
    if (Need.of(route, method) == Need.NOTHING) {
      return call;
    }
    origins.check(call.request());
    return call.from(credentials.callerOf(call.request()));
  }

  private CompletionStage<HttpResponse> dispatch(Call call) {
    Need need = Need.of(call.route(), call.method());
    call.caller().check(call.route().template(), need);
    if (need != Need.NOTHING && need != Need.NAME) {
      checkStanding();
    }
    if (call.route().takesBody(call.method()) || call.request().entity().isStrict()) {
      return carryOut(call);
    }
    return bodies.discard(call.request()).thenCompose(_ -> carryOut(call));
  }

  /** A node that is refused by its cluster only shows its state. Its replicas may hold the data of another cluster. */
  private void checkStanding() {
    List<String> refusals = standing.get().refusals();
    if (!refusals.isEmpty()) {
      throw Problem.unavailable(refusals.getFirst(), 1).refused();
    }
  }

  private CompletionStage<HttpResponse> carryOut(Call call) {
    return switch (call.route()) {
      case KEY -> switch (call.method()) {
        case "PUT" -> kv.put(call);
        case "DELETE" -> kv.delete(call);
        default -> kv.get(call);
      };
      case APPEND -> kv.append(call);
      case SCAN -> kv.scan(call);
      case BATCH -> kv.batch(call);
      case TRANSACTIONS -> kv.transactions(call);
      case LEASES -> leases.grant(call);
      case LEASE -> call.method().equals("DELETE") ? leases.revoke(call) : leases.show(call);
      case KEEP_ALIVE -> leases.keepAlive(call);
      case LOCKS -> locks.list(call);
      case LOCK -> switch (call.method()) {
        case "POST" -> locks.join(call);
        case "DELETE" -> locks.leave(call);
        default -> locks.show(call);
      };
      case WATCH -> watches.watch(call);
      case CLUSTER -> cluster.cluster(call);
      case RESTORED -> shards.restored(call);
      case UPGRADE -> call.method().equals("POST") ? upgrade.finish(call) : upgrade.status(call);
      case GROUPS -> call.method().equals("POST") ? cluster.add(call) : cluster.groups(call);
      case GROUP -> call.method().equals("DELETE") ? cluster.remove(call) : cluster.group(call);
      case LEADER -> cluster.transferLeadership(call);
      case MEMBERS -> cluster.changeMembers(call);
      case GROUP_PIN -> placement.unpinGroup(call);
      case BALANCE -> call.method().equals("PUT") ? placement.setBalance(call) : placement.balance(call);
      case NODES -> placement.nodes(call);
      case NODE -> call.method().equals("DELETE") ? placement.remove(call) : placement.node(call);
      case DRAIN -> placement.drain(call);
      case PAUSE -> placement.pause(call);
      case RESUME -> placement.resume(call);
      case REPAIR -> cluster.repair(call);
      case SHARDS -> shards.shards(call);
      case MOVE_SHARD -> shards.move(call);
      case SPLIT_SHARD -> shards.split(call);
      case MERGE_SHARD -> shards.merge(call);
      case SHARD_PIN -> shards.unpin(call);
      case MOVES -> moves.moves(call);
      case MOVE -> call.method().equals("DELETE") ? moves.cancel(call) : moves.move(call);
      case JOBS -> call.method().equals("POST") ? jobs.submit(call) : jobs.list(call);
      case JOB -> call.method().equals("DELETE") ? jobs.cancel(call) : jobs.status(call);
      case SAMPLES -> placement.samples(call);
      case ACCESS -> access.list(call);
      case ACCESS_NAME -> call.method().equals("PUT") ? access.put(call) : access.remove(call);
      case TOKENS -> access.addToken(call);
      case TOKEN -> access.revoke(call);
      case SESSION -> logins.session(call);
      case PAGE, PAGE_FILE -> CompletableFuture.supplyAsync(() -> Answers.of(ConsoleFile.at("/" + String.join("/", call.target().segments()))));
      case LIVEZ -> operations.livez(call);
      case READYZ -> operations.readyz(call);
      case METRICS -> operations.metrics(call);
    };
  }

  private CompletionStage<HttpResponse> failed(HttpRequest request, Throwable failure) {
    Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    if (cause instanceof RefusedException refused) {
      return refuse(request, refused.problem());
    }
    LOG.error("a {} request failed inside the node", request.method().value(), cause);
    return refuse(request, Problem.internalError());
  }

  private static String method(HttpRequest request) {
    String method = request.method().value();
    return method.equals("HEAD") ? "GET" : method;
  }

  private static String rawTarget(HttpRequest request) {
    return request.getHeader(RawRequestURI.class).map(RawRequestURI::uri).orElse("/");
  }
}
