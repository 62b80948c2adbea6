package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.cluster.MachineSnapshots;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A replica's tree. It shows each new command to the laws. From time to time, it compares its whole state with a tree that was
 * restored from the snapshot of the first replica at that index.
 */
final class ObservedTree extends ForwardingMachine {
  static final String EQUAL_STATES = "Equal trees";
  private static final int COMPARED_EVERY = 8;

  /** What the replicas of one run have in common. */
  static final class Replicas {
    private final Map<Long, State> states = new HashMap<>();
    private long latestIndex;
    int restores;
  }

  /** The size and the alarm come from indexes, which a restore must rebuild. */
  private record State(long checksum, long sizeBytes, Optional<Long> alarmMillis) {}

  private final World world;
  private final TreeLaws laws;
  private final Replicas replicas;

  ObservedTree(StateMachine tree, World world, TreeLaws laws, Replicas replicas) {
    super(tree);
    this.world = world;
    this.laws = laws;
    this.replicas = replicas;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    byte[] reply = super.apply(index, timeMillis, command);
    try {
      if (index > replicas.latestIndex) {
        replicas.latestIndex = index;
        laws.onApplied(TreeCommand.CODEC.decodeTrusted(command), TreeReply.CODEC.decodeTrusted(reply), timeMillis, this::ask);
      }
      if (index % COMPARED_EVERY == 0) {
        State own = stateOf(this);
        State restored = replicas.states.computeIfAbsent(index, _ -> stateOf(restoredCopy()));
        require(own.equals(restored), EQUAL_STATES, "at index %d, a replica has %s, but a restored one %s", index, own, restored);
      }
    } catch (LawBroken broken) {
      world.fail(broken);
    }
    return reply;
  }

  @Override
  public void restore(InputStream content) throws IOException {
    super.restore(content);
    replicas.restores++;
  }

  private TreeReply ask(TreeQuery query) {
    return TreeReply.CODEC.decodeTrusted(query(TreeQuery.CODEC.encode(query)).orElseThrow());
  }

  private StateMachine restoredCopy() {
    StateMachine copy = new TreeStateMachine(0);
    MachineSnapshots.copy(this, copy);
    return copy;
  }

  private static State stateOf(StateMachine tree) {
    return new State(Arrays.hashCode(MachineSnapshots.of(tree)), tree.sizeBytes(), tree.alarm().map(StateMachine.Alarm::timeMillis));
  }
}
