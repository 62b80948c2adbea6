package io.flotilla.cli.local;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.tls.LocalCertificate;
import io.flotilla.tls.LocalClusterSettings;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Closes the ports between the nodes of a local cluster to other accounts. A node with another certificate than the running ones, or
 * without one, could not talk to them. So the certificate changes only while no node runs.
 */
final class ClusterCertificate {
  private ClusterCertificate() {}

  /** Creates the certificate, unless it exists or the plan has TLS of its own. {@code tell} gets a warning if the ports stay open. */
  static void provide(Path folder, ClusterPlan before, ClusterPlan plan, List<LocalNode> running, Consumer<String> tell)
      throws IOException {
    if (!running.isEmpty() && NodeConfig.hasTls(before) != NodeConfig.hasTls(plan)) {
      throw new CommandFailedException("TLS between the nodes cannot change while they run. Run 'down' first.");
    }
    if (NodeConfig.hasTls(plan)) {
      return;
    }
    Path file = folder.resolve(LocalCertificate.FILE);
    if (running.isEmpty()) {
      if (!Files.exists(file)) {
        LocalCertificate.create(file);
      }
    } else if (usesCertificate(folder, running.getFirst()) != Files.exists(file)) {
      throw new CommandFailedException("The running nodes %s. Run 'down' and then 'up'.".formatted(
          Files.exists(file) ? "do not use " + file : "use %s, which is gone".formatted(file)));
    } else if (!Files.exists(file)) {
      NodeConfig.checked(folder, plan, plan.nodes().getFirst()); // Access control needs the certificate.
      tell.accept("The ports between the nodes admit every account of this machine, so jobs with code or files are refused. "
          + "'down' and then 'up' closes them.");
    }
  }

  private static boolean usesCertificate(Path folder, LocalNode node) {
    return LocalClusterSettings.usesCertificate(ConfigFactory.parseFile(NodeConfig.fileOf(folder, node.id()).toFile()));
  }
}
