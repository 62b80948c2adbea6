package io.flotilla.cli.files;

import io.flotilla.signer.RequestSigner;
import io.flotilla.signer.S3Target;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;

/**
 * Signs and sends requests, and repeats them at the next node after a failure. The signature covers the SHA-256 of each
 * body, so the server refuses damaged bytes. Any thread may use it.
 */
final class S3Transport implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration BRIEF_SILENCE = Duration.ofSeconds(3);

  private final List<URI> nodes;
  private final S3Route route;
  private final String region;
  private final RequestSigner signer;
  private final HttpClient.Builder builder;
  private final Duration timeout;
  private final Duration retryLimit;
  private final PrintWriter err;
  private final AtomicBoolean hasReportedRetry = new AtomicBoolean();
  private volatile HttpClient http;
  private volatile boolean hasReachedNode;
  private volatile int lastGoodNode;

  S3Transport(S3Target target, S3Route route, Duration timeout, Duration retryLimit, PrintWriter err) {
    this.route = route;
    this.timeout = timeout;
    this.retryLimit = retryLimit;
    this.err = err;
    nodes = target.endpoints();
    region = target.region();
    signer = new RequestSigner(target.key(), region);
    builder = route.newClient().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
    http = builder.build();
  }

  String region() {
    return region;
  }

  /**
   * Returns a successful response. Tries for a minute, but only once at each node until some node has answered, because
   * the address is then probably wrong.
   */
  StoreResponse send(StoreRequest request) throws IOException, InterruptedException {
    Attempts attempts = new Attempts(request, timeout);
    Optional<StoreResponse> response = attempts.tryEachNode();
    long deadline = System.nanoTime() + retryLimit.toNanos();
    while (response.isEmpty() && hasReachedNode && System.nanoTime() - deadline < 0) {
      if (!hasReportedRetry.getAndSet(true)) {
        err.println("trying again for up to a minute: " + attempts.problem);
      }
      Pause.of(PAUSE);
      response = attempts.tryEachNode();
    }
    return response.orElseThrow(attempts::failure);
  }

  /** Sends a DELETE. Empty if its target is already gone: AWS answers 204 for a missing object, but Google 404. */
  Optional<StoreResponse> delete(StoreRequest request) throws IOException, InterruptedException {
    try {
      return Optional.of(send(request));
    } catch (StoreRefusal refusal) {
      if (!refusal.isAboutMissingTarget()) {
        throw refusal;
      }
      return Optional.empty();
    }
  }

  /** Tries each node once, for a user who has already waited. */
  void sendBriefly(StoreRequest request) throws IOException, InterruptedException {
    Attempts attempts = new Attempts(request, BRIEF_SILENCE);
    if (attempts.tryEachNode().isEmpty()) {
      throw attempts.failure();
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }

  /**
   * Behind a load balancer, a lost machine leaves idle connections that are open but dead. Only a new client avoids them.
   * Other threads may still use the former one, so the garbage collector ends it.
   */
  @SuppressWarnings("ReferenceEquality")
  private synchronized void replaceConnections(HttpClient silent) {
    if (http == silent) {
      http = builder.build();
    }
  }

  /** The attempts at one request. */
  private final class Attempts {
    private final StoreRequest request;
    private final String bodyHash;
    private final Duration maxSilence;
    private final UUID call = UUID.randomUUID();
    private int count;
    private String problem = "";
    private boolean mayBeApplied;

    Attempts(StoreRequest request, Duration maxSilence) {
      this.request = request;
      this.maxSilence = maxSilence;
      bodyHash = RequestSigner.hashOf(request.body());
    }

    Optional<StoreResponse> tryEachNode() throws IOException, InterruptedException {
      int first = lastGoodNode;
      for (int i = 0; i < nodes.size(); i++) {
        int node = (first + i) % nodes.size();
        Optional<StoreResponse> response = tryAt(route.destinationOf(request, nodes.get(node)));
        if (response.isPresent()) {
          lastGoodNode = node;
          if (!response.get().isOk()) {
            throw new StoreRefusal(request.url(), response.get(), mayBeApplied);
          }
          return response;
        }
      }
      return Optional.empty();
    }

    /** Empty after a failure that is worth a retry. */
    private Optional<StoreResponse> tryAt(S3Route.Destination node) throws InterruptedException {
      Map<String, String> headers = request.asAttempt(call, ++count).headers();
      HttpRequest.Builder signed = signer.newRequest(request.method(), node.server(), node.resource(), headers, bodyHash);
      node.proxy().flatMap(HttpsProxy::authorization).ifPresent(login -> signed.header("Proxy-Authorization", login));
      HttpClient used = http;
      try {
        StoreResponse response = new WatchedExchange().run(used, signed, request, maxSilence);
        hasReachedNode = true;
        if (request.hasLateOutcome()) {
          response = response.withStatusOfBody();
        }
        if (!response.isTemporary()) {
          return Optional.of(response);
        }
        problem = response.problem();
        mayBeApplied |= !response.code().equals("SlowDown");
      } catch (ConnectException | HttpConnectTimeoutException _) {
        problem = node + " does not respond";
      } catch (SSLHandshakeException e) {
        problem = "%s: no secure connection (%s); %s".formatted(node, e.getMessage(), route.caAdvice());
      } catch (TunnelRefusal refusal) {
        problem = node + ": " + refusal.getMessage();
      } catch (IOException e) {
        if (e instanceof HttpTimeoutException) {
          replaceConnections(used);
        }
        problem = node + ": " + e.getMessage();
        mayBeApplied = true;
      }
      return Optional.empty();
    }

    IOException failure() {
      String outcome = mayBeApplied && request.isChange() ? "; the change may have been applied" : "";
      return new IOException(request.url() + ": " + problem + outcome);
    }
  }
}
