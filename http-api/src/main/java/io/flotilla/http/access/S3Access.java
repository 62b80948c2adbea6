package io.flotilla.http.access;

import io.flotilla.cluster.access.S3KeyClient;
import io.flotilla.cluster.access.S3KeyRules;
import io.flotilla.cluster.node.Service;
import io.flotilla.s3.S3Keys;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Gives the S3 port its keys, whatever {@code flotilla.access} says. A known key costs no message. Thread-safe. */
public final class S3Access implements S3Keys, Service {
  private final S3KeyClient keys;
  private final AuditLog audit = new AuditLog();
  private CompletableFuture<Boolean> earlierRefresh = CompletableFuture.completedFuture(true);
  /** Starts when the earlier one has ended. */
  private CompletableFuture<Boolean> latestRefresh = earlierRefresh;

  public S3Access(S3KeyClient keys) {
    this.keys = keys;
  }

  /** Asks {@code meta} before it calls a key unknown, because another node may have created the key a moment ago. */
  @Override
  public Optional<S3Keys.Key> find(String id) throws IOException {
    boolean isCopied = keys.list().flatMap(list -> keys.secretOf(list, id)).isPresent();
    if (!isCopied && S3KeyRules.mayBeId(id) && !nextRefresh().join()) {
      throw new IOException("this node does not know the key, and the group meta does not respond");
    }
    return keys.list().flatMap(list -> list.s3Key(id).filter(key -> key.isValidAt(System.currentTimeMillis()))
        .flatMap(key -> keys.secretOf(list, id).map(secret -> new S3Keys.Key(secret, key.name(), list.names().get(key.name())))));
  }

  /** A refresh that has not started yet. Only one runs at a time. Otherwise clients with wrong keys could overload meta. */
  private synchronized CompletableFuture<Boolean> nextRefresh() {
    if (earlierRefresh.isDone()) {
      earlierRefresh = latestRefresh;
      latestRefresh = earlierRefresh.exceptionally(_ -> false).thenCompose(_ -> keys.refresh());
    }
    return latestRefresh;
  }

  @Override
  public void onRefused(S3Keys.Refusal refusal) {
    audit.onRefused(refusal);
  }

  @Override
  public List<String> whyNotReady() {
    return keys.list().isEmpty() ? List.of("this node has not received the S3 keys from the group meta yet") : List.of();
  }
}
