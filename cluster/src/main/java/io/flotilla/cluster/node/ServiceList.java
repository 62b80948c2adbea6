package io.flotilla.cluster.node;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.planner.DrainCheck;
import io.flotilla.cluster.planner.ShardMeter;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.UnknownEntryException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The services of one node, in the order of their start. Thread-safe. */
final class ServiceList {
  private static final ShardMeter NO_SHARDS = (_, _) -> CompletableFuture.completedFuture(List.of());
  /** Ends before the phase of the node's stop does, which has 5 s. */
  private static final Duration STOP_TURN = Duration.ofSeconds(4);

  private final List<Service> services = new CopyOnWriteArrayList<>();

  /** Refuses a service that conflicts with an earlier one. It is kept anyway, so that it is stopped with the others. */
  void add(Service service) {
    List<Service> earlier = List.copyOf(services);
    services.add(service);
    for (Service other : earlier) {
      requireDisjoint("kind of group", service.kinds().keySet(), other.kinds().keySet());
      requireDisjoint("section of meta", service.sections().keySet(), other.sections().keySet());
    }
    for (String groupId : service.wantedGroups()) {
      if (!GroupKinds.isOfService(groupId) || !service.kinds().containsKey(GroupKinds.of(groupId))) {
        throw new IllegalArgumentException("a service wants the group %s: the id must be %s, and the kind one of %s"
            .formatted(groupId, GroupKinds.SERVICE_ID_RULE, new TreeSet<>(service.kinds().keySet())));
      }
    }
  }

  private static void requireDisjoint(String what, Set<?> one, Set<?> other) {
    one.stream().filter(other::contains).findFirst().ifPresent(both -> {
      throw new IllegalArgumentException("two services have the %s %s".formatted(what, both));
    });
  }

  /** Throws if no service has the group's kind. Then the replica stays stopped, and its data stays as it is. */
  StateMachine newMachine(String groupId, long generation) {
    if (groupId.equals(Registry.META)) {
      Map<Byte, StateMachine> sections = new TreeMap<>();
      services.forEach(service -> service.sections().forEach((tag, section) -> sections.put(tag, section.get())));
      return new SectionedStateMachine(new RegistryStateMachine(), sections);
    }
    String kind = GroupKinds.of(groupId);
    return services.stream().map(service -> service.kinds().get(kind)).filter(Objects::nonNull).findFirst()
        .orElseThrow(() -> UnknownEntryException.ofKind(kind))
        .create(groupId, generation);
  }

  Set<String> kinds() {
    return services.stream().flatMap(service -> service.kinds().keySet().stream()).collect(Collectors.toSet());
  }

  boolean lacksCode(String groupId) {
    return GroupKinds.isOfService(groupId) && !kinds().contains(GroupKinds.of(groupId));
  }

  List<String> wantedGroups() {
    return services.stream().flatMap(service -> service.wantedGroups().stream()).toList();
  }

  /** Returns the obstacle to the removal of the group, if there is one. */
  CompletionStage<Optional<String>> prepareDeletion(String groupId, long generation) {
    if (wantedGroups().contains(groupId)) {
      return CompletableFuture.completedFuture(Optional.of("still uses it (restart it with the service off, or with the machine retired)"));
    }
    return Asks.gather(services.stream().map(service -> service.prepareDeletion(groupId, generation)))
        .thenApply(obstacles -> obstacles.stream().flatMap(Optional::stream).findFirst());
  }

  ShardMeter shardMeter() {
    return services.stream().flatMap(service -> service.shardMeter().stream()).findFirst().orElse(NO_SHARDS);
  }

  /** Unlike {@link #chunkMeter}, it leaves out what else a drain waits for. */
  Optional<ChunkMeter> meterOfFiles() {
    return services.stream().flatMap(service -> service.chunkMeter().stream()).findFirst();
  }

  Optional<ChunkMeter> chunkMeter() {
    Optional<ChunkMeter> meter = meterOfFiles();
    for (DrainCheck check : services.stream().flatMap(service -> service.drainCheck().stream()).toList()) {
      meter = Optional.of(check.addTo(meter.orElse(ChunkMeter.NO_CHUNKS)));
    }
    return meter;
  }

  List<MeteredStore> meteredStores() {
    return services.stream().flatMap(service -> service.meteredStore().stream()).toList();
  }

  List<BackupPart> parts() {
    return services.stream().flatMap(service -> service.parts().stream()).toList();
  }

  List<String> whyNotReady() {
    return services.stream().flatMap(service -> service.whyNotReady().stream()).toList();
  }

  Optional<String> lastFailureOf(String groupId) {
    return services.stream().flatMap(service -> service.lastFailureOf(groupId).stream()).findFirst();
  }

  /**
   * Stops one service after the other, the latest first. One that fails or hangs does not keep the others running.
   * Otherwise their ports would stay open, because a process cannot end while one of its threads waits for the disk.
   */
  CompletionStage<?> stop() {
    return stop(STOP_TURN);
  }

  CompletionStage<?> stop(Duration longestTurn) {
    CompletableFuture<?> turn = CompletableFuture.completedFuture(null);
    CompletableFuture<?> stopped = turn;
    for (Service service : services.reversed()) {
      CompletableFuture<?> next = turn.thenCompose(_ -> service.stop());
      Background.watch("The stop of " + service.getClass().getSimpleName(), next);
      CompletableFuture<?> ended = next.handle((_, _) -> null);
      stopped = CompletableFuture.allOf(stopped, ended);
      turn = turn.thenCompose(_ -> ended.copy().completeOnTimeout(null, longestTurn.toMillis(), TimeUnit.MILLISECONDS));
    }
    return stopped;
  }
}
