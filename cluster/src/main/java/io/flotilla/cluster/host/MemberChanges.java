package io.flotilla.cluster.host;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.host.GroupManager.ChangeEnded;
import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Brings the members of the groups that this node leads in line with the desired ones, and reports that to the registry. */
final class MemberChanges {
  private static final Duration CHANGE_LIMIT = Duration.ofSeconds(20);

  private final ActorContext<Command> context;
  private final Contact self;
  private final NodeActors actors;
  private final RegistryLink registry;
  /** By group, the number of the desired members whose change is in progress. */
  private final Map<String, Long> changing = new HashMap<>();

  MemberChanges(ActorContext<Command> context, Contact self, NodeActors actors, RegistryLink registry) {
    this.context = context;
    this.self = self;
    this.actors = actors;
    this.registry = registry;
  }

  /** Asks this node's replica to change the membership to the desired one. If it is not the leader, it refuses at once, and another node does it. */
  void change(GroupEntry group) {
    Long inProgress = changing.get(group.id());
    if (inProgress != null && inProgress == group.desiredNumber()) {
      return;
    }
    changing.put(group.id(), group.desiredNumber());
    context.pipeToSelf(Asks.<RaftPeer.Command, ChangeOutcome>ask(context.getSystem(), actors.replica(self.address(), group.id()),
        replyTo -> new RaftPeer.ChangeMembership(peers(group, group.desired().voters()), peers(group, group.desired().learners()), replyTo),
        CHANGE_LIMIT),
        (outcome, _) -> new ChangeEnded(group.id(), group.desiredNumber(), Optional.ofNullable(outcome)));
  }

  void onEnded(ChangeEnded ended) {
    changing.remove(ended.groupId(), ended.desiredNumber());
    switch (ended.outcome().orElseGet(ChangeOutcome.OutcomeUnknown::new)) {
      case ChangeOutcome.Done _ -> registry.tell(new RegistryCommand.MembersInForce(ended.groupId(), ended.desiredNumber()));
      case ChangeOutcome.Rejected(var reason) -> context.getLog().info("{} cannot change its members yet: {}", ended.groupId(), reason);
      case ChangeOutcome.NotLeader _, ChangeOutcome.OutcomeUnknown _ -> { }
    }
  }

  private static SortedSet<PeerId> peers(GroupEntry group, Collection<String> nodes) {
    return nodes.stream().map(group::peer).collect(Collectors.toCollection(TreeSet::new));
  }
}
