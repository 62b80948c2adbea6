package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.backup.BackupNotesClient;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Route;
import io.flotilla.http.backup.BackupRoutes;
import io.flotilla.http.backup.ClusterParts;
import io.flotilla.http.backup.RestoreRoutes;
import io.flotilla.http.store.CacheRoutes;
import io.flotilla.http.store.StoreRoutes;
import io.flotilla.http.store.TableRoutes;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.service.KvService;
import io.flotilla.metrics.ShardMetrics;
import io.flotilla.metrics.StoreGauges;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.transfer.TreeBackup;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The key-value store on a real node. */
final class KvFrontend implements ServiceFrontend {
  /** For each page of etcd's keys in a backup. It outlasts an election. */
  private static final Duration ETCD_LIMIT = Duration.ofSeconds(15);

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
    Supplier<TreeBackup> trees =
        () -> new TreeBackup(new TreeClient(node.groups(), node.time()), znodeLimits, ThreadLocalRandom.current().nextLong());
    List<Route> routes = Stream.of(
        StoreRoutes.of(store.client(), store.shards(), node.directory(), http, metrics),
        new TableRoutes(store.tables(), http).routes(),
        new CacheRoutes(store.caches(), http, metrics).routes(),
        new BackupRoutes(store.backups(), access, ClusterParts.of(node), Optional.of(trees),
            new EtcdGroup(node.groups(), ETCD_LIMIT), new BackupNotesClient(node.groups()), blocking).routes(),
        new RestoreRoutes(store.restores(), access, http, blocking).routes()).flatMap(List::stream).toList();
    return new Started(List.of(store), routes, new StoreGauges(metrics, node.groups()));
  }
}
