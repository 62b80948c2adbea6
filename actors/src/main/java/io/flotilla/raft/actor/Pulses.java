package io.flotilla.raft.actor;

import io.flotilla.raft.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Replaces the heartbeats of all resting groups between two nodes by one message, the pulse. The receiving node compares it with the states of its
 * replicas, without a message to any of them. If a replica disagrees, its leader wakes up and sends real heartbeats. See {@link Quiescence}. Thread-safe.
 */
public final class Pulses {
  /** The name of the actor under the user guardian. */
  public static final String NAME = "pulses";

  public sealed interface Command {}

  /**
   * The message from one node to another. It also answers the receiver's last pulse, because a message costs much more than its content.
   *
   * @param beats the resting groups that the sender leads and that have a replica on the receiver
   */
  public record Pulse(String from, List<Beat> beats, Echo echo) implements Command {}

  /** The groups of a pulse, divided by whether the replica agrees with its leader. */
  public record Echo(List<String> agreeing, List<String> disagreeing) {
    static final Echo NONE = new Echo(List.of(), List.of());
  }

  private enum Tick implements Command { INSTANCE }

  /** The state of a resting leader. */
  public record Beat(String groupId, long term, long commitIndex) {}

  private static final int PULSES_PER_ELECTION_TIMEOUT = 4;

  private final String self;
  private final BiConsumer<String, Command> network;
  private final Map<String, Quiescence> replicas = new ConcurrentSkipListMap<>();
  /** By node, the answer that the next pulse carries. Only the actor uses this map. */
  private final Map<String, Echo> echoes = new HashMap<>();

  /**
   * Creates the pulses of one node.
   *
   * @param network sends a message to the actor on the node with this id. It may lose messages
   */
  public Pulses(String self, BiConsumer<String, Command> network) {
    this.self = self;
    this.network = network;
  }

  /** The actor that sends and answers pulses. It must run on each node whose replicas use this instance. */
  public Behavior<Command> exchange(RaftGroupSettings settings) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.raft().electionTimeoutMin().dividedBy(PULSES_PER_ELECTION_TIMEOUT));
      return Behaviors.receiveMessage(command -> {
        switch (command) {
          case Tick _ -> onTick();
          case Pulse pulse -> onPulse(pulse);
        }
        return Behaviors.same();
      });
    });
  }

  void add(String groupId, Quiescence replica) {
    replicas.put(groupId, replica);
  }

  void remove(String groupId) {
    replicas.remove(groupId);
  }

  private void onTick() {
    Map<String, List<Beat>> byNode = new TreeMap<>();
    echoes.keySet().forEach(node -> byNode.put(node, new ArrayList<>()));
    replicas.forEach((groupId, replica) -> replica.restingLeader().ifPresent(state -> {
      // Only heartbeats repeat a lost confirmation round. And once any disk is full, a leader accepts writes only after recent answers to heartbeats.
      if (state.role() instanceof Role.Leader leader && leader.reads().inRound().isEmpty() && !replica.knowsFullDisk(leader)) {
        Beat beat = new Beat(groupId, state.currentTerm(), state.commitIndex());
        leader.followers().keySet().forEach(follower -> byNode.computeIfAbsent(follower.node(), _ -> new ArrayList<>()).add(beat));
      } else {
        replica.wake();
      }
    }));
    byNode.forEach((node, beats) -> network.accept(node, new Pulse(self, beats, echoes.getOrDefault(node, Echo.NONE))));
    echoes.clear();
  }

  private void onPulse(Pulse pulse) {
    List<String> agreeing = new ArrayList<>();
    List<String> disagreeing = new ArrayList<>();
    for (Beat beat : pulse.beats()) {
      Quiescence replica = replicas.get(beat.groupId());
      if (replica != null && replica.agrees(pulse.from(), beat)) {
        replica.onAgreed(pulse.from());
        agreeing.add(beat.groupId());
      } else {
        disagreeing.add(beat.groupId());
      }
    }
    if (!pulse.beats().isEmpty()) {
      echoes.put(pulse.from(), new Echo(agreeing, disagreeing));
    }
    for (Quiescence replica : replicasOf(pulse.echo().agreeing())) {
      replica.onAgreed(pulse.from());
    }
    replicasOf(pulse.echo().disagreeing()).forEach(Quiescence::wake);
  }

  private List<Quiescence> replicasOf(List<String> groupIds) {
    List<Quiescence> found = new ArrayList<>();
    for (String groupId : groupIds) {
      Quiescence replica = replicas.get(groupId);
      if (replica != null) {
        found.add(replica);
      }
    }
    return found;
  }
}
