package io.flotilla.raft.actor;

import io.flotilla.raft.Resting;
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
 * replicas, without a message to any of them. If a replica disagrees, its leader wakes up and sends real heartbeats. See {@link Resting}. Thread-safe.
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

  private final String self;
  private final BiConsumer<String, Command> network;
  private final Map<String, ReplicaMonitor> replicas = new ConcurrentSkipListMap<>();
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

  /** The actor that sends and answers pulses, and drives the watchdog. It must run on each node whose replicas use this instance. */
  public Behavior<Command> exchange(Watchdog watchdog, RaftClock clock) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, watchdog.tickInterval());
      return Behaviors.receiveMessage(command -> {
        switch (command) {
          case Tick _ -> {
            watchdog.onTick();
            onTick(clock.nanos());
          }
          case Pulse pulse -> onPulse(pulse, clock.nanos());
        }
        return Behaviors.same();
      });
    });
  }

  void add(String groupId, ReplicaMonitor replica) {
    replicas.put(groupId, replica);
  }

  void remove(String groupId) {
    replicas.remove(groupId);
  }

  private void onTick(long nowNanos) {
    Map<String, List<Beat>> byNode = new TreeMap<>();
    echoes.keySet().forEach(node -> byNode.put(node, new ArrayList<>()));
    replicas.forEach((groupId, replica) -> replica.restingLeader(nowNanos).ifPresent(state -> {
      if (state.role() instanceof Role.Leader leader && Resting.mayRest(state)) {
        Beat beat = new Beat(groupId, state.currentTerm(), state.commitIndex());
        leader.followers().keySet().forEach(follower -> byNode.computeIfAbsent(follower.node(), _ -> new ArrayList<>()).add(beat));
      } else {
        replica.wake();
      }
    }));
    byNode.forEach((node, beats) -> network.accept(node, new Pulse(self, beats, echoes.getOrDefault(node, Echo.NONE))));
    echoes.clear();
  }

  private void onPulse(Pulse pulse, long nowNanos) {
    List<String> agreeing = new ArrayList<>();
    List<String> disagreeing = new ArrayList<>();
    for (Beat beat : pulse.beats()) {
      ReplicaMonitor replica = replicas.get(beat.groupId());
      if (replica != null && replica.agrees(pulse.from(), beat, nowNanos)) {
        replica.onAgreed(pulse.from(), nowNanos);
        agreeing.add(beat.groupId());
      } else {
        disagreeing.add(beat.groupId());
      }
    }
    if (!pulse.beats().isEmpty()) {
      echoes.put(pulse.from(), new Echo(agreeing, disagreeing));
    }
    for (ReplicaMonitor replica : replicasOf(pulse.echo().agreeing())) {
      replica.onAgreed(pulse.from(), nowNanos);
    }
    replicasOf(pulse.echo().disagreeing()).forEach(ReplicaMonitor::wake);
  }

  private List<ReplicaMonitor> replicasOf(List<String> groupIds) {
    List<ReplicaMonitor> found = new ArrayList<>();
    for (String groupId : groupIds) {
      ReplicaMonitor replica = replicas.get(groupId);
      if (replica != null) {
        found.add(replica);
      }
    }
    return found;
  }
}
