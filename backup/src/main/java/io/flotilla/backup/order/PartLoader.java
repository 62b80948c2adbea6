package io.flotilla.backup.order;

import io.flotilla.work.CommandFailedException;
import java.io.IOException;

/**
 * Loads one part of a verified backup into a cluster. The command may die in any step, and is then repeated. So each step
 * finds out what an earlier command has done. A refusal is a {@link CommandFailedException}.
 */
public interface PartLoader {
  /** Refuses a cluster that cannot take the part. It stores nothing. */
  default void check() throws IOException {}

  /** Does the work that the cluster may still refuse. Clients must see nothing of it. */
  default void stage() throws IOException {}

  /** Stores the rest of the part, from the position that the cluster has. */
  default void load() throws IOException, InterruptedException {}

  /** Is called once all parts are loaded. */
  default void finish() throws IOException {}

  /** Drops what is staged, but not loaded. It is called at the end of each restore, and reports its own failures. */
  default void giveUp() {}
}
