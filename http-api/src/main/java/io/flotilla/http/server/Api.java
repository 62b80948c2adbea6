package io.flotilla.http.server;

import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.http.Answers;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Caller;
import io.flotilla.http.Problem;
import io.flotilla.http.RefusedException;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.ResponseMarks;
import io.flotilla.http.Route;
import io.flotilla.http.Target;
import io.flotilla.http.access.AuditLog;
import io.flotilla.http.access.Credentials;
import io.flotilla.http.access.Origins;
import io.flotilla.http.server.RouteTable.Resource;
import io.flotilla.metrics.LoadMeter;
import java.util.List;
import java.util.Optional;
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

/** Checks each request, passes it to the handler of its route, and turns every failure into a response. */
final class Api {
  private static final Logger LOG = LoggerFactory.getLogger(Api.class);
  private static final HttpHeader NO_STORE = RawHeader.create("Cache-Control", "no-store");

  private final RouteTable routes;
  private final Origins origins;
  private final Credentials credentials;
  private final AuditLog audit = new AuditLog();
  private final Bodies bodies;
  private final HttpMetrics metrics;
  private final LoadMeter load;
  private final Supplier<ClusterIdentity> identity;

  Api(HttpServer.Setup setup, HttpMetrics metrics) {
    this.routes = new RouteTable(setup.routes());
    this.origins = new Origins(setup.http().settings());
    this.credentials = setup.credentials();
    this.bodies = setup.http().bodies();
    this.metrics = metrics;
    this.load = setup.http().load();
    this.identity = setup.identity();
  }

  /** Answers a request. The result never completes exceptionally. */
  CompletionStage<HttpResponse> handle(HttpRequest request) {
    long startedNanos = System.nanoTime();
    Target target = Target.parse(rawTarget(request));
    String method = method(request);
    Optional<Resource> resource = routes.find(target.segments(), method);
    Optional<Route> route = resource.map(found -> found.routes().get(method));
    CompletionStage<HttpResponse> answer = route.map(found -> answer(new Call(found, target, request, Caller.STRANGER)))
        .orElseGet(() -> refuse(request, noRoute(resource, method)));
    return answer.thenApply(response -> {
      if (route.filter(Route::isLoad).isPresent()) {
        load.onRequest(System.nanoTime() - startedNanos);
      }
      metrics.answered(resource.map(Resource::template), method, response.status().intValue(), startedNanos);
      return uncached(method, response);
    });
  }

  /** Answers a request on a connection beyond the limit. */
  CompletionStage<HttpResponse> turnAway(HttpRequest request, Problem problem) {
    Target target = Target.parse(rawTarget(request));
    String method = method(request);
    Optional<Call> call = routes.find(target.segments(), method).map(found -> found.routes().get(method))
        .map(route -> new Call(route, target, request, Caller.STRANGER));
    return refuse(request, problem)
        .thenApply(response -> call.map(known -> known.route().epilogue().apply(known, response)).orElse(response))
        .thenApply(response -> uncached(method, response).addHeader(Connection.create("close")));
  }

  private static Problem noRoute(Optional<Resource> resource, String method) {
    return resource.map(found -> Problem.methodNotAllowed(
        "method %s: %s allows %s".formatted(method, found.template(), found.allow()), found.allow()))
        .orElseGet(() -> Problem.of(Problem.Kind.NOT_FOUND, "path: not found; the path of a key is /v1/kv/KEY"));
  }

  private CompletionStage<HttpResponse> answer(Call anonymous) {
    Call call = anonymous;
    CompletionStage<HttpResponse> answer;
    try {
      call = identify(anonymous);
      answer = dispatch(call).exceptionallyCompose(failure -> failed(anonymous.request(), failure));
    } catch (RuntimeException failure) {
      answer = failed(anonymous.request(), failure);
    }
    Call answered = call;
    return answer.thenApply(response -> {
      audit.onAnswered(answered, ResponseMarks.auditedStatus(response));
      return answered.route().epilogue().apply(answered, response);
    });
  }

  /** Without {@code no-store}, a proxy may keep a value, or a 404, and serve it after a later write. */
  private static HttpResponse uncached(String method, HttpResponse response) {
    boolean mayBeKept = method.equals("GET") && response.getHeader(NO_STORE.name()).isEmpty();
    return mayBeKept ? response.addHeader(NO_STORE) : response;
  }

  /** Answers with a problem. First drops the body, because most clients read the response only after sending it: see {@link Bodies#discard}. */
  private CompletionStage<HttpResponse> refuse(HttpRequest request, Problem problem) {
    HttpResponse response = Answers.problem(problem);
    return bodies.discard(request).thenApply(_ -> response);
  }

  /** Checks the origin and the credential. The body comes last. Otherwise strangers could fill the memory for bodies. */
  private Call identify(Call call) {
    if (call.route().required() == RequiredPermission.NOTHING) {
      return call;
    }
    origins.check(call.request());
    return call.from(credentials.callerOf(call.request()));
  }

  private CompletionStage<HttpResponse> dispatch(Call call) {
    Route route = call.route();
    call.caller().check(route.template().toString(), route.required());
    if (route.required() != RequiredPermission.NOTHING && route.required() != RequiredPermission.NAME) {
      checkIdentity();
    }
    if (route.takesBody() || call.request().entity().isStrict()) {
      return route.handler().handle(call);
    }
    return bodies.discard(call.request()).thenCompose(_ -> route.handler().handle(call));
  }

  /** A node that is refused by its cluster only shows its state. Its replicas may hold the data of another cluster. */
  private void checkIdentity() {
    List<String> refusals = identity.get().refusals();
    if (!refusals.isEmpty()) {
      throw Problem.unavailable(refusals.getFirst(), 1).refused();
    }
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
