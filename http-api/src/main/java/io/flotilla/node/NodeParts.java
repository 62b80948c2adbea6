package io.flotilla.node;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessStateMachine;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.RegistryAdmin;
import io.flotilla.cluster.admin.Samples;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.client.ViewFollower;
import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.cluster.host.ReplicaFactory;
import io.flotilla.cluster.host.Views;
import io.flotilla.cluster.membership.ClusterMembers;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.cluster.upgrade.Upgrades;
import io.flotilla.http.BuildInfo;
import io.flotilla.http.HttpServer;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.KvShardMeter;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.kv.move.ShardMover;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.kv.transaction.Resolver;
import io.flotilla.mapreduce.actor.JobsStateMachine;
import io.flotilla.metrics.LoadMeter;
import io.flotilla.metrics.PlacementGauges;
import io.flotilla.metrics.ReachabilityGauge;
import io.flotilla.metrics.ShardMetrics;
import io.flotilla.net.LinkWatch;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.actor.ArteryNetwork;
import io.flotilla.raft.actor.FileSnapshotSpool;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.Pulses;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.machine.LeveledStateMachine;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Wires up the parts of a node, and specifies how its replicas are built. */
record NodeParts(ActorSystem<?> system, NodeSettings settings, ActorRef<GroupManager.Command> manager, HttpServer.Services services) {
  /** A node that cannot carry out a change of the registry yet tries again after this time. */
  private static final Duration REGISTRY_RETRY_INTERVAL = Duration.ofMillis(250);

  /** Starts everything except the REST API. */
  static NodeParts start(ActorContext<?> context, NodeSettings settings, FolderLevel folder, ActorRef<HostCommand> host) {
    ActorSystem<?> system = context.getSystem();
    // First, so that the start fails early if the database cannot be opened.
    RocksPersistence persistence = RocksPersistence.get(system);
    ClusterDirectory directory = new ClusterDirectory(Views.configured(settings.contacts()));
    NodeGate gate = new NodeGate(directory, folder);
    KryoSerializer.install(system, gate);
    NodeActors anyActors = NodeActors.remote(system, NodeSettings.SYSTEM);
    NodeActors actors = anyActors.restrictedTo(gate::mayAsk, system.ignoreRef());
    ActorRef<GroupRouter.Command> router = context.spawn(
        GroupRouter.create(settings.kv().routing().limitedBy(settings.config(), settings.raft().maxCommandBytes()),
            Optional.of(settings.self().id()), actors), "group-router");
    directory.follow(view -> router.tell(new GroupRouter.UseView(view)));
    context.spawn(ViewProtocol.serve(directory), ViewProtocol.NAME);
    List<String> contacts = Stream.concat(Stream.of(settings.self()), settings.contacts().stream()).map(Contact::address).toList();
    context.spawn(ViewFollower.create(anyActors.restrictedTo(gate::isTrusted, system.ignoreRef()), contacts, directory, ViewFollower.REFRESH),
        "view-follower");
    GroupClient groups = GroupClient.of(router);
    RaftClock clock = RaftClock.system();
    ClientTime time = new ClientTime(system, clock);
    CoordinationClient client = new CoordinationClient(KvClients.inNode(groups, directory, settings.kv(), time, new SecureRandom()), groups, directory,
        time, new SecureRandom(), context::spawn);
    NodeBudget budget = new NodeBudget(settings.raft());
    Pulses pulses = new Pulses(settings.self().id(),
        (node, message) -> directory.latest().addressOf(node).ifPresent(address -> actors.service(address, Pulses.NAME).tell(message)));
    context.spawn(pulses.exchange(settings.raft()), Pulses.NAME);
    ActorRef<GroupManager.Command> manager = context.spawn(GroupManager.create(
        new GroupManager.Settings(settings.self(), Optional.of(settings.httpUrl()), settings.zone(), settings.founding(), REGISTRY_RETRY_INTERVAL,
            UUID.randomUUID().toString()),
        directory, anyActors, groups, persistence.nodeRecord(), gate,
        replicas(system, settings, directory, gate, persistence, budget, pulses, client.resolver()), host),
        GroupManager.NAME, DispatcherSelector.blocking());
    Reachability reachability = joinPekkoCluster(context, gate, directory, groups);
    Upgrades upgrades = new Upgrades(system, directory, actors, groups);
    context.spawn(Upgrader.create(new Upgrader.Setup(settings.self(), BuildInfo.version(), gate, directory, actors, upgrades)), Upgrader.NAME,
        DispatcherSelector.blocking());
    ClusterAdmin admin = new RegistryAdmin(system, directory, actors, groups, settings.self().id(), manager, reachability, clock);
    CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "hand-over-leaderships",
        () -> Handover.run(system, actors, admin, settings.self()));
    SilentStop.register(system);
    context.spawn(LinkWatch.create(), LinkWatch.NAME);
    PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Certificates.watch(system, settings, metrics);
    ShardMetrics shardMetrics = new ShardMetrics(metrics);
    directory.follow(view -> shardMetrics.show(view.shards()));
    directory.follow(new ReachabilityGauge(metrics, reachability)::show);
    context.spawn(ShardMover.create(directory, () -> actors.replica(settings.self().address(), Registry.META), groups, clock,
        settings.placement().moveBytesPerSecond(), shardMetrics), "shard-mover");
    context.spawn(new Reporter(settings.self(), directory, actors, new KvShardMeter(groups, clock),
        () -> persistence.hasRoom() ? budget.freeStateBytes() : 0, clock).serve(), Reporter.NAME);
    context.spawn(Planner.create(new Planner.Setup(settings.self(), settings.placement(), directory, actors, groups, clock,
        new PlacementGauges(metrics, reachability)::show)), Planner.NAME, DispatcherSelector.blocking());

    PlannerClient planner = PlannerClient.of(system, directory, actors);
    ShardAdmin shards = new ShardAdmin(groups, planner, clock);
    AccessClient access = new AccessClient(groups);
    if (settings.http().controlsAccess()) {
      access.follow(time);
    }
    LoadMeter load = new LoadMeter(settings.folder());
    context.spawn(Samples.keep(settings.self().id(), load::sample), Samples.NAME, DispatcherSelector.blocking());
    Samples samples = new Samples(system, directory, actors);
    samples.startCopying();
    return new NodeParts(system, settings, manager, new HttpServer.Services(client, groups, admin, new PlacementAdmin(groups, planner, clock), shards,
        JobParts.start(context, settings, directory, actors, groups, shards, metrics), access, LocalToken.write(settings.folder()),
        samples, load, metrics, gate::standing, upgrades));
  }

  private static Reachability joinPekkoCluster(ActorContext<?> context, NodeGate gate, ClusterDirectory directory, GroupClient groups) {
    AtomicReference<Set<String>> reachable = new AtomicReference<>(Set.of());
    context.spawn(ClusterMembers.create(new ClusterMembers.Setup(() -> gate.standing().peers(), gate.folder()::level, directory, groups,
        reachable::set)), "cluster-members");
    return address -> reachable.get().contains(address);
  }

  CompletionStage<HttpServer.Binding> serveHttp() {
    return HttpServer.start(system, services, settings.http());
  }

  /** When the node stops, it first answers the requests in progress. */
  void stopWithSystem(HttpServer.Binding binding) {
    CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceRequestsDone(), "drain-http", binding::stop);
  }

  private static ReplicaFactory replicas(ActorSystem<?> system, NodeSettings settings, ClusterDirectory directory, NodeGate gate,
      RocksPersistence persistence, NodeBudget budget, Pulses pulses, Resolver resolver) {
    return (groupId, generation, self, bootstrap) -> new ReplicaSpec(groupId, self, bootstrap, settings.raft(),
        () -> new LeveledStateMachine(machine(groupId, generation, resolver)), new ArteryNetwork(system, groupId,
            peer -> directory.latest().addressOf(peer.node()).filter(gate::mayReplicateTo)
                .map(address -> "pekko://%s@%s".formatted(NodeSettings.SYSTEM, address))),
        persistence.journalArchive(), persistence.snapshotArchive(),
        new FileSnapshotSpool(settings.folder().resolve("spool").resolve(groupId)), persistence::hasRoom, budget, Optional.of(pulses),
        RaftClock.system(), new SplittableRandom(), RaftAlgorithm.CORE);
  }

  private static StateMachine machine(String groupId, long generation, Resolver resolver) {
    return groupId.equals(Registry.META)
        ? new SectionedStateMachine(new RegistryStateMachine(),
            Map.of(JobsStateMachine.TAG, new JobsStateMachine(), AccessStateMachine.TAG, new AccessStateMachine()))
        : new KvStateMachine(groupId, generation, () -> resolver.wake(groupId));
  }
}
