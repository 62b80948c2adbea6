package io.flotilla.cluster.client;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.ViewChange;
import io.flotilla.codec.Since;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Questions of external clients and other nodes about the cluster. On every node, an actor named {@value #NAME} answers them. */
public sealed interface ViewProtocol {
  String NAME = "cluster-view";

  /** Asks for the node's latest view. The node replies at once. */
  record GetView(ActorRef<ClusterView> replyTo) implements ViewProtocol {}

  /** The same for an asker that has a view. The answer has only what has changed since. */
  @Since(3)
  record GetViewChange(ViewChange.ViewMark known, ActorRef<ViewChange> replyTo) implements ViewProtocol {}

  /** The actor that answers. */
  static Behavior<ViewProtocol> serve(ClusterDirectory directory) {
    return serve(directory, _ -> true);
  }

  /** The same, but it answers only these askers. */
  static Behavior<ViewProtocol> serve(ClusterDirectory directory, Predicate<ActorRef<?>> isAdmitted) {
    RecentViews recent = new RecentViews();
    directory.follow(recent::add);
    return Behaviors.receiveMessage(message -> switch (message) {
      case GetViewChange(var known, var replyTo) -> {
        if (isAdmitted.test(replyTo)) {
          replyTo.tell(recent.after(known));
        }
        yield Behaviors.same();
      }
      case GetView(var replyTo) -> {
        if (isAdmitted.test(replyTo)) {
          replyTo.tell(directory.latest());
        }
        yield Behaviors.same();
      }
    });
  }
}
