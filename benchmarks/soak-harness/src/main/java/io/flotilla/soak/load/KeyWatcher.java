package io.flotilla.soak.load;

import io.flotilla.client.Flotilla;
import io.flotilla.client.Watch;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.check.WatchedVersions;

/** One watch of the thin client for the whole run. The client itself resumes it after each fault. */
final class KeyWatcher implements AutoCloseable {
  private final WatchedVersions versions;
  private final Flotilla client;
  private final Watch watch;

  KeyWatcher(Route route, Rule rule) {
    versions = new WatchedVersions("the thin client's watcher", rule);
    client = route.thinClient();
    watch = client.watch("keys/", event -> event.changes().forEach(change -> versions.onEvent(change.key(), change.version())));
    watch.ended().exceptionally(failure -> {
      versions.onEnded(failure);
      return null;
    });
  }

  WatchedVersions versions() {
    return versions;
  }

  @Override
  public void close() {
    watch.close();
    client.close();
  }
}
