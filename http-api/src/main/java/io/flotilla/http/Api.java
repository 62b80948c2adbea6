package io.flotilla.http;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawRequestURI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to the handler of its route, and turns every failure into a response. */
final class Api {
  private static final Logger LOG = LoggerFactory.getLogger(Api.class);

  private final KvRoutes kv;
  private final LeaseRoutes leases;
  private final LockRoutes locks;
  private final WatchRoutes watches;
  private final ClusterRoutes cluster;
  private final PlacementRoutes placement;
  private final ShardRoutes shards;
  private final MoveRoutes moves;
  private final JobRoutes jobs;
  private final OperationsRoutes operations;
  private final Bodies bodies;
  private final HttpMetrics metrics;

  Api(KvRoutes kv, LeaseRoutes leases, LockRoutes locks, WatchRoutes watches, ClusterRoutes cluster, PlacementRoutes placement, ShardRoutes shards,
      MoveRoutes moves, JobRoutes jobs, OperationsRoutes operations, Bodies bodies, HttpMetrics metrics) {
    this.kv = kv;
    this.leases = leases;
    this.locks = locks;
    this.watches = watches;
    this.cluster = cluster;
    this.placement = placement;
    this.shards = shards;
    this.moves = moves;
    this.jobs = jobs;
    this.operations = operations;
    this.bodies = bodies;
    this.metrics = metrics;
  }

  /** Answers a request. The result never completes exceptionally. */
  CompletionStage<HttpResponse> handle(HttpRequest request) {
    long startedNanos = System.nanoTime();
    String method = method(request);
    Target target = Target.parse(rawTarget(request));
    Route route = Route.of(target).orElse(null);
    CompletionStage<HttpResponse> answer;
    try {
      answer = dispatch(request, method, target, route).exceptionallyCompose(failure -> failed(request, failure));
    } catch (RefusedException refused) {
      answer = refuse(request, refused.problem());
    } catch (RuntimeException bug) {
      answer = failed(request, bug);
    }
    return answer.thenApply(response -> {
      metrics.answered(route, method, response.status().intValue(), startedNanos);
      return response;
    });
  }

  /** Answers with a problem. First drops the body, because most clients read the response only after sending it: see {@link Bodies#discard}. */
  CompletionStage<HttpResponse> refuse(HttpRequest request, Problem problem) {
    HttpResponse response = Answers.problem(problem);
    return bodies.discard(request).thenApply(_ -> response);
  }

  private CompletionStage<HttpResponse> dispatch(HttpRequest request, String method, Target target, Route route) {
    if (route == null) {
      throw Problem.of(Problem.Kind.NOT_FOUND,
          "path: not found; a key is a single path segment, in which / must be written as %2F").refused();
    }
    if (!route.allows(method)) {
      throw Problem.methodNotAllowed("method %s: %s allows %s".formatted(method, route.template(), route.allow()), route.allow())
          .refused();
    }
    Call call = new Call(route, method, target, request);
    if (route.takesBody(method) || request.entity().isStrict()) {
      return carryOut(call);
    }
    return bodies.discard(request).thenCompose(_ -> carryOut(call));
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
