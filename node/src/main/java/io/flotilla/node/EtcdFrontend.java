package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.etcd.EtcdService;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.etcd.gateway.Access;
import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.socket.EtcdPort;
import io.flotilla.etcd.socket.PortSettings;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.http.HttpContext;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Route;
import io.flotilla.http.access.EtcdAudit;
import io.flotilla.http.etcd.EtcdImportRoutes;
import io.flotilla.http.etcd.EtcdRoutes;
import io.flotilla.metrics.EtcdGauges;
import io.flotilla.metrics.EtcdMetrics;
import io.flotilla.metrics.etcd.EtcdSeries;
import io.flotilla.net.ConnectionPool;
import io.flotilla.os.ProcessLimits;
import io.flotilla.persistence.rocksdb.PersistenceSettings;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.settings.SettingsReader;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** etcd's API on a real node. A node without the port still has the routes, because other nodes may have the port. */
final class EtcdFrontend implements ServiceFrontend {
  private final Optional<EtcdSettings> settings;
  private final int maxRequestBytes;

  EtcdFrontend(Config config, ConnectionPool pool) {
    settings = EtcdSettings.isOn(config) ? Optional.of(checked(config, ProcessLimits.ofProcess(), pool)) : Optional.empty();
    maxRequestBytes = EtcdSettings.maxRequestBytes(config);
  }

  static EtcdSettings checked(Config config, ProcessLimits limits, ConnectionPool pool) {
    MessageSizes.checkEtcd(SettingsReader.of(config), EtcdSettings.maxRequestBytes(config), RaftGroupSettings.from(config));
    return EtcdSettings.from(config, limits, pool, HttpSettings.filesOfEachHttpPort(config, limits));
  }

  @Override
  public List<Port> ports() {
    return settings.map(EtcdSettings::port).stream()
        .map(port -> new Port("etcd's clients", EtcdSettings.BLOCK, port.host(), port.port(),
            Optional.of(EtcdSettings.TLS))).toList();
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry registry) {
    Executor blocking = node.system().dispatchers().lookup(DispatcherSelector.blocking());
    List<Route> routes = Stream.of(new EtcdRoutes(node.groups(), node.directory()).routes(),
        new EtcdImportRoutes(node.groups(), node.directory(), maxRequestBytes, http.bodies(), blocking).routes())
        .flatMap(List::stream).toList();
    List<Service> services = settings.map(on -> startWithPort(on, node, http, registry))
        .orElseGet(() -> List.of(EtcdService.withoutGateway(node)));
    return new Started(services, routes, new EtcdGauges(registry, node.groups()));
  }

  private static List<Service> startWithPort(EtcdSettings settings, NodeContext node, HttpContext http, MeterRegistry registry) {
    EtcdMetrics metrics = new EtcdMetrics(registry);
    EtcdSeries series = new EtcdSeries(node, metrics);
    RocksPersistence.get(node.system()).reportSyncsTo(series::synced);
    Path spool = PersistenceSettings.from(node.system().settings().config()).directory().resolve("spool");
    Gateway gateway = new Gateway(node, settings.gateway(), new Access(http.users(), new EtcdAudit()), series, spool);
    EtcdPort port = new EtcdPort(settings.port(), http.settings().access().hosts(), EventLoops.of(node.system()), gateway, series,
        node.admission()::isOpen);
    metrics.show(port, gateway);
    String url = settings.advertisedUrl().map(URI::toString).orElseGet(() -> urlOf(settings.port(), node));
    return List.of(EtcdService.withGateway(node, gateway, url, PageLimits.USUAL), port);
  }

  private static String urlOf(PortSettings port, NodeContext node) {
    return (port.tls().isPresent() ? "https://" : "http://")
        + AdvertisedAddresses.ofPort(port.host(), port.port(), node.self());
  }
}
