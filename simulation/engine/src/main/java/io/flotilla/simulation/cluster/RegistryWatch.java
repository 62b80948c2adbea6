package io.flotilla.simulation.cluster;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryInput;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;

/** Knows the latest registry that any replica has reached, and checks the laws of the registry at each change. */
final class RegistryWatch {
  private final World world;
  private Registry latest = Registry.EMPTY;
  private long latestIndex;

  RegistryWatch(World world) {
    this.world = world;
  }

  Registry latest() {
    return latest;
  }

  /** Observes the machine of {@code meta}. */
  StateMachine around(StateMachine meta) {
    return new ForwardingMachine(meta) {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        byte[] reply = super.apply(index, timeMillis, command);
        boolean isOfSection = command[0] < 0;
        // The machine refuses some commands because of its level, which the registry does not know.
        if (index > latestIndex && !isOfSection && RegistryReply.CODEC.decodeTrusted(reply) instanceof RegistryReply.Accepted) {
          onCommand(RegistryInput.CODEC.decodeTrusted(command));
        }
        latestIndex = Math.max(latestIndex, index);
        return reply;
      }
    };
  }

  private void onCommand(RegistryInput command) {
    Registry before = latest;
    latest = RegistryInput.apply(before, command).next();
    for (Shard shard : latest.shards().without(before.shards())) {
      world.check(!shard.start().matches("[^{]*\\{[^}]*}.+"), "Whole units", "%s divides keys with the same tag", shard);
    }
    latest.shards().shards().forEach(shard -> world.check(latest.groups().isEmpty() || latest.groups().containsKey(shard.group()), "One owner",
        "the group of %s was removed", shard));
    if (command instanceof RegistryCommand.Planned plan) {
      plan.commands().forEach(this::checkWitness);
    }
    if (command instanceof RegistryCommand.Planned(var number, var commands) && latest.number() > before.number()) {
      world.check(number == before.number(), "Current plans", "a plan for number %d changed number %d", number, before.number());
      commands.forEach(planned -> checkPins(before, planned));
    }
  }

  /** The registry would skip such a step, and the planner would repeat it forever. */
  private void checkWitness(RegistryCommand planned) {
    if (planned instanceof RegistryCommand.PlaceGroup(var groupId, var members)) {
      world.check(members.witnessProblem().isEmpty(), "Placement", "the planner wants %s for %s", members, groupId);
    }
  }

  private void checkPins(Registry before, RegistryCommand planned) {
    if (planned instanceof RegistryCommand.MoveShard move) {
      // The plan of a restore moves shards that it has just split off.
      Shard shard = before.shards().find(move.shard()).orElseGet(() ->
          before.shards().shardOf(latest.shards().find(move.shard()).orElseThrow().start().getBytes(StandardCharsets.UTF_8)));
      world.check(!shard.pinned() || before.groups().get(shard.group()).leaving(), "Pins", "the planner moves %s", shard);
    }
    if (planned instanceof RegistryCommand.PlaceGroup place) {
      GroupEntry group = before.groups().get(place.id());
      world.check(!group.pinned() || !group.settled() || group.desired().all().stream().anyMatch(node -> before.nodes().get(node).state() != NodeState.ACTIVE),
          "Pins", "the planner changes %s", group);
    }
  }
}
