package io.flotilla.simulation.cluster;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.RegistryAdmin;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.host.ReplicaFactory;
import io.flotilla.cluster.host.Views;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.move.MoveEvents;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.kv.move.ShardMover;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.Pulses;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaSupervisor;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.law.Law;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.raft.FailureWatch;
import io.flotilla.simulation.raft.GroupWatch;
import io.flotilla.simulation.raft.WatchedMachine;
import io.flotilla.simulation.world.MemorySnapshotSpool;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.SimulatedStorage;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Simulates whole nodes, each with the real {@link GroupManager}, the router and a store. The nodes create and delete replicas as the registry
 * says. The laws of Raft are checked in every group. All acknowledged writes are recorded for {@link #expectAllWrites}.
 */
public final class ClusterSimulation {
  private static final int FIRST_PORT = 7000;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** The actors and clients of a node since its latest start. */
  private record Running(ActorRef<GroupManager.Command> manager, GroupClient groups, KvClient store, Services services, ClusterDirectory directory) {}

  private final World world;
  private RaftGroupSettings settings;
  private final List<Contact> contacts = new ArrayList<>();
  private final Map<String, Node> byAddress = new HashMap<>();
  private final Map<String, Running> running = new TreeMap<>();
  private final Map<String, GroupWatch> watches = new TreeMap<>();
  private final Map<String, String> written = new LinkedHashMap<>();

  private ClusterSimulation(World world) {
    this.world = world;
    settings = RaftGroupSettings.from(world.kernel().system().settings().config());
  }

  /** Creates a cluster that n1 to n{@code initial} will found, and {@code others} more nodes that may join it. No node is started yet. */
  public static ClusterSimulation of(World world, int initial, int others) {
    return of(world, initial, others, 1);
  }

  /** Creates a cluster like {@link #of(World, int, int)}, with this many groups for keys. */
  public static ClusterSimulation of(World world, int initial, int others, int groups) {
    ClusterSimulation cluster = new ClusterSimulation(world);
    SortedSet<String> founders = new TreeSet<>();
    for (int number = 1; number <= initial + others; number++) {
      String id = "n" + number;
      Contact contact = new Contact(id, "127.0.0.1", FIRST_PORT + number);
      cluster.contacts.add(contact);
      if (number <= initial) {
        founders.add(id);
      }
      cluster.byAddress.put(contact.address(), world.addNode(id, node -> cluster.run(node, contact, founders, groups)));
    }
    return cluster;
  }

  /** Changes settings of the groups, in the format of {@code application.conf}. Call this before the first node starts. */
  public ClusterSimulation config(String lines) {
    settings = RaftGroupSettings.from(ConfigFactory.parseString(lines).withFallback(world.kernel().system().settings().config()));
    return this;
  }

  private void run(Node node, Contact self, SortedSet<String> founders, int storeGroups) {
    SortedMap<String, SortedSet<String>> founding = new TreeMap<>();
    if (founders.contains(node.id())) {
      founding.put(Registry.META, founders);
      for (int number = 1; number <= storeGroups; number++) {
        founding.put("g" + number, founders);
      }
    }
    ClusterDirectory directory = new ClusterDirectory(Views.configured(contacts));
    Services services = new Services(world, node, byAddress::get);
    KvSettings kv = KvSettings.from(world.kernel().system().settings().config());
    ActorRef<GroupRouter.Command> router = node.spawn(GroupRouter.create(kv.routing(), Optional.of(node.id()), services), "router");
    directory.follow(view -> router.tell(new GroupRouter.UseView(view)));
    GroupClient groups = GroupClient.of(router);
    ActorRef<GroupManager.Command> manager = node.spawn(GroupManager.create(
        new GroupManager.Settings(self, Optional.empty(), founding, Duration.ofMillis(250)), directory, services, groups,
        node.disk().nodeRecord(), replicas(node), world.ref("host", new Host(node)::onCommand)), GroupManager.NAME);
    node.offer(GroupManager.NAME, manager);
    node.spawn(ShardMover.create(directory, () -> services.replica(self.address(), Registry.META), groups, node.clock(), MoveEvents.NONE), "mover");
    running.put(node.id(), new Running(manager, groups, KvClients.inNode(groups, directory, kv, world.newRandom()), services, directory));
  }

  private ReplicaFactory replicas(Node node) {
    NodeBudget budget = new NodeBudget(settings);
    Pulses pulses = new Pulses(node.id(), (to, message) -> world.network().send(node, world.node(to), Pulses.NAME, message));
    node.offer(Pulses.NAME, node.spawn(pulses.exchange(settings), Pulses.NAME));
    int incarnation = node.incarnation();
    return (String groupId, PeerId self, Membership bootstrap) -> {
      GroupWatch watch = watches.computeIfAbsent(groupId, _ -> new GroupWatch(world, Law.all()));
      String persistenceId = ReplicaSpec.persistenceId(groupId, self);
      SimulatedStorage.get(world.kernel().system()).keep(persistenceId, node);
      return new ReplicaSpec(groupId, self, bootstrap, settings, () -> new WatchedMachine(machine(groupId), self, watch), message -> {
        if (node.incarnation() == incarnation) {
          world.network().send(node, world.node(message.to().node()), Simulation.service(groupId), message);
        }
      }, node.disk()::read, node.disk()::find, new MemorySnapshotSpool(), node.disk()::hasRoom, budget, Optional.of(pulses), node.clock(),
          world.newRandom(), watch.around(RaftAlgorithm.CORE, self, node.disk().durable(persistenceId)));
    };
  }

  private static StateMachine machine(String groupId) {
    return groupId.equals(Registry.META) ? new RegistryStateMachine() : new KvStateMachine(groupId);
  }

  /** Creates the groups' actors for one start of a node, like the product's guardian. */
  private final class Host {
    private final Node node;
    private final Map<String, ActorRef<ReplicaSupervisor.Command>> groups = new HashMap<>();

    Host(Node node) {
      this.node = node;
    }

    void onCommand(HostCommand command) {
      switch (command) {
        case HostCommand.StartReplica(var replica) when groups.containsKey(replica.groupId()) ->
            groups.get(replica.groupId()).tell(new ReplicaSupervisor.Start(replica));
        case HostCommand.StartReplica(var replica) -> {
          String name = Simulation.service(replica.groupId());
          ActorRef<ReplicaSupervisor.Command> group = node.spawn(Behaviors.intercept(
              () -> new FailureWatch(replica.self(), watches.get(replica.groupId())),
              ReplicaSupervisor.create(replica, world.ref("failures", _ -> { }))), name);
          groups.put(replica.groupId(), group);
          node.offer(name, group);
        }
        case HostCommand.StopReplica(var groupId) -> groups.get(groupId).tell(new ReplicaSupervisor.Stop(world.ref("stopped",
            _ -> running.get(node.id()).manager().tell(new GroupManager.ReplicaStopped(groupId)))));
      }
    }
  }

  // Clients and operators

  /** Writes through this node, and retries until the write is known to be applied. */
  public void put(String node, String key, String value) {
    while (!(world.kernel().await(client(node).put(key, value.getBytes(StandardCharsets.UTF_8))) instanceof KvReply.Written)) {
      world.advance(RETRY_PAUSE);
    }
    written.put(key, value);
  }

  /** Checks that every acknowledged write can be read through this node. */
  public void expectAllWrites(String node, Duration bound) {
    long untilNanos = world.nowNanos() + bound.toNanos();
    written.forEach((key, value) -> {
      KvReply reply = world.kernel().await(client(node).get(key));
      while (reply instanceof KvReply.Unavailable || reply instanceof KvReply.OutcomeUnknown) {
        LawBroken.require(world.nowNanos() < untilNanos, "Progress", "%s cannot be read within %s: %s", key, bound, reply);
        world.advance(RETRY_PAUSE);
        reply = world.kernel().await(client(node).get(key));
      }
      LawBroken.require(reply instanceof KvReply.Found found && new String(found.value(), StandardCharsets.UTF_8).equals(value),
          "Acknowledged writes", "%s = %s was acknowledged, and now it is %s", key, value, reply);
    });
  }

  /** The node's own client of all groups. */
  public GroupClient groups(String node) {
    return running.get(node).groups();
  }

  /** The administration of shards through this node. */
  public ShardAdmin shards(String node) {
    return new ShardAdmin(running.get(node).groups());
  }

  /** The node's own client of the store. */
  public KvClient client(String node) {
    return running.get(node).store();
  }

  /** The administration interface of this node. */
  public ClusterAdmin admin(String node) {
    ActorSystem<?> system = Adapter.toTyped(world.kernel().system());
    Running there = running.get(node);
    return new RegistryAdmin(system, there.directory(), there.services(), there.groups(), node, there.manager());
  }

  /** Repeats an operator's request until it succeeds. It must succeed within the bound. */
  public void expectDone(Duration bound, Supplier<CompletionStage<ClusterAdmin.AdminReply>> request) {
    long untilNanos = world.nowNanos() + bound.toNanos();
    ClusterAdmin.AdminReply reply = world.kernel().await(request.get());
    while (!(reply instanceof ClusterAdmin.AdminReply.Done)) {
      LawBroken.require(world.nowNanos() < untilNanos, "Progress", "not done within %s: %s", bound, reply);
      world.advance(RETRY_PAUSE);
      reply = world.kernel().await(request.get());
    }
  }
}
