package io.flotilla.http.store;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Route;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.ShardAdmin;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.stream.Stream;

/** All routes of the key-value store. */
public final class StoreRoutes {
  private StoreRoutes() {}

  public static List<Route> of(CoordinationClient client, ShardAdmin shards, ClusterDirectory directory,
      HttpContext http, MeterRegistry metrics) {
    WatchMetrics watchMetrics = new WatchMetrics(metrics, client.watches());
    return Stream.of(
        new KvRoutes(client, directory, http).routes(),
        new PipelineRoutes(client, http, metrics).routes(),
        new LeaseRoutes(client, http.bodies()).routes(),
        new LockRoutes(client, http.bodies(), http.watchers()).routes(),
        new WatchRoutes(client.watches(), http.watchers(), watchMetrics).routes(),
        new ShardRoutes(shards, http.bodies()).routes(),
        new MoveRoutes(shards).routes()).flatMap(List::stream).toList();
  }
}
