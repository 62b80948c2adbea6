package io.flotilla.node;

import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.S3KeyClient;
import io.flotilla.cluster.access.S3SecretsMachine;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.cluster.access.Users;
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
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Access control on a real node. It is not in the list of {@link NodeSettings}, because the ports need its users. */
final class AccessFrontend {
  /** Every node has this section, even without files, because it may get a replica of {@code meta}. */
  private static final Service S3_SECRETS = new Service() {
    @Override
    public Map<Byte, Supplier<StateMachine>> sections() {
      return Map.of(MetaSection.S3_SECRETS.tag(), S3SecretsMachine::new);
    }
  };

  private final NodeContext node;
  private final AccessService access;
  private final Users users;
  private final Logins logins;

  AccessFrontend(NodeContext node, HttpSettings settings, Path folder) {
    this.node = node;
    access = new AccessService(node, settings.controlsAccess());
    users = new Users(settings.access().mode(), Secrets.hash(LocalToken.write(folder)), access::followedCopy, InstantSource.system());
    logins = new Logins(settings);
  }

  Users users() {
    return users;
  }

  Credentials credentials() {
    return new Credentials(users, logins);
  }

  ServiceFrontend.Started start(HttpContext http) {
    AccessRoutes names = new AccessRoutes(access.client(), new S3KeyClient(node.groups(), access.client()), http.settings(), http.bodies());
    List<Route> routes = Stream.concat(names.routes().stream(), logins.routes().stream()).toList();
    return new ServiceFrontend.Started(List.of(access, S3_SECRETS), routes);
  }
}
