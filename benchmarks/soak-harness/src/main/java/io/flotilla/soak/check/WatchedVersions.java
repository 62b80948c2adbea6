package io.flotilla.soak.check;

import java.util.HashMap;
import java.util.Map;

/** Checks the events of one watcher. No key is ever deleted, so the versions of each key must arrive as 1, 2, 3 and so on. */
public final class WatchedVersions {
  private final String watcher;
  private final Rule rule;
  private final Map<String, Long> versions = new HashMap<>();

  public WatchedVersions(String watcher, Rule rule) {
    this.watcher = watcher;
    this.rule = rule;
  }

  public synchronized void onEvent(String key, long version) {
    long former = versionOf(key);
    rule.check(version == former + 1, () -> "%s got version %d of %s after version %d".formatted(watcher, version, key, former));
    versions.put(key, version);
  }

  public synchronized boolean hasReached(Map<String, Long> latest) {
    return latest.entrySet().stream().allMatch(entry -> versionOf(entry.getKey()) >= entry.getValue());
  }

  /** Otherwise a watcher that has silently stopped would pass. */
  public synchronized void checkHasReached(Map<String, Long> latest) {
    if (!hasReached(latest)) {
      rule.fail("%s has only %s, but the keys have %s".formatted(watcher, versions, latest));
    }
  }

  public void onEnded(Throwable reason) {
    rule.fail("%s has ended: %s".formatted(watcher, reason));
  }

  private long versionOf(String key) {
    return versions.getOrDefault(key, 0L);
  }
}
