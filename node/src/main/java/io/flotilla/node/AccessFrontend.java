package io.flotilla.node;

import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.S3KeyClient;
import io.flotilla.cluster.access.S3SecretsMachine;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.http.HttpContext;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Route;
import io.flotilla.http.access.AccessRoutes;
import io.flotilla.http.access.Credentials;
import io.flotilla.http.access.Logins;
import io.flotilla.raft.machine.StateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Access control on a real node. It is not in the list of {@link NodeSettings}, because the server needs its {@code credentials}. */
record AccessFrontend(ServiceFrontend.Started started, Credentials credentials) {
  /** Every node has this section, even without files, because it may get a replica of {@code meta}. */
  private static final Service S3_SECRETS = new Service() {
    @Override
    public Map<Byte, Supplier<StateMachine>> sections() {
      return Map.of(MetaSection.S3_SECRETS.tag(), S3SecretsMachine::new);
    }
  };

  static AccessFrontend start(NodeContext node, HttpContext http, Path folder) {
    HttpSettings settings = http.settings();
    AccessService access = new AccessService(node, settings.controlsAccess());
    Logins logins = new Logins(settings);
    AccessRoutes names = new AccessRoutes(access.client(), new S3KeyClient(node.groups(), access.client()), settings, http.bodies());
    List<Route> routes = Stream.concat(names.routes().stream(), logins.routes().stream()).toList();
    return new AccessFrontend(new ServiceFrontend.Started(List.of(access, S3_SECRETS), routes),
        new Credentials(settings, access.client(), LocalToken.write(folder), logins));
  }
}
