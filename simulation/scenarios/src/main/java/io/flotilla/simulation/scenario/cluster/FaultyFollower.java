package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.codec.Level;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Only a follower throws at a command, as one with old code does. Its own node's client must get the leader's result. */
final class FaultyFollower {
  private static final String NAME = "tally";
  private static final String GROUP = "tally_1";
  private static final Duration LIMIT = Duration.ofSeconds(60);
  /** So the follower's answer comes a round trip before the leader's. */
  private static final LinkConditions ZONES = new LinkConditions(Delay.millis(5, 5), Delay.millis(5, 5), 0, 0, 0, 0);

  private final World world;
  private final Map<String, MachineService> services = new HashMap<>();
  private Optional<String> faultyNode = Optional.empty();

  FaultyFollower(World world) {
    this.world = world;
  }

  void play() {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 0).config("flotilla.cluster.balance = off").with(node -> {
      String id = node.self().id();
      services.put(id, new MachineService(node, Map.of(NAME, () -> new MaybeFaulty(id))));
      return services.get(id);
    });
    world.nodes().forEach(Node::start);
    require(world.kernel().until(() -> cluster.levels().of(GROUP) == Level.HIGHEST, LIMIT), "Progress", "%s is not raised", GROUP);
    world.advance(Duration.ofSeconds(2));
    world.network().setConditions(ZONES);
    String leader = cluster.leader(GROUP).orElseThrow();
    String follower = List.of("n1", "n2").get(leader.equals("n1") ? 1 : 0);
    expectReply(follower, 0);

    cluster.suspendLawsOfRaft(); // The follower differs from now on.
    faultyNode = Optional.of(follower);
    expectReply(follower, 1);
  }

  private void expectReply(String node, int number) {
    Result result = world.kernel().await(services.get(node).client(NAME).propose(TallyMachine.command(number, 0), LIMIT));
    require(result instanceof Result.Replied, TallyMachine.LAW, "the group has applied the command, but its client gets %s", result);
  }

  private final class MaybeFaulty extends ForwardingMachine {
    private final String node;

    MaybeFaulty(String node) {
      super(new TallyMachine(world));
      this.node = node;
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      if (faultyNode.equals(Optional.of(node))) {
        throw new IllegalArgumentException("unknown command");
      }
      return super.apply(index, timeMillis, command);
    }
  }
}
