package io.flotilla.backup;

import io.flotilla.etcd.store.Saved;

/** How many of etcd's keys and leases a backup or an import has. {@code bytes} are those of the keys and values. */
public record EtcdTally(long keys, long leases, long bytes) {
  public static final EtcdTally EMPTY = new EtcdTally(0, 0, 0);

  public EtcdTally plus(Saved saved) {
    return saved instanceof Saved.SavedEntry entry
        ? new EtcdTally(keys + 1, leases, bytes + entry.key().length + entry.value().length)
        : new EtcdTally(keys, leases + 1, bytes);
  }

  public long items() {
    return keys + leases;
  }
}
