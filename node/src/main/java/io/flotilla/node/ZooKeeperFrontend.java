package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.http.BuildInfo;
import io.flotilla.http.HttpContext;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Route;
import io.flotilla.http.zookeeper.BrowseRoutes;
import io.flotilla.http.zookeeper.ExportRoutes;
import io.flotilla.http.zookeeper.ImportRoutes;
import io.flotilla.metrics.GaugeRefresh;
import io.flotilla.metrics.TreeGauges;
import io.flotilla.metrics.ZooKeeperMetrics;
import io.flotilla.net.ConnectionPool;
import io.flotilla.os.ProcessLimits;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.s3.S3Settings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.zookeeper.PortDirectory;
import io.flotilla.zookeeper.SessionDirectory;
import io.flotilla.zookeeper.ZooKeeperService;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.socket.AnswerLatencies;
import io.flotilla.zookeeper.socket.FourLetterWords;
import io.flotilla.zookeeper.socket.PortSettings;
import io.flotilla.zookeeper.socket.ServerStates;
import io.flotilla.zookeeper.socket.ZooKeeperPort;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** ZooKeeper's protocol on a real node. A node without the port still has the routes, because other nodes may have the port. */
final class ZooKeeperFrontend implements ServiceFrontend {
  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperFrontend.class);

  private final Optional<ZooKeeperSettings> settings;
  private final ImportRoutes.Rules rules;

  ZooKeeperFrontend(Config config, ConnectionPool pool) {
    settings = ZooKeeperSettings.isOn(config) ? Optional.of(checked(config, pool)) : Optional.empty();
    rules = ImportRoutes.Rules.from(config);
  }

  static ZooKeeperSettings checked(Config config, ConnectionPool pool) {
    SettingsReader reader = SettingsReader.of(config);
    boolean needsProtection = !reader.isOn("flotilla.insecure")
        && !HttpSettings.hasAddress(reader.text(ZooKeeperSettings.HOST), InetAddress::isLoopbackAddress);
    // By itself, TLS would only ask a client for its certificate, and also admit one without any.
    boolean hasClientCa = !reader.anyText(ZooKeeperSettings.TLS + ".client-ca").isEmpty();
    ZooKeeperSettings read = ZooKeeperSettings.from(config, needsProtection || hasClientCa || HttpSettings.controlsAccess(config),
        ProcessLimits.ofProcess().withFileStore(S3Settings.isOn(config)), pool);
    MessageSizes.check(reader, read.gateway(), RaftGroupSettings.from(config));
    if (needsProtection) {
      refuseIfOpen(read.port(), ZooKeeperSettings.allowsAnonymous(config));
    }
    return read;
  }

  /** TLS alone is not enough, because the port has no tokens. */
  private static void refuseIfOpen(PortSettings port, boolean allowsAnonymous) {
    if (port.tls().isEmpty() || !(port.canAuthenticate() || allowsAnonymous)) {
      throw new IllegalArgumentException(("%s = %s: must be a loopback address such as 127.0.0.1, unless its block has tls.certificate "
          + "and one of tls.client-ca, sasl-users, kerberos and allow-anonymous, or flotilla.insecure = on")
          .formatted(ZooKeeperSettings.HOST, port.host()));
    }
  }

  @Override
  public List<Port> ports() {
    return settings.map(ZooKeeperSettings::port).stream().map(port -> new Port("ZooKeeper's clients", ZooKeeperSettings.BLOCK,
        port.host(), port.port(), Optional.of(ZooKeeperSettings.TLS))).toList();
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    TreeGauges gauges = new TreeGauges(metrics, node.groups());
    return settings.map(on -> startWithPort(on, node, metrics, http, gauges))
        .orElseGet(() -> new Started(List.of(ZooKeeperService.withoutGateway()), routes(node, http, Optional.empty()), gauges));
  }

  private List<Route> routes(NodeContext node, HttpContext http, Optional<Gateway> gateway) {
    List<Route> routes = new ArrayList<>(browseRoutes(node, gateway));
    TreeClient tree = new TreeClient(node.groups(), node.time());
    Executor blocking = node.system().dispatchers().lookup(DispatcherSelector.blocking());
    routes.addAll(new ImportRoutes(tree, node.directory(), rules, node::folderLevel, http.bodies(), blocking).routes());
    routes.addAll(new ExportRoutes(tree, node.directory(), rules.limits(), http.bodies(), blocking).routes());
    return routes;
  }

  private List<Route> browseRoutes(NodeContext node, Optional<Gateway> gateway) {
    PortDirectory ports = PortDirectory.start(node, settings.map(ZooKeeperSettings::port)
        .map(port -> AdvertisedAddresses.ofPort(port.host(), port.port(), node.self())));
    return new BrowseRoutes(new TreeClient(node.groups(), node.time()), node.directory(), ports::askAll,
        SessionDirectory.start(node, gateway)::find).routes();
  }

  private Started startWithPort(ZooKeeperSettings settings, NodeContext node, MeterRegistry registry, HttpContext http,
      TreeGauges treeGauges) {
    if (settings.gateway().requiresAuthentication() && !settings.port().canAuthenticate()) {
      LOG.warn("Access control is on, so ZooKeeper's port refuses every client until {}.sasl-users, kerberos, tls.client-ca or "
          + "allow-anonymous is set", ZooKeeperSettings.BLOCK);
    }
    ZooKeeperMetrics metrics = new ZooKeeperMetrics(registry);
    AnswerLatencies latencies = new AnswerLatencies(metrics);
    ZooKeeperService service =
        ZooKeeperService.start(node, settings.gateway(), InstantSource.system(), latencies, TreeStateMachine.Limits.USUAL);
    Gateway gateway = service.gateway().orElseThrow();
    List<Route> routes = routes(node, http, service.gateway());
    ServerStates states = new ServerStates(node, gateway, latencies);
    var server = new FourLetterWords.Server(node.self().id(), BuildInfo.version(), BuildInfo.time());
    ZooKeeperPort port = new ZooKeeperPort(settings.port(), EventLoops.of(node.system()), gateway,
        new FourLetterWords(settings.port(), settings.gateway(), server, states::ask, () -> node.health().whyNotAlive().isEmpty()),
        node.admission()::isOpen);
    GaugeRefresh portGauges = metrics.show(port, gateway);
    return new Started(List.of(service, port), routes,
        groupIds -> treeGauges.refresh(groupIds).thenAcceptBoth(portGauges.refresh(groupIds), (_, _) -> {}));
  }
}
