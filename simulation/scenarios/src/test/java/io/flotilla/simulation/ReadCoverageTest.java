package io.flotilla.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.Effect;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.simulation.scenario.Players;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.scenario.all.Scenarios;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.Observer;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A router turns to the leader whenever its follower fails. So the swarms would also pass if no follower ever served a request. */
@Tag("slow")
@Tag("consensus")
class ReadCoverageTest {
  private static final int SEEDS = 24;
  private static final int ENOUGH_READS = 5;

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({"SWARM24, 3-voters 5-voters witness learner joint partition restart snapshot",
      "SWARM1, partition restart snapshot",
      "SWARM3, 3-voters 5-voters partition restart move",
      "SWARM4, new-member",
      "SWARM16, witness"})
  void followersServeReads(String swarmId, String circumstances) {
    Scenario swarm = Scenarios.find(swarmId).orElseThrow();
    Map<String, Integer> counts = new TreeMap<>();
    Scenario observed = new Scenario(swarm.id(), swarm.title(), world -> {
      world.observeWith(new Counter(world, counts));
      swarm.play().accept(world);
    });
    List<String> missing = new ArrayList<>(List.of(circumstances.split(" ", -1)));
    for (long seed = 1; seed <= SEEDS && !missing.isEmpty(); seed++) {
      ScenarioRun run = Players.play(observed, seed);
      assertThat(run.failure()).as(run.toString()).isEmpty();
      missing.removeIf(circumstance -> counts.getOrDefault(circumstance, 0) >= ENOUGH_READS);
    }
    assertThat(missing).as("the counts are %s", counts).isEmpty();
  }

  /** In Raft's own swarms, followers serve requests with every fourth seed. SWARM15 has witnesses, which rule offers out. */
  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource({"SWARM1, 4, FIRST_COMMIT EARLY_ANSWER HELD_READ",
      "SWARM19, 4, FIRST_COMMIT EARLY_ANSWER",
      "SWARM23, 4, FIRST_COMMIT EARLY_ANSWER HELD_READ",
      "SWARM24, 1, FIRST_COMMIT EARLY_ANSWER HELD_READ",
      "SWARM3, 1, FIRST_COMMIT EARLY_ANSWER",
      "SWARM6, 1, FIRST_COMMIT EARLY_ANSWER",
      "SWARM11, 1, FIRST_COMMIT EARLY_ANSWER",
      "SWARM14, 1, FIRST_COMMIT EARLY_ANSWER",
      "SWARM20, 1, FIRST_COMMIT EARLY_ANSWER"})
  void followersUseOffers(String swarmId, long seedStep, String uses) {
    List<String> missing = new ArrayList<>(List.of(uses.split(" ", -1)));
    for (int turn = 1; turn <= SEEDS && !missing.isEmpty(); turn++) {
      ScenarioRun run = Players.play(Scenarios.find(swarmId).orElseThrow(), turn * seedStep);
      assertThat(run.failure()).as(run.toString()).isEmpty();
      run.offerUses().keySet().forEach(use -> missing.remove(use.name()));
    }

    assertThat(missing).isEmpty();
  }

  /** Counts the linearizable reads that followers serve, except for those of the registry, which all nodes read anyway. */
  private static final class Counter implements Observer {
    private final World world;
    private final Map<String, Integer> counts;
    private final Set<String> withSnapshot = new HashSet<>();
    private final Set<String> formerLearners = new HashSet<>();
    private boolean isMoving;

    Counter(World world, Map<String, Integer> counts) {
      this.world = world;
      this.counts = counts;
    }

    @Override
    public void onEvent(String text) {
      isMoving = text.equals(ShardStory.MOVING) || (isMoving && !text.equals(ShardStory.NOT_MOVING));
    }

    @Override
    public void onReplica(String group, Step step) {
      RaftState state = step.next();
      String replica = group + "/" + state.self();
      if (!state.membership().isVoter(state.self())) {
        formerLearners.add(replica);
      }
      for (Effect effect : step.effects()) {
        if (effect instanceof Effect.InstallSnapshot) {
          withSnapshot.add(replica);
        } else if (effect instanceof Effect.ReadReady && state.role() instanceof Role.Follower && !group.equals(Registry.META)) {
          onRead(replica, state);
        }
      }
    }

    private void onRead(String replica, RaftState state) {
      Membership membership = state.membership();
      Node node = world.node(state.self().node());
      count(membership.voters().size() + "-voters", true);
      count("witness", membership.voters().stream().anyMatch(PeerId::isWitness));
      count("learner", !membership.isVoter(state.self()));
      count("joint", membership.isJoint());
      count("new-member", formerLearners.contains(replica));
      count("partition", membership.members().stream().anyMatch(member -> world.network().isCut(node, world.node(member.node()))));
      count("restart", node.incarnation() > 1);
      count("snapshot", withSnapshot.contains(replica));
      count("move", isMoving);
    }

    private void count(String circumstance, boolean holds) {
      counts.merge(circumstance, holds ? 1 : 0, Integer::sum);
    }
  }
}
