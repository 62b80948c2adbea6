package io.flotilla.embedded;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.node.NodeContext;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Takes the replies for an application off the event loops, where a callback that blocks would stop the heartbeats. One actor
 * passes them all on. So they keep their order, and callbacks that block take only one of the node's other threads.
 */
final class Callbacks {
  private final Executor executor;

  Callbacks(NodeContext node, ContextLoader loader) {
    Behavior<Runnable> runEach = Behaviors.receiveMessage(task -> {
      task.run();
      return Behaviors.same();
    });
    executor = loader.on(node.spawn(runEach, "application-callbacks")::tell);
  }

  GroupClient offLoops(GroupClient groups) {
    return request -> groups.send(request).whenCompleteAsync((_, _) -> { }, executor);
  }
}
