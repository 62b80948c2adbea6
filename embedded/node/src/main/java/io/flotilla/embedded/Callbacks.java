package io.flotilla.embedded;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.node.NodeContext;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Takes the replies for an application off the event loops, where a callback that blocks would stop the heartbeats. One actor
 * passes them all on. So they keep their order, and callbacks that block take only one of the node's other threads.
 */
final class Callbacks {
  private final ActorRef<Runnable> actor;

  Callbacks(NodeContext node) {
    Behavior<Runnable> runEach = Behaviors.receiveMessage(task -> {
      task.run();
      return Behaviors.same();
    });
    actor = node.spawn(runEach, "application-callbacks");
  }

  GroupClient offLoops(GroupClient groups) {
    return request -> groups.send(request).whenCompleteAsync((_, _) -> { }, actor::tell);
  }
}
