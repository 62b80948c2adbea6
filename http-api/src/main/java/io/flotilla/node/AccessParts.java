package io.flotilla.node;

import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.http.HttpContext;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Route;
import io.flotilla.http.access.AccessRoutes;
import io.flotilla.http.access.Credentials;
import io.flotilla.http.access.Logins;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Access control on a real node. It is not in the list of {@link NodeSettings}, because the server needs its {@code credentials}. */
record AccessParts(ServiceParts.Started started, Credentials credentials) {
  static AccessParts start(NodeContext node, HttpContext http, Path folder) {
    HttpSettings settings = http.settings();
    AccessService access = new AccessService(node, settings.controlsAccess());
    Logins logins = new Logins(settings);
    List<Route> routes =
        Stream.concat(new AccessRoutes(access.client(), settings, http.bodies()).routes().stream(), logins.routes().stream()).toList();
    return new AccessParts(new ServiceParts.Started(List.of(access), routes),
        new Credentials(settings, access.client(), LocalToken.write(folder), logins));
  }
}
