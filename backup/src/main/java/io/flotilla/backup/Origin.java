package io.flotilla.backup;

import java.util.Optional;

/**
 * What a backup knows about its cluster. A backup of a cluster below level 8 knows nothing.
 *
 * @param cluster the cluster's id
 * @param hasAccessControl empty after a salvage, because data folders do not have the nodes' settings
 */
public record Origin(Optional<String> cluster, Optional<Boolean> hasAccessControl) {
  public static final int LEVEL = 8;
  public static final Origin UNKNOWN = new Origin(Optional.empty(), Optional.empty());
}
