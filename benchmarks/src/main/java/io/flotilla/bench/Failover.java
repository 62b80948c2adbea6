package io.flotilla.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes one value after the other and records the longest time between two successes. Meanwhile, the user or a script kills nodes. The JDK's
 * HTTP client is fast enough here, because the gaps last as long as thousands of requests.
 */
final class Failover {
  /**
   * If a write has no response after this time, it is abandoned, and the next write goes to another node. The connection to a killed node may
   * never fail.
   */
  private static final Duration SILENCE = Duration.ofMillis(250);
  private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final List<URI> endpoints;
  private final Namespace namespace;
  private final Gaps gaps = new Gaps();
  private long failures;
  private long abandoned;

  Failover(List<URI> endpoints, Namespace namespace) {
    this.endpoints = List.copyOf(endpoints);
    this.namespace = namespace;
  }

  /** Without a warm-up, the first write is a gap of its own, because the client loads its classes and connects. */
  Result run(Duration warmup, Runnable afterWarmup, Duration duration, int valueSizeBytes) throws InterruptedException {
    Values values = new Values(valueSizeBytes);
    // Not closed at the end: close() would wait for abandoned requests, and those to a killed node may never end.
    HttpClient http = HttpClient.newBuilder().connectTimeout(SILENCE).version(HttpClient.Version.HTTP_1_1).build();
    if (warmup.isPositive()) {
      new Failover(endpoints, namespace).writeFor(warmup, http, values);
      afterWarmup.run();
    }
    writeFor(duration, http, values);
    http.shutdownNow();
    return gaps.result(failures, abandoned);
  }

  private void writeFor(Duration duration, HttpClient http, Values values) throws InterruptedException {
    long end = System.nanoTime() + duration.toNanos();
    gaps.begin();
    int at = 0;
    for (int n = 0; System.nanoTime() - end < 0; n++) {
      if (!write(http, endpoints.get(at % endpoints.size()), n, values)) {
        at++;
      }
    }
  }

  private boolean write(HttpClient http, URI endpoint, int n, Values values) throws InterruptedException {
    HttpRequest request = Cluster.newRequest().uri(endpoint.resolve(namespace.path() + "failover-" + n % 100))
        .PUT(HttpRequest.BodyPublishers.ofByteArray(values.get(n))).build();
    CompletableFuture<Boolean> written = http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
        .thenApply(response -> response.statusCode() == 200 && gaps.success());
    try {
      if (written.get(SILENCE.toMillis(), TimeUnit.MILLISECONDS)) {
        return true;
      }
      failures++;
    } catch (TimeoutException _) {
      abandoned++;
      return false;
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof IOException)) {
        throw new IllegalStateException("a write failed unexpectedly", e);
      }
      failures++;
    }
    LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS);
    return false;
  }

  /**
   * The result of a run.
   *
   * @param recovered whether the last success was less than a second before the end
   */
  record Result(Duration longestGap, Duration secondLongestGap, long successes, long failures, long abandoned, boolean recovered) {}

  /** Records the gaps. Successes arrive on the HTTP client's threads, and those of abandoned writes may arrive late. */
  private static final class Gaps {
    private long lastNanos;
    private long longestNanos;
    private long secondLongestNanos;
    private long successes;

    synchronized void begin() {
      lastNanos = System.nanoTime();
    }

    synchronized boolean success() {
      long now = System.nanoTime();
      add(now - lastNanos);
      lastNanos = now;
      successes++;
      return true;
    }

    private void add(long gap) {
      if (gap > longestNanos) {
        secondLongestNanos = longestNanos;
        longestNanos = gap;
      } else if (gap > secondLongestNanos) {
        secondLongestNanos = gap;
      }
    }

    synchronized Result result(long failures, long abandoned) {
      long open = System.nanoTime() - lastNanos;
      add(open);
      return new Result(Duration.ofNanos(longestNanos), Duration.ofNanos(secondLongestNanos), successes, failures, abandoned,
          open < TimeUnit.SECONDS.toNanos(1));
    }
  }
}
