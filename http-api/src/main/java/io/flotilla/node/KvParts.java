package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.http.HttpContext;
import io.flotilla.http.store.StoreRoutes;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.service.KvService;
import io.flotilla.metrics.ShardMetrics;
import io.flotilla.metrics.StoreGauges;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/** The key-value store on a real node. */
final class KvParts implements ServiceParts {
  private final KvSettings settings;
  private final long moveBytesPerSecond;

  KvParts(Config config) {
    settings = KvSettings.from(config);
    moveBytesPerSecond = PlacementSettings.from(config).moveBytesPerSecond();
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    ShardMetrics shardMetrics = new ShardMetrics(metrics);
    node.directory().follow(view -> shardMetrics.show(view.shards()));
    KvService store = new KvService(node, settings, moveBytesPerSecond, shardMetrics);
    return new Started(List.of(store), StoreRoutes.of(store.client(), store.shards(), http, metrics),
        new StoreGauges(metrics, node.groups()));
  }
}
