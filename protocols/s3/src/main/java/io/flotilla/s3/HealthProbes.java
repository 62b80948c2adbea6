package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.s3.signature.Authorization;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Answers MinIO's probes below {@code /minio/health/}, which need no credentials. These paths are also those of objects in a bucket
 * {@code minio}. So each probe looks for a public object, and that shows whether the namespace responds too. Thread-safe.
 */
final class HealthProbes {
  static final String TITLE = "HealthProbe";

  private static final String BUCKET = "minio";
  private static final String LIVE = "health/live";
  private static final String WRITABLE = "health/cluster";
  private static final Set<String> KEYS = Set.of(LIVE, "health/ready", WRITABLE, "health/cluster/read");
  /** Longer than an election. */
  private static final Duration LIMIT = Duration.ofSeconds(3);
  /** Shorter than the default timeout of Kubernetes, because the liveness must not depend on other nodes. */
  private static final Duration LIVENESS_LIMIT = Duration.ofMillis(500);
  private static final Optional<String> SILENCE = Optional.of("the cluster does not respond");

  private final ObjectStore store;
  private final S3Health health;
  /** By key. Probes share the check that is in progress. Otherwise a flood of them would reach the other nodes. */
  private final Map<String, CompletableFuture<Optional<String>>> checks = new ConcurrentHashMap<>();
  /** As of the latest check that got an answer. */
  private final Set<String> publicKeys = ConcurrentHashMap.newKeySet();

  HealthProbes(ObjectStore store, S3Health health) {
    this.store = store;
    this.health = health;
  }

  /** Returns false if the request is for an object. */
  boolean maybeAnswer(Exchange exchange, S3Target target, S3Reply reply) throws IOException {
    boolean isProbe = target.bucket().equals(BUCKET) && KEYS.contains(target.key())
        && List.of("GET", "HEAD").contains(exchange.method()) && Authorization.isAbsent(target, exchange.headers());
    if (!isProbe) {
      return false;
    }
    Optional<String> ofCluster = awaitCheck(target.key());
    if (publicKeys.contains(target.key())) {
      return false;
    }
    if (!target.parameter("maintenance").orElse("false").equals("false")) {
      throw S3Error.NOT_IMPLEMENTED.because("The parameter maintenance is not supported. Use 'flotilla nodes ok-to-stop' instead");
    }
    Optional<String> problem = target.key().equals(LIVE) ? health.whyNotAlive()
        : health.whyNotAlive().or(health::whyNotReady).or(() -> ofCluster);
    exchange.respond(reply.head(problem.isEmpty() ? S3Reply.OK : S3Error.SLOW_DOWN.status()).with("Content-Type", "text/plain; charset=utf-8")
        .with("Cache-Control", "no-store"), problem.map(reason -> reason + "\n").orElse("").getBytes(StandardCharsets.UTF_8));
    return true;
  }

  private Optional<String> awaitCheck(String key) {
    CompletableFuture<Optional<String>> check = checks.compute(key, (_, latest) -> latest != null && !latest.isDone() ? latest
        : CompletableFuture.supplyAsync(() -> check(key), Thread.ofVirtual().name("flotilla-s3-probe")::start));
    Duration limit = key.equals(LIVE) ? LIVENESS_LIMIT : LIMIT;
    return check.exceptionally(_ -> SILENCE).completeOnTimeout(SILENCE, limit.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  private Optional<String> check(String key) {
    try {
      boolean isPublic = store.asStranger().versions().find(new NamespaceQuery.GetVersion(new ObjectName(BUCKET, key), Optional.empty()))
          instanceof NamespaceReply.FoundVersion;
      boolean _ = isPublic ? publicKeys.add(key) : publicKeys.remove(key);
    } catch (StoreException failure) {
      if (failure.refusal() == Refusal.UNAVAILABLE || failure.refusal() == Refusal.OUTCOME_UNKNOWN) {
        return SILENCE;
      }
      publicKeys.remove(key);
    }
    return key.equals(WRITABLE) ? health.whyNotWritable().toCompletableFuture().join() : Optional.empty();
  }
}
