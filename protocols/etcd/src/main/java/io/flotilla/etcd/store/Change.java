package io.flotilla.etcd.store;

import java.util.Optional;

/**
 * A put or a deletion.
 *
 * @param previous the version that it has replaced
 */
public record Change(Entry entry, Optional<Entry> previous) {
  public boolean isCreation() {
    return entry.version().number() == 1;
  }
}
