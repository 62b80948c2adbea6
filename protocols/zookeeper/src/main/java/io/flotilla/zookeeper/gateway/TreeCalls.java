package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import java.time.Duration;
import java.util.function.Consumer;

/** The calls of {@link TreeClient} for the pure classes. Each handler runs once, later, on the gateway's actor. */
interface TreeCalls {
  void send(TreeCommand command, boolean reclaims, Duration limit, Consumer<TreeOutcome> handler);

  void ask(TreeQuery query, Kind kind, Duration limit, Consumer<TreeOutcome> handler);
}
