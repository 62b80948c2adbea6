package io.flotilla.cluster.planner;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.placement.NodeReport;
import io.flotilla.cluster.placement.Probation;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Reports the state of this node's replicas to the planner, and the load of their shards. */
public final class Reporter {
  /** The actor's name under the user guardian. */
  public static final String NAME = "reporter";
  private static final Duration STATUS_LIMIT = Duration.ofMillis(500);

  public record GetReport(ActorRef<Report> replyTo) {}

  /** For a group that the node follows, {@code shards} has only the reads that the node has answered. */
  public record Report(String node, NodeReport report, List<ShardLoad> shards) {}

  private final Contact self;
  private final ClusterDirectory directory;
  private final NodeActors actors;
  private final ShardMeter meter;
  private final List<String> runnableGroups;
  private final LongSupplier freeBytes;
  private final Supplier<Optional<Duration>> sinceStall;
  private final RaftClock clock;
  private final long startedNanos;

  /**
   * Creates the reporter of a node.
   *
   * @param kinds the kinds of groups whose code the node has
   * @param freeBytes returns {@link NodeReport#freeBytes}, and must be thread-safe
   * @param sinceStall see {@link Probation#reportedUptime}; must be thread-safe
   */
  public Reporter(Contact self, ClusterDirectory directory, NodeActors actors, ShardMeter meter, Set<String> kinds,
      LongSupplier freeBytes, Supplier<Optional<Duration>> sinceStall, RaftClock clock) {
    this.runnableGroups = kinds.stream().map(GroupKinds::firstGroupOf).filter(GroupKinds::isOfService).toList();
    this.self = self;
    this.directory = directory;
    this.actors = actors;
    this.meter = meter;
    this.freeBytes = freeBytes;
    this.sinceStall = sinceStall;
    this.clock = clock;
    this.startedNanos = clock.nanos();
  }

  /** The actor that answers. */
  public Behavior<GetReport> serve() {
    return Behaviors.receive((context, request) -> {
      ClusterView view = directory.latest();
      Background.watch("The report to the planner", replicas(context.getSystem(), view).thenCompose(replicas -> shards(view, replicas)
          .thenAccept(shards -> request.replyTo().tell(
              new Report(self.id(), new NodeReport(freeBytes.getAsLong(), uptime(), replicas), shards)))));
      return Behaviors.same();
    });
  }

  private Duration uptime() {
    return Probation.reportedUptime(Duration.ofNanos(clock.nanos() - startedNanos), sinceStall.get());
  }

  private CompletionStage<SortedMap<String, NodeReport.Replica>> replicas(ActorSystem<?> system, ClusterView view) {
    return Asks.gather(view.members().entrySet().stream().filter(group -> group.getValue().contains(self.id())).map(group -> Asks
        .<RaftPeer.Command, ReplicaStatus>maybeAsk(system, actors.replica(self.address(), group.getKey()), RaftPeer.GetStatus::new, STATUS_LIMIT)))
        .thenApply(statuses -> {
          SortedMap<String, NodeReport.Replica> replicas = new TreeMap<>();
          runnableGroups.forEach(groupId -> replicas.put(groupId, NodeReport.Replica.NONE));
          statuses.stream().flatMap(Optional::stream).forEach(status -> replicas.put(status.groupId(), replica(status)));
          return replicas;
        });
  }

  private static NodeReport.Replica replica(ReplicaStatus status) {
    return new NodeReport.Replica(status.isLeader(), status.term(), status.hasCaughtUp(), status.stateSizeBytes(), status.membership().voters());
  }

  private CompletionStage<List<ShardLoad>> shards(ClusterView view, Map<String, NodeReport.Replica> replicas) {
    // The shards of a single group are neither split nor moved.
    boolean hasOneGroup = view.members().keySet().stream().filter(GroupKinds::isKv).count() <= 1;
    Set<String> serving = replicas.keySet().stream().filter(group -> !hasOneGroup && servesClients(replicas.get(group)))
        .collect(Collectors.toSet());
    Map<String, List<KeyRange>> byGroup = view.shards().shards().stream()
        .filter(shard -> serving.contains(shard.group()))
        .collect(Collectors.groupingBy(Shard::group, TreeMap::new, Collectors.mapping(view.shards()::rangeOf, Collectors.toList())));
    return Asks.gather(byGroup.entrySet().stream().map(group -> replicas.get(group.getKey()).leads()
            ? meter.measure(group.getKey(), group.getValue()) : meter.measureReads(group.getKey(), group.getValue())))
        .thenApply(loads -> loads.stream().flatMap(List::stream).toList());
  }

  private boolean servesClients(NodeReport.Replica replica) {
    return replica.leads() || (!PeerId.isWitness(self.id()) && replica.hasCaughtUp());
  }
}
