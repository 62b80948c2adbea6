package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Route;
import io.flotilla.http.zookeeper.BrowseRoutes;
import io.flotilla.zookeeper.PortDirectory;
import io.flotilla.zookeeper.ZooKeeperService;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.gateway.GatewayEvents;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.socket.ZooKeeperPort;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** ZooKeeper's protocol on a real node. A node without the port still has the routes, because other nodes may have the port. */
final class ZooKeeperParts implements ServiceParts {
  private final Optional<ZooKeeperSettings> settings;

  ZooKeeperParts(Config config) {
    settings = ZooKeeperSettings.from(config);
  }

  @Override
  public List<Port> ports() {
    return settings.map(ZooKeeperSettings::port).stream().map(port -> new Port("ZooKeeper's clients", ZooKeeperSettings.BLOCK,
        port.host(), port.port(), Optional.of(ZooKeeperSettings.BLOCK + ".tls"))).toList();
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    List<Route> routes = new ArrayList<>();
    routes.addAll(browseRoutes(node, http));
    return settings.map(on -> startWithPort(on, node, routes))
        .orElseGet(() -> new Started(List.of(ZooKeeperService.withoutGateway()), routes));
  }

  private List<Route> browseRoutes(NodeContext node, HttpContext http) {
    PortDirectory ports = PortDirectory.start(node, settings.map(ZooKeeperSettings::port)
        .map(port -> AdvertisedAddresses.ofPort(port.host(), port.port(), node.self())));
    return new BrowseRoutes(new TreeClient(node.groups(), node.time()), node.directory(), ports::askAll, http.reads()).routes();
  }

  private static Started startWithPort(ZooKeeperSettings settings, NodeContext node, List<Route> routes) {
    ZooKeeperService service =
        ZooKeeperService.start(node, settings.gateway(), InstantSource.system(), GatewayEvents.NONE, TreeStateMachine.HISTORY_BYTES);
    return new Started(List.of(service, new ZooKeeperPort(settings.port(), service.gateway().orElseThrow())), routes);
  }
}
