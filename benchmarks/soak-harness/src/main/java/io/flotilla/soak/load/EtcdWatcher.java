package io.flotilla.soak.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.check.WatchedVersions;
import java.time.Duration;
import javax.net.ssl.SSLException;

/**
 * Watches etcd's keys, and compacts the history that it has seen. After an error, it starts a new watch after the last event, as Kubernetes
 * does. So the check depends only on the server, and not on how jetcd resumes a watch.
 */
final class EtcdWatcher implements AutoCloseable {
  private static final long REVISIONS_BETWEEN_COMPACTIONS = 500;

  private final Route route;
  private final WatchedVersions versions;
  private final Client client;
  private Subscription current;
  private long seenRevision;
  private long compactedRevision;

  private final class Subscription implements Watch.Listener {
    private Watch.Watcher watcher;
    private volatile boolean hasEnded;

    @Override
    public void onNext(WatchResponse response) {
      if (!hasEnded) {
        response.getEvents().forEach(EtcdWatcher.this::onEvent);
      }
    }

    @Override
    public void onError(Throwable failure) {
      if (failure instanceof CompactedException) {
        versions.onEnded(failure);
      }
      hasEnded = true;
    }

    @Override
    public void onCompleted() {
      hasEnded = true;
    }
  }

  EtcdWatcher(Route route, Rule rule) throws SSLException {
    this.route = route;
    versions = new WatchedVersions("jetcd's watcher", rule);
    client = EtcdStore.connect(route);
    subscribe();
  }

  WatchedVersions versions() {
    return versions;
  }

  /** Restarts the watch after an error, and compacts. Without this worker, the watcher stops at its first error. */
  Worker worker() {
    return new Worker(Service.ETCD, "watcher", route, 1, Duration.ofMillis(250), _ -> maintain());
  }

  @Override
  public void close() {
    client.close();
  }

  private void maintain() throws Exception {
    if (current.hasEnded) {
      current.watcher.close();
      subscribe();
    }
    long seen = seenRevision();
    if (seen - compactedRevision >= REVISIONS_BETWEEN_COMPACTIONS) {
      compactedRevision = seen;
      EtcdStore.await(client.getKVClient().compact(seen));
    } else {
      // While no node answers, this read fails, and the worker backs off instead of starting watch after watch.
      EtcdStore.await(client.getKVClient().get(EtcdStore.bytes("absent")));
    }
  }

  private void subscribe() {
    current = new Subscription();
    WatchOption option = WatchOption.builder().isPrefix(true).withRevision(seenRevision() + 1).withRequireLeader(true).build();
    current.watcher = client.getWatchClient().watch(EtcdStore.bytes("keys/"), option, current);
  }

  private synchronized void onEvent(WatchEvent event) {
    versions.onEvent(event.getKeyValue().getKey().toString(UTF_8), event.getKeyValue().getVersion());
    seenRevision = event.getKeyValue().getModRevision();
  }

  private synchronized long seenRevision() {
    return seenRevision;
  }
}
