package io.flotilla.junit;

import io.flotilla.embedded.FlotillaNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Runs the nodes of one cluster, in this JVM or as processes. */
interface Nodes {
  /** Starts the node with this configuration file. Does not wait until it is ready. */
  void start(String id, Path config) throws IOException;

  /** Returns once the node's ports and folder are free. */
  void crash(String id);

  /** Why a started node no longer runs. Empty while it does. */
  Optional<String> failure(String id);

  FlotillaNode embedded(String id);

  /** A sentence that says where the nodes' logs are. */
  String whereLogsAre();
}
