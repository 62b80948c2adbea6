package io.flotilla.cluster.upgrade;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Shows and finishes an upgrade, from any node. Thread-safe. */
public interface UpgradeAdmin {
  /** Asks all nodes and groups. Empty if {@code meta} has no leader. */
  CompletionStage<Optional<UpgradeStatus>> status();

  /** Raises the cluster to this program's highest level. Afterwards no node can go back to an older version. */
  CompletionStage<AdminReply> finish();
}
