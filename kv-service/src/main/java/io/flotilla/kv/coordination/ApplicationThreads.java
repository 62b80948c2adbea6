package io.flotilla.kv.coordination;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.watch.Watches;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Where a client runs an application's code, which may block. Internal: programs use {@code KvClients.connect}.
 *
 * @param callbacks completes the results. The store's results must complete on it too
 * @param listeners runs the listeners of watches
 */
public record ApplicationThreads(Executor callbacks, Executor listeners) {
  public CoordinationClient newClient(KvClient store, GroupClient groups, ClusterDirectory directory, ClientTime time,
      RandomGenerator random, Watches.Spawner spawner) {
    return new CoordinationClient(store, groups, directory, time, random, spawner, callbacks, listeners);
  }
}
