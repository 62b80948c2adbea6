package io.flotilla.http.server;

import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.cluster.node.ClientAdmission;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Caller;
import io.flotilla.http.ConnectionBudget;
import io.flotilla.http.Problem;
import io.flotilla.http.RefusedException;
import io.flotilla.http.Request;
import io.flotilla.http.RequestReport;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.Target;
import io.flotilla.http.access.AuditLog;
import io.flotilla.http.access.Credentials;
import io.flotilla.http.access.Origins;
import io.flotilla.http.server.RouteTable.Resource;
import io.flotilla.metrics.LoadMeter;
import io.flotilla.net.Allowance;
import io.flotilla.port.RefusedConnections;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.RequestListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks each request, passes it to the handler of its route, and turns every failure into a response. */
final class Api {
  private static final Logger LOG = LoggerFactory.getLogger(Api.class);
  private static final String CACHE_CONTROL = "Cache-Control";

  private final RouteTable routes;
  private final Origins origins;
  private final Credentials credentials;
  private final AuditLog audit = new AuditLog();
  /** Building it loads the JSON library while the node starts. The first request would hold a loop for that. */
  private final Allowance connections;
  private final HttpMetrics metrics;
  private final LoadMeter load;
  private final Supplier<ClusterIdentity> identity;
  private final ClientAdmission admission;
  private final RequestListener requests;
  private final Duration requestTimeout;

  Api(HttpServer.Setup setup, HttpMetrics metrics) {
    this.routes = new RouteTable(setup.routes());
    this.origins = new Origins(setup.http().settings());
    this.credentials = setup.credentials();
    this.connections = setup.http().settings().connections().served();
    this.metrics = metrics;
    this.load = setup.http().load();
    this.identity = setup.identity();
    this.admission = setup.admission();
    this.requests = setup.requests();
    this.requestTimeout = setup.http().throttled().timeout();
  }

  RefusedConnections refusedConnections() {
    return RefusedConnections.of(ClientPort.REST, requests, "flotilla.http.tls");
  }

  RequestReport newReport(ClientAddress client) {
    return new RequestReport(requests, client);
  }

  /** Answers a request. */
  CompletionStage<Response> handle(Request request) {
    long startedNanos = System.nanoTime();
    Target target = Target.parse(request.target());
    String method = method(request);
    Optional<Resource> resource = routes.find(target.segments(), method);
    Optional<Problem> rewritten = PathChecksum.mismatchOf(request, target);
    Optional<Route> route = rewritten.isPresent() ? Optional.empty() : resource.map(found -> found.routes().get(method));
    CompletionStage<Response> answer = route.map(found -> answerWithUsers(new Call(found, target, request, Caller.STRANGER)))
        .orElseGet(() -> CompletableFuture.completedFuture(Answers.problem(rewritten.orElseGet(() -> noRoute(resource, method)))));
    return answer.thenApply(response -> {
      if (route.filter(Route::isLoad).isPresent()) {
        load.onRequest(System.nanoTime() - startedNanos);
      }
      metrics.answered(resource.map(Resource::template), method, response.status(), startedNanos);
      return uncached(method, response);
    });
  }

  /** Answers a request on a connection beyond the limit. */
  CompletionStage<Response> turnAway(Request request) {
    callOf(request).ifPresent(request.report()::onRouted);
    Response tooManyConnections = Answers.problem(
        Problem.overloaded("the limit of %d connections is reached".formatted(connections.limit()), ConnectionBudget.MAX_CONNECTIONS));
    Response refusal = callOf(request).map(call -> call.route().epilogue().apply(call, tooManyConnections))
        .orElse(tooManyConnections);
    return CompletableFuture.completedFuture(uncached(method(request), refusal));
  }

  /** Identifies the caller on a connection beyond the limit. False if the request needs no credential, or has no valid one. */
  boolean maybeLogIn(Request request) {
    try {
      return callOf(request).filter(call -> !call.route().isProbe() && call.route().required() != RequiredPermission.NOTHING)
          .map(this::identify).isPresent();
    } catch (RefusedException _) {
      return false;
    }
  }

  boolean isProbe(Request request) {
    return callOf(request).map(call -> call.route().isProbe()).orElse(false);
  }

  private Optional<Call> callOf(Request request) {
    Target target = Target.parse(request.target());
    String method = method(request);
    return routes.find(target.segments(), method).map(found -> found.routes().get(method))
        .map(route -> new Call(route, target, request, Caller.STRANGER));
  }

  private static Problem noRoute(Optional<Resource> resource, String method) {
    return resource.map(found -> Problem.methodNotAllowed(
        "method %s: %s allows %s".formatted(method, found.template(), found.allow()), found.allow()))
        .orElseGet(Api::unknownPath);
  }

  private static Problem unknownPath() {
    return Problem.of(Problem.Kind.NOT_FOUND, "path: not found; the path of a key is /v1/kv/KEY").with(Map.of("missing", "route"))
        .dueTo(Refusal.Kind.UNSUPPORTED, "");
  }

  private CompletionStage<Response> answerWithUsers(Call call) {
    boolean mustWait = call.route().required() != RequiredPermission.NOTHING && credentials.needsMissingUsers(call.request());
    return mustWait ? credentials.awaitUsers(call.request(), requestTimeout).thenCompose(_ -> answer(call)) : answer(call);
  }

  private CompletionStage<Response> answer(Call anonymous) {
    anonymous.request().report().onRouted(anonymous);
    Call call = anonymous;
    CompletionStage<Response> answer;
    try {
      call = identify(anonymous);
      answer = dispatch(call).exceptionally(failure -> failed(anonymous.request(), failure));
    } catch (RuntimeException failure) {
      answer = CompletableFuture.completedFuture(failed(anonymous.request(), failure));
    }
    Call answered = call;
    return answer.thenApply(response -> {
      audit.onAnswered(answered, response.isPartlyForbidden() ? Problem.Kind.FORBIDDEN.status : response.status());
      return answered.route().epilogue().apply(answered, response);
    });
  }

  /** Without {@code no-store}, a proxy may keep a value, or a 404, and serve it after a later write. */
  private static Response uncached(String method, Response response) {
    boolean mayBeKept = method.equals("GET") && response.header(CACHE_CONTROL).isEmpty();
    return mayBeKept ? response.withHeader(CACHE_CONTROL, "no-store") : response;
  }

  /** Checks the origin and the credential. The body comes last. Otherwise strangers could fill the memory for bodies. */
  private Call identify(Call call) {
    if (call.route().required() == RequiredPermission.NOTHING) {
      return call;
    }
    origins.check(call.request());
    Caller caller = credentials.callerOf(call.request());
    call.request().memory().logIn(caller);
    call.request().connection().logIn(caller);
    call.request().report().onIdentified(caller);
    return call.from(caller);
  }

  private CompletionStage<Response> dispatch(Call call) {
    Route route = call.route();
    call.caller().check(route.template().toString(), route.required());
    if (route.required() != RequiredPermission.NOTHING && route.required() != RequiredPermission.NAME) {
      checkIdentity();
    }
    if (!admission.isOpen() && route.required().isForData()) {
      throw Problem.unavailable(ClientAdmission.CLOSED, 1).refused();
    }
    return route.handler().handle(call);
  }

  /** A node that is refused by its cluster only shows its state. Its replicas may hold the data of another cluster. */
  private void checkIdentity() {
    List<String> refusals = identity.get().refusals();
    if (!refusals.isEmpty()) {
      throw Problem.unavailable(refusals.getFirst(), 1).refused();
    }
  }

  static Response failed(Request request, Throwable failure) {
    Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    if (cause instanceof RefusedException refused) {
      return Answers.problem(refused.problem());
    }
    LOG.error("a {} request failed inside the node", request.method(), cause);
    return Answers.problem(Problem.internalError());
  }

  private static String method(Request request) {
    String method = request.method();
    return method.equals("HEAD") ? "GET" : method;
  }
}
