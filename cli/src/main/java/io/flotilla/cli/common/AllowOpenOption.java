package io.flotilla.cli.common;

import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import picocli.CommandLine.Option;

/** Keeps the data of a backup with access control out of a cluster without it. */
public final class AllowOpenOption {
  @Option(names = "--allow-open", description = "load a backup of a cluster with access control into a cluster without it")
  private boolean isAllowed;

  /** Call this for a protected backup, before anything is changed. */
  public void throwIfOpen(Retries nodes) throws IOException {
    if (!isAllowed && !Endpoints.ok(nodes.send(Endpoints.Request.get("/v1/session"))).path("accessControl").asBoolean()) {
      throw new CommandFailedException("the backup is of a cluster with access control or users, but this cluster would serve its "
          + "keys to everyone. Start the nodes with flotilla.access = on, or add --allow-open");
    }
  }
}
