package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.backup.Origin;
import io.flotilla.backup.save.ClusterParts;
import io.flotilla.backup.save.NodeBackups;
import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.http.BuildInfo;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Route;
import io.flotilla.http.backup.BackupRoutes;
import io.flotilla.http.backup.RestoreRoutes;
import io.flotilla.http.store.CacheRoutes;
import io.flotilla.http.store.StoreRoutes;
import io.flotilla.http.store.TableRoutes;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.service.KvService;
import io.flotilla.metrics.ShardMetrics;
import io.flotilla.metrics.StoreGauges;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The key-value store on a real node. */
final class KvFrontend implements ServiceFrontend {
  private final KvSettings settings;
  private final long moveBytesPerSecond;
  private final ZnodeLimits znodeLimits;

  KvFrontend(Config config) {
    settings = KvSettings.from(config);
    moveBytesPerSecond = PlacementSettings.from(config).moveBytesPerSecond();
    znodeLimits = ZnodeLimits.from(config);
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    ShardMetrics shardMetrics = new ShardMetrics(metrics);
    node.directory().follow(view -> shardMetrics.show(view.shards()));
    KvService store = new KvService(node, KvClients.ofNode(node, settings), settings, moveBytesPerSecond, shardMetrics);
    AccessClient access = new AccessClient(node.groups());
    Executor blocking = node.system().dispatchers().lookup(DispatcherSelector.blocking());
    NodeBackups.Platform platform = new NodeBackups.Platform(node.groups(), node.time(), InstantSource.system(),
        node::newRandom, BuildInfo.version(), () -> originOf(node, http), blocking);
    List<Route> routes = Stream.of(
        StoreRoutes.of(store.client(), store.shards(), node.directory(), http, metrics),
        new TableRoutes(store.tables(), store.client(), http).routes(),
        new CacheRoutes(store.caches(), http, metrics).routes(),
        new BackupRoutes(new NodeBackups(platform, ClusterParts.of(node), znodeLimits)).routes(),
        new RestoreRoutes(store.restores(), access, http, blocking).routes()).flatMap(List::stream).toList();
    return new Started(List.of(store), routes, new StoreGauges(metrics, node.groups()));
  }

  /** Until the upgrade is finished, the former release must be able to restore each backup. */
  private static Origin originOf(NodeContext node, HttpContext http) {
    return node.folderLevel() < Origin.LEVEL ? Origin.UNKNOWN
        : new Origin(node.clusterId().map(id -> new ClusterId(id).toString()), Optional.of(http.settings().controlsAccess()));
  }
}
