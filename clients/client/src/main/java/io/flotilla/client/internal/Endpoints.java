package io.flotilla.client.internal;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;

/** The URLs of the cluster. All calls start at the same one until it fails, because that fills the pipelines. Thread-safe. */
final class Endpoints {
  private final List<Endpoint> all;
  private final AtomicReference<Endpoint> current;

  /** Starts at random, so that the clients of a cluster spread over its nodes. */
  Endpoints(List<Endpoint> all) {
    this.all = List.copyOf(all);
    this.current = new AtomicReference<>(all.get(ThreadLocalRandom.current().nextInt(all.size())));
  }

  int count() {
    return all.size();
  }

  Endpoint current() {
    return current.get();
  }

  /** The URL after one that has failed. New calls start there too. */
  Endpoint after(Endpoint failed) {
    Endpoint next = all.get((all.indexOf(failed) + 1) % all.size());
    current.compareAndSet(failed, next);
    return next;
  }
}
