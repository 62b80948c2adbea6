package io.flotilla.client.internal;

import io.flotilla.client.internal.Failure.Kind;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Carries requests to the cluster, with failover, and applies each write at most once. Thread-safe. */
public final class Transport implements AutoCloseable {
  /** How long a close or an abandoned wait for a lock waits for the store. It leaves time for a failover. */
  public static final Duration RELEASE_LIMIT = Duration.ofSeconds(5);
  private static final Duration CALLBACK_LIMIT = Duration.ofSeconds(1);
  private static final Failure CLOSED = Failure.of(Kind.CLOSED, "the client is closed");

  private final Tasks tasks = new Tasks();
  private final Sessions sessions = new Sessions();
  private final Unfinished releases = new Unfinished();
  private final CallQueue queue = new CallQueue(tasks);
  /** Each call that has not ended, with the action that gives its place back. */
  private final Map<Call<?>, Runnable> calls = new ConcurrentHashMap<>();
  private final Tokens tokens;
  private final List<Connections> connections;
  private final Endpoints endpoints;
  private final Duration timeout;
  private final Function<Failure, RuntimeException> exceptions;
  private final Reporter reporter;
  private final AtomicLong generation = new AtomicLong();
  private volatile boolean isClosed;

  /** {@code exceptions} makes the exception with which a call fails. */
  public Transport(List<URI> urls, Supplier<Optional<String>> token, Optional<SSLContext> tls, Duration timeout,
      Function<Failure, RuntimeException> exceptions, Reporter reporter) {
    this.tokens = new Tokens(token, tasks);
    this.connections = urls.stream().map(url -> new Connections(url, tokens, tls, tasks)).toList();
    this.endpoints = new Endpoints(connections.stream().map(toUrl -> new Endpoint(toUrl, tasks)).toList());
    this.timeout = timeout;
    this.exceptions = exceptions;
    this.reporter = reporter;
  }

  /** The result completes within the time limit. If it is cancelled, the request is not repeated any more. */
  public <T> CompletableFuture<T> send(Request<T> request) {
    return send(request, reporter.begin(request.operation()));
  }

  /** The same for a call whose report has begun earlier, on the caller's thread. */
  public <T> CompletableFuture<T> send(Request<T> request, Reporter.Report report) {
    Call<T> call = new Call<>(this, request, report);
    if (request.isUrgent) {
      calls.put(call, () -> {});
      startUnlessClosed(call);
    } else {
      admit(call, request);
    }
    if (isClosed) {
      failAsClosed(call);
    }
    CompletionStage<T> result = call.result();
    result.whenComplete((value, failure) -> call.cancel());
    return call.result();
  }

  private void admit(Call<?> call, Request<?> request) {
    boolean isLine = request.line.isPresent() && endpoints.current().takesPipelines();
    int weight = CallQueue.weightOf(request.message.body().length, !isLine);
    Runnable start = () -> startUnlessClosed(call);
    calls.put(call, () -> queue.leave(start, weight));
    if (tasks.callbacks().queued() < CallQueue.MAX_WAITING && queue.enter(start, weight)) {
      call.awaitAdmission();
    } else {
      calls.remove(call);
      call.fail(Failure.of(Kind.UNAVAILABLE, CallQueue.MAX_WAITING + " calls of this client are already waiting"), false);
    }
  }

  private void startUnlessClosed(Call<?> call) {
    if (!isClosed || call.isRelease()) {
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

  public Reporter reporter() {
    return reporter;
  }

  public Sessions sessions() {
    return sessions;
  }

  /** The releases in progress, and the work that a close turns into releases. */
  public Unfinished releases() {
    return releases;
  }

  /** The time limit of a call. */
  public Duration timeout() {
    return timeout;
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Grows whenever the idle connections are closed. */
  long generation() {
    return generation.get();
  }

  /**
   * A request that was sent in this generation is silent. Several URLs may lead through one load balancer, so that concerns all of them.
   * Only the first such silence counts. Otherwise each call that waits for a locked key would cost the others their connections.
   */
  void onSilence(long silentGeneration) {
    if (generation.compareAndSet(silentGeneration, silentGeneration + 1)) {
      connections.forEach(Connections::closeIdle);
    }
  }

  Tokens tokens() {
    return tokens;
  }

  Endpoints endpoints() {
    return endpoints;
  }

  RuntimeException exceptionFor(Failure failure) {
    return exceptions.apply(failure);
  }

  /** Fails the calls in progress, and all later ones. Only releases get some more time. Does not block. */
  @Override
  public void close() {
    isClosed = true;
    calls.keySet().forEach(this::failAsClosed);
    connections.forEach(Connections::close);
    tasks.close();
  }

  private void failAsClosed(Call<?> call) {
    if (call.isRelease()) {
      Tasks.Timer limit = tasks.after(RELEASE_LIMIT.toNanos(), () -> call.fail(CLOSED, false));
      CompletionStage<?> result = call.result();
      result.whenComplete((value, failure) -> limit.cancel());
    } else {
      call.fail(CLOSED, false);
    }
  }

  /** Waits for releases and callbacks, for a limited time. Their threads are daemons, so the JVM's exit would cut them off. */
  public void awaitUnfinished() {
    releases.awaitAtMost(0, RELEASE_LIMIT);
    tasks.callbacks().awaitOthers(CALLBACK_LIMIT);
  }
}
