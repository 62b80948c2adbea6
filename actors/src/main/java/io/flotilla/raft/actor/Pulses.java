package io.flotilla.raft.actor;

import io.flotilla.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Replaces the heartbeats of all resting groups between two nodes by one message, the pulse. The receiving node compares it with the states of its
 * replicas, without a message to any of them. If a replica disagrees, its leader wakes up and sends real heartbeats. See {@link Rest}. Thread-safe.
 */
public final class Pulses {
  /** The name of the actor under the user guardian. */
  public static final String NAME = "pulses";

  public sealed interface Command {}

  /** The resting groups that the sender leads and that have a replica on the receiver. */
  public record Pulse(String from, List<Beat> beats) implements Command {}

  /** The groups of a pulse, divided by whether the replica on the sender agrees with its leader. */
  public record Echo(String from, List<String> agreeing, List<String> disagreeing) implements Command {}

  private enum Tick implements Command { INSTANCE }

  /** The state of a resting leader. */
  public record Beat(String groupId, long term, long commitIndex) {}

  private final String self;
  private final BiConsumer<String, Command> network;
  private final Map<String, Rest> replicas = new ConcurrentSkipListMap<>();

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
      timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.raft().heartbeatInterval());
      return Behaviors.receiveMessage(command -> {
        switch (command) {
          case Tick _ -> onTick();
          case Pulse pulse -> onPulse(pulse);
          case Echo echo -> onEcho(echo);
        }
        return Behaviors.same();
      });
    });
  }

  void add(String groupId, Rest replica) {
    replicas.put(groupId, replica);
  }

  void remove(String groupId) {
    replicas.remove(groupId);
  }

  private void onTick() {
    Map<String, List<Beat>> byNode = new TreeMap<>();
    replicas.forEach((groupId, replica) -> replica.restingLeader().ifPresent(state -> {
      if (replica.hasRoom() && state.role() instanceof Role.Leader leader) {
        Beat beat = new Beat(groupId, state.currentTerm(), state.commitIndex());
        leader.followers().keySet().forEach(follower -> byNode.computeIfAbsent(follower.node(), _ -> new ArrayList<>()).add(beat));
      } else {
        replica.wake(); // With a full disk, a leader accepts writes only if its followers have recently answered heartbeats.
      }
    }));
    byNode.forEach((node, beats) -> network.accept(node, new Pulse(self, beats)));
  }

  private void onPulse(Pulse pulse) {
    List<String> agreeing = new ArrayList<>();
    List<String> disagreeing = new ArrayList<>();
    for (Beat beat : pulse.beats()) {
      Rest replica = replicas.get(beat.groupId());
      if (replica != null && replica.agrees(pulse.from(), beat)) {
        replica.onAgreed(pulse.from());
        agreeing.add(beat.groupId());
      } else {
        disagreeing.add(beat.groupId());
      }
    }
    network.accept(pulse.from(), new Echo(self, agreeing, disagreeing));
  }

  private void onEcho(Echo echo) {
    replicasOf(echo.agreeing()).forEach(replica -> replica.onAgreed(echo.from()));
    replicasOf(echo.disagreeing()).forEach(Rest::wake);
  }

  private Stream<Rest> replicasOf(List<String> groupIds) {
    return groupIds.stream().map(replicas::get).filter(Objects::nonNull);
  }
}
