package io.flotilla.client.internal;

import io.flotilla.client.internal.Failure.Kind;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** Carries requests to the cluster, with failover, and applies each write at most once. Thread-safe. */
public final class Transport implements AutoCloseable {
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
  private static final Failure CLOSED = Failure.of(Kind.CLOSED, "the client is closed");

  private final Tasks tasks = new Tasks();
  private final Sessions sessions = new Sessions();
  private final Admission admission = new Admission(tasks);
  /** Each call that has not ended, with the action that gives its admission back. */
  private final Map<Call<?>, Runnable> calls = new ConcurrentHashMap<>();
  private final Connections connections;
  private final Endpoints endpoints;
  private final Duration timeout;
  private final Function<Failure, RuntimeException> exceptions;
  private volatile boolean isClosed;

  /** {@code exceptions} makes the exception with which a call fails. */
  public Transport(List<URI> urls, Optional<String> token, Optional<SSLContext> tls, Duration timeout,
      Function<Failure, RuntimeException> exceptions) {
    // A redirect or the JVM's proxy would send the token to a host that the user has not named.
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
        .followRedirects(HttpClient.Redirect.NEVER).proxy(HttpClient.Builder.NO_PROXY)
        .connectTimeout(CONNECT_LIMIT).executor(tasks);
    tls.ifPresent(builder::sslContext);
    this.connections = new Connections(builder);
    this.endpoints = new Endpoints(urls.stream().map(url -> new Endpoint(url, token, connections, tasks)).toList());
    this.timeout = timeout;
    this.exceptions = exceptions;
  }

  /** The result completes within the time limit. If it is cancelled, the request is not repeated any more. */
  public <T> CompletableFuture<T> send(Request<T> request) {
    Call<T> call = new Call<>(this, request);
    if (request.isUrgent) {
      calls.put(call, () -> {});
      startUnlessClosed(call);
    } else {
      admit(call, request);
    }
    if (isClosed) {
      call.fail(CLOSED, false);
    }
    CompletionStage<T> result = call.result();
    result.whenComplete((value, failure) -> call.end(false));
    return call.result();
  }

  private void admit(Call<?> call, Request<?> request) {
    boolean isLine = request.line.isPresent() && endpoints.current().takesPipelines();
    int weight = Admission.weightOf(request.message.body().length, !isLine);
    Runnable start = () -> startUnlessClosed(call);
    calls.put(call, () -> admission.leave(start, weight));
    if (admission.enter(start, weight)) {
      call.awaitAdmission();
    } else {
      calls.remove(call);
      call.fail(Failure.of(Kind.UNAVAILABLE, Admission.MAX_WAITING + " calls of this client are already waiting"), false);
    }
  }

  private void startUnlessClosed(Call<?> call) {
    if (!isClosed) {
      call.start();
    }
  }

  void onEnded(Call<?> call) {
    Runnable leave = calls.remove(call);
    if (leave != null) {
      leave.run();
    }
  }

  public Tasks tasks() {
    return tasks;
  }

  public Sessions sessions() {
    return sessions;
  }

  /** The time limit of a call. */
  public Duration timeout() {
    return timeout;
  }

  public boolean isClosed() {
    return isClosed;
  }

  Connections connections() {
    return connections;
  }

  Endpoints endpoints() {
    return endpoints;
  }

  RuntimeException exceptionFor(Failure failure) {
    return exceptions.apply(failure);
  }

  /** Fails the calls in progress. */
  @Override
  public void close() {
    isClosed = true;
    calls.keySet().forEach(call -> call.fail(CLOSED, false));
    connections.close();
    tasks.close();
  }
}
