package io.flotilla.cluster.history;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeCore;
import io.flotilla.codec.Since;
import io.flotilla.raft.Effect;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor that keeps the events of one node. It looks every two seconds, so it can miss a shorter term of another node. */
public final class Chronicler {
  /** The actor's name under the user guardian. */
  public static final String NAME = "chronicler";

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  public sealed interface Command {}

  @Since(3)
  public record GetEvents(ActorRef<OfNode> replyTo) implements Command {}

  /** The events are in the order in which the node has seen them. */
  @Since(3)
  public record OfNode(String id, String version, long uptimeMillis, List<Event> events) {}

  private enum Tick implements Command { INSTANCE }

  private record Reported(ReplicaStatus status) implements Command {}

  private record RoleChanged(String groupId, Effect.RoleChanged change) implements Command {}

  private final NodeContext node;
  private final Reachability reachability;
  private final String version;
  private final ActorRef<ReplicaStatus> reports;
  private final EventLog log;
  private final long startNanos;

  private Chronicler(NodeContext node, Reachability reachability, String version, ActorRef<ReplicaStatus> reports) {
    this.node = node;
    this.reachability = reachability;
    this.version = version;
    this.reports = reports;
    this.log = new EventLog(node.self().id(), node.clock()::millis);
    this.startNanos = node.clock().nanos();
  }

  /** Call this before the replicas start. */
  public static void start(NodeCore core, String version) {
    ActorRef<Command> chronicler = core.context().spawn(create(core.context(), core.reachability(), version), NAME);
    core.onRoleChange((groupId, change) -> chronicler.tell(new RoleChanged(groupId, change)));
  }

  private static Behavior<Command> create(NodeContext node, Reachability reachability, String version) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, INTERVAL);
      ActorRef<ReplicaStatus> reports = context.messageAdapter(ReplicaStatus.class, Reported::new);
      return Behaviors.receiveMessage(new Chronicler(node, reachability, version, reports)::onCommand);
    }));
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Tick _ -> look();
      case Reported(var status) ->
          status.leaderId().ifPresent(leader -> log.onLeader(status.groupId(), leader.node(), status.term()));
      case RoleChanged(var groupId, var change) ->
          log.onOwnRole(groupId, change.role() instanceof Role.Leader, change.term(), change.reason());
      case GetEvents(var replyTo) -> replyTo.tell(new OfNode(node.self().id(), version, uptimeMillis(), log.events()));
    }
    return Behaviors.same();
  }

  private void look() {
    ClusterView view = node.directory().latest();
    log.onView(view, reachability);
    log.onConditions(node.health().conditions());
    view.members().forEach((group, nodes) -> {
      if (nodes.contains(node.self().id())) {
        node.localReplica(group).tell(new RaftPeer.GetStatus(reports));
      }
    });
  }

  private long uptimeMillis() {
    return Duration.ofNanos(node.clock().nanos() - startNanos).toMillis();
  }
}
