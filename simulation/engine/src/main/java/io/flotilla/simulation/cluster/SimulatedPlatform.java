package io.flotilla.simulation.cluster;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Platform;
import io.flotilla.cluster.node.ReplicaParts;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.kryo.MessageGate;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.actor.Network;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaSupervisor;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.raft.Acknowledgements;
import io.flotilla.simulation.raft.FailureWatch;
import io.flotilla.simulation.raft.GroupWatch;
import io.flotilla.simulation.raft.WatchedMachine;
import io.flotilla.simulation.world.Disk;
import io.flotilla.simulation.world.MemorySnapshotSpool;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.SimulatedStorage;
import io.flotilla.simulation.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A simulated machine, from one start of its node to the next. It can also play a program of level 1: see {@link Installation}. */
final class SimulatedPlatform implements Platform {
  private final World world;
  private final Node machine;
  private final int incarnation;
  private final Installation program;
  private final FolderLevel folder;
  private final Machines machines;
  private final ClusterSimulation cluster;
  private final ClusterLaws laws;
  private final ClientTime time;
  private final NodeActors actors;
  private final Map<String, ActorRef<ReplicaSupervisor.Command>> groups = new HashMap<>();
  private final Map<String, GroupWatch> watches = new HashMap<>();

  SimulatedPlatform(Node machine, Installation program, FolderLevel folder, Machines machines, ClusterLaws laws) {
    this.world = machine.world();
    this.machine = machine;
    this.incarnation = machine.incarnation();
    this.program = program;
    this.folder = folder;
    this.machines = machines;
    this.cluster = machines.clusterOf(machine);
    this.laws = laws;
    this.time = machine.time();
    this.actors = new SimulatedActors(world, machine, machines::at);
  }

  @Override
  public ClientTime time() {
    return time;
  }

  @Override
  public RandomGenerator newRandom() {
    return world.newRandom();
  }

  /** Ignores the dispatcher, because the simulation has one thread. */
  @Override
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
    if (program.isOfFirstLevel() && name.equals(Upgrader.NAME)) {
      return time.system().ignoreRef();
    }
    ActorRef<T> actor = machine.spawn(behavior, name);
    machine.offer(name, actor);
    return actor;
  }

  @Override
  public NodeActors actors() {
    return actors;
  }

  @Override
  public ActorRef<HostCommand> host() {
    return world.ref("host", this::onHostCommand);
  }

  private void onHostCommand(HostCommand command) {
    switch (command) {
      case HostCommand.StartReplica(var replica) -> start(replica);
      case HostCommand.StopReplica(var groupId) -> groups.get(groupId).tell(new ReplicaSupervisor.Stop(
          world.ref("stopped", _ -> machine.deliver(GroupManager.NAME, new GroupManager.ReplicaStopped(groupId)))));
    }
  }

  private void start(ReplicaSpec replica) {
    String groupId = replica.groupId();
    if (groups.containsKey(groupId)) {
      groups.get(groupId).tell(new ReplicaSupervisor.Start(replica));
    } else {
      groups.put(groupId, spawnGroup(replica));
    }
    machine.offer(Simulation.service(groupId), new Acknowledgements(world, watches.get(groupId), replica.self(), groups.get(groupId)).door());
  }

  private ActorRef<ReplicaSupervisor.Command> spawnGroup(ReplicaSpec replica) {
    Behavior<ReplicaSupervisor.Command> supervisor = ReplicaSupervisor.create(replica, world.ref("failures", _ -> { }));
    return spawn(Behaviors.intercept(() -> new FailureWatch(replica.self(), world), supervisor),
        Simulation.service(replica.groupId()), Props.empty());
  }

  @Override
  public NodeGate installGate(ClusterDirectory directory) {
    NodeGate gate = program.isOfFirstLevel() ? new FirstLevelGate(directory, folder) : new NodeGate(directory, folder);
    machine.guardWith(program.isOfFirstLevel() ? MessageGate.OPEN : gate, this::checkSender);
    return gate;
  }

  /** A program of level 1 sends to any address. */
  private static final class FirstLevelGate extends NodeGate {
    FirstLevelGate(ClusterDirectory directory, FolderLevel folder) {
      super(directory, folder);
    }

    @Override
    public boolean mayAsk(String address) {
      return true;
    }

    @Override
    public boolean mayReplicateTo(String address) {
      return true;
    }
  }

  /** A real program of level 1 would admit a foreign leader and damage its own data. No law could hold then, so it is spared here. */
  private boolean checkSender(Node from, Object message) {
    boolean isForeign = message instanceof RaftPeer.PeerMessage && machines.clusterOf(from) != cluster;
    world.check(!isForeign || program.isOfFirstLevel(), "Own cluster", "%s admits %s from %s of another cluster",
        machine, message, from);
    return !isForeign;
  }

  /** Knows at once what a real failure detector finds out after some seconds. */
  @Override
  public Reachability watchNodes(NodeContext node, NodeGate gate) {
    return address -> !Contact.isUnknown(address) && machines.at(address).isUp()
        && !world.network().isCut(machine, machines.at(address));
  }

  @Override
  public DurableRecord nodeRecord() {
    return machine.disk().nodeRecord();
  }

  @Override
  public DurableRecord quarantineRecord() {
    return machine.disk().quarantineRecord();
  }

  @Override
  public String copyReplicas() {
    return machine.disk().keepCopy();
  }

  @Override
  public boolean hasRoom() {
    return machine.disk().hasRoom();
  }

  @Override
  public CompletionStage<?> probeDisk() {
    return machine.disk().probe();
  }

  @Override
  public OptionalLong recordRoomBytes() {
    return OptionalLong.of(machine.disk().records().roomBytes());
  }

  @Override
  public int highestLevel() {
    return program.highestLevel();
  }

  @Override
  public ReplicaSpec specify(ReplicaParts replica) {
    PeerId self = replica.self();
    GroupWatch watch = laws.watchOf(replica);
    watches.put(replica.groupId(), watch);
    String persistenceId = ReplicaSpec.persistenceId(replica.groupId(), self);
    SimulatedStorage.get(world.kernel().system()).keep(persistenceId, machine);
    Disk disk = machine.disk();
    return new ReplicaSpec(replica.groupId(), self, replica.bootstrap(), replica.settings(),
        () -> new WatchedMachine(replica.machines().get(), self, watch, replica.settings(), machine.slowdowns()),
        false, networkOf(replica), disk::read, disk::find,
        new MemorySnapshotSpool(), Optional.of(disk.records().databasesOf(persistenceId)), disk::hasRoom, replica.budget(),
        Optional.of(replica.pulses()), replica.watchdog(), replica.checks(), replica.quarantine(), replica.onRoleChange(),
        machine.clock(), world.newRandom(), watch.around(RaftAlgorithm.CORE, self, disk.durable(persistenceId)));
  }

  private Network networkOf(ReplicaParts replica) {
    String receiver = Simulation.service(replica.groupId());
    return message -> replica.addresses().apply(message.to().node()).filter(_ -> machine.incarnation() == incarnation)
        .map(machines::at).ifPresent(to -> world.network().send(machine, to, receiver, message));
  }

  @Override
  public StateMachine withLevels(String groupId, long generation, StateMachine bare) {
    StateMachine observed = laws.around(groupId, generation, cluster.maybeFaulty(machine.id(), bare));
    StateMachine leveled = program.isOfFirstLevel() ? observed : Platform.super.withLevels(groupId, generation, observed);
    return laws.levels().around(leveled, groupId, ClusterLaws.logOf(groupId, generation), program, folder);
  }
}
