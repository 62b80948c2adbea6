package io.flotilla.node;

import io.flotilla.backup.save.ClusterParts;
import io.flotilla.cluster.backup.BackupService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeCore;
import io.flotilla.http.HttpContext;
import io.flotilla.http.backup.PartRoutes;
import io.flotilla.metrics.BackupGauges;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/**
 * Backups on a real node. It is not in the list of {@link NodeSettings}, because it must start before all other
 * services.
 */
final class BackupFrontend {
  private BackupFrontend() {}

  static ServiceFrontend.Started start(NodeCore core, boolean awaitsRestore, HttpContext http, MeterRegistry metrics) {
    NodeContext node = core.context();
    BackupService backups = new BackupService(node, awaitsRestore);
    PartRoutes routes = new PartRoutes(ClusterParts.of(node), backups.notes(), node.admission(), core::identity,
        http.bodies());
    return new ServiceFrontend.Started(List.of(backups), routes.routes(), new BackupGauges(metrics, backups.notes()));
  }
}
