package io.flotilla.simulation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.Pulses;
import io.flotilla.raft.actor.Quarantine;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.ReplicaChecks;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaSupervisor;
import io.flotilla.raft.actor.Watchdog;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.law.Law;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.raft.Acknowledgements;
import io.flotilla.simulation.raft.FailureWatch;
import io.flotilla.simulation.raft.GroupWatch;
import io.flotilla.simulation.raft.RecordingMachine;
import io.flotilla.simulation.raft.WatchedMachine;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.MemorySnapshotSpool;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.ReadableText;
import io.flotilla.simulation.world.SimulatedStorage;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A Raft group of the real actors in its own {@link World}. The nodes {@code n1}, {@code n2}, … each run one replica. The node {@code client}
 * reaches them over the network. First configure the group ({@link #peers} to {@link #faults}), then call {@link #start}. After that, time
 * passes only in {@link #advance}, {@link #until} and the methods that wait.
 *
 * <p>The laws are checked after every step. If one is broken, the method that let time pass throws {@link LawBroken}.
 */
public final class Simulation implements AutoCloseable {
  private static final String GROUP = "g1";
  static final String SERVICE = service(GROUP);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
  private static final Duration LAST_COMMAND_LIMIT = Duration.ofSeconds(20);

  private final World world;
  private int peers = 3;
  private int spares;
  private int witnesses;
  private Supplier<StateMachine> machines = RecordingMachine::new;
  private Function<PeerId, RaftAlgorithm> algorithms = _ -> RaftAlgorithm.CORE;
  private Consumer<Node> beside = _ -> { };
  private Optional<Faults> faults = Optional.empty();
  private String config = "";
  private boolean hasPulses;
  private boolean hasFollowerReads;
  private GroupWatch watch;
  private RaftGroupSettings settings;
  private Membership bootstrap = Membership.NONE;
  private ReplicaClient client;
  private final Map<PeerId, Node> nodes = new TreeMap<>();
  private final Map<PeerId, Acknowledgements> doors = new TreeMap<>();
  private Optional<Chaos> chaos = Optional.empty();

  private Simulation(World world) {
    this.world = world;
  }

  /** Creates a group in a new world. The seed decides everything that is random. */
  public static Simulation of(long seed) {
    return in(World.of(seed));
  }

  /** Creates a group in a world that may also contain other things. */
  public static Simulation in(World world) {
    return new Simulation(world);
  }

  /** The name of the service through which other nodes reach a node's replica of this group. */
  public static String service(String groupId) {
    return "raft-" + groupId;
  }

  // Configuration

  /** The group's first voters: n1 to n{@code count}. */
  public Simulation peers(int count) {
    peers = count;
    return this;
  }

  /** Adds nodes after the first voters. Their replicas can become members later. */
  public Simulation spares(int count) {
    spares = count;
    return this;
  }

  /** Adds witnesses after all other nodes. The first one is among the group's first voters, and the others can replace it. */
  public Simulation witnesses(int count) {
    witnesses = count;
    return this;
  }

  /** The group's state machine. The default is a {@link RecordingMachine}. */
  public Simulation stateMachine(Supplier<StateMachine> fresh) {
    machines = fresh;
    return this;
  }

  /** Starts more actors on each peer's node, at every start of the node. */
  public Simulation beside(Consumer<Node> more) {
    beside = more;
    return this;
  }

  /** Replaces the real algorithm on each peer, to test that the laws detect errors. */
  public Simulation algorithm(Function<PeerId, RaftAlgorithm> ofPeer) {
    algorithms = ofPeer;
    return this;
  }

  /** Configuration lines that override the product's defaults, such as {@code flotilla.raft.snapshot-after-entries = 10}. */
  public Simulation config(String lines) {
    config = config + "\n" + lines;
    return this;
  }

  /** The conditions of all links. With {@link #faults}, the first {@link #run} replaces them with {@link Faults#links}. */
  public Simulation network(LinkConditions conditions) {
    world.network().setConditions(conditions);
    return this;
  }

  /** Random faults, which begin with the first {@link #run}. */
  public Simulation faults(Faults mix) {
    faults = Optional.of(mix);
    return this;
  }

  /**
   * Gives each node pulses and a watchdog, as in a cluster. So the group rests, and notices pauses and stalls. Random faults
   * then include disks that hang, and random clients fall idle now and then.
   */
  public Simulation pulses() {
    hasPulses = true;
    return this;
  }

  boolean hasPulses() {
    return hasPulses;
  }

  /** Lets the random clients also read and write at followers. */
  public Simulation followerReads() {
    hasFollowerReads = true;
    return this;
  }

  boolean hasFollowerReads() {
    return hasFollowerReads;
  }

  /** Starts all nodes. */
  public Simulation start() {
    watch = new GroupWatch(world, GROUP, Law.all());
    settings = RaftGroupSettings.from(configuration());
    TreeSet<PeerId> voters = new TreeSet<>();
    for (int n = 1; n <= peers + spares + witnesses; n++) {
      PeerId peer = PeerId.of("n" + n + (n > peers + spares ? PeerId.WITNESS_SUFFIX : ""));
      nodes.put(peer, world.addNode(peer.node(), node -> runReplica(node, peer)));
      if (n <= peers || n == peers + spares + 1) {
        voters.add(peer);
      }
    }
    bootstrap = Membership.ofVoters(voters);
    client = new ReplicaClient(this, machines.get() instanceof RecordingMachine);
    nodes.values().forEach(Node::start);
    world.finalChecks().add(this::compareMembers);
    return this;
  }

  /** A group without nodes around it has no real check. */
  private void compareMembers() {
    runUntil(_ -> converged() && membersWithData().map(watch::appliedPosition).distinct().count() == 1, LAST_COMMAND_LIMIT);
    membersWithData().forEach(watch.hashes()::compare);
  }

  private Stream<PeerId> membersWithData() {
    return leader().flatMap(this::state).orElseThrow().membership().members().stream().filter(member -> !member.isWitness());
  }

  /** Merges configurations only if there are lines to add, because a merge takes longer than many runs. */
  private Config configuration() {
    Config defaults = world.kernel().system().settings().config();
    return config.isEmpty() ? defaults : ConfigFactory.parseString(config).withFallback(defaults);
  }

  private void runReplica(Node node, PeerId peer) {
    Membership first = bootstrap.voters().contains(peer) ? bootstrap : Membership.NONE;
    String persistenceId = "raft|%s|%s".formatted(GROUP, peer);
    SimulatedStorage.get(world.kernel().system()).keep(persistenceId, node);
    int incarnation = node.incarnation();
    RaftGroupSettings own = world.settingsOf(node, settings);
    Watchdog watchdog = new Watchdog(node.id(), own, node.clock());
    Optional<Pulses> pulses = hasPulses ? Optional.of(startPulses(node, watchdog)) : Optional.empty();
    ReplicaSpec replica = new ReplicaSpec(GROUP, peer, first, own, () -> new WatchedMachine(machines.get(), peer, watch, own, node.slowdowns()),
        false, message -> {
          if (node.incarnation() == incarnation) {
            world.network().send(node, nodes.get(message.to()), SERVICE, message);
          }
        }, node.disk()::read, node.disk()::find, new MemorySnapshotSpool(),
        Optional.of(node.disk().records().databasesOf(persistenceId)), node.disk()::hasRoom, new NodeBudget(own), pulses, watchdog,
        new ReplicaChecks(), Quarantine.NONE, _ -> { }, node.clock(), world.newRandom(), watch.around(algorithms.apply(peer), peer, node.disk().durable(persistenceId)));
    Behavior<ReplicaSupervisor.Command> group = Behaviors.intercept(() -> new FailureWatch(peer, world),
        ReplicaSupervisor.create(replica, world.ref("failures", _ -> { })));
    Acknowledgements acknowledged = new Acknowledgements(world, watch, peer, node.spawn(group, SERVICE));
    doors.put(peer, acknowledged);
    node.offer(SERVICE, acknowledged.door());
    beside.accept(node);
  }

  private Pulses startPulses(Node node, Watchdog watchdog) {
    Pulses pulses = new Pulses(node.id(), (to, pulse) -> world.network().send(node, world.node(to), Pulses.NAME, pulse));
    watchdog.disk().probeWith(node.disk()::probe);
    node.offer(Pulses.NAME, node.spawn(pulses.exchange(watchdog, node.clock()), Pulses.NAME));
    return pulses;
  }

  // Time

  public World world() {
    return world;
  }

  public void advance(Duration duration) {
    world.advance(duration);
  }

  /** Lets time pass until the condition holds, at most for this duration. Returns whether it holds. */
  public boolean until(BooleanSupplier condition, Duration atMost) {
    return world.kernel().until(condition, atMost);
  }

  /** Lets time pass until the outcome is known, and returns it. */
  public <T> T await(CompletionStage<T> outcome) {
    return world.kernel().await(outcome);
  }

  /** Runs the body concurrently with everything else. Like a scenario, it may advance time, wait and send requests. */
  public void go(String name, Runnable body) {
    world.kernel().go(name, body);
  }

  /** Runs with random faults and clients for this duration. Starts the nodes first if necessary. */
  public void run(Duration duration) {
    if (watch == null) {
      start();
    }
    if (chaos.isEmpty()) {
      chaos = faults.map(mix -> new Chaos(this, mix));
      chaos.ifPresent(Chaos::begin);
    }
    advance(duration);
  }

  /** Ends all faults: starts all nodes, and repairs all links and disks. */
  public void heal() {
    chaos.ifPresent(Chaos::end);
    world.network().heal();
    world.network().setConditions(LinkConditions.RELIABLE);
    nodes.values().forEach(node -> {
      node.disk().become(DiskConditions.FAST);
      node.disk().thaw();
      node.slowdowns().endAll();
      node.crashAfterSending(Node.NEVER);
      if (node.isUp()) {
        node.resume();
      } else {
        node.start();
      }
    });
  }

  /** Checks progress: once faults have ended, the condition must become true within the bound. */
  public void runUntil(Predicate<Simulation> condition, Duration bound) {
    LawBroken.require(until(() -> condition.test(this), bound), "Progress", "not within %s: %s", bound, describe());
  }

  // Peers

  public SortedSet<PeerId> peers() {
    return new TreeSet<>(nodes.keySet());
  }

  public Node node(PeerId peer) {
    return nodes.get(peer);
  }

  public boolean isUp(PeerId peer) {
    return node(peer).isUp();
  }

  /** The state of the peer's core. Empty while the node is down or recovering for the first time. */
  public Optional<RaftState> state(PeerId peer) {
    return isUp(peer) ? watch.state(peer) : Optional.empty();
  }

  public GroupWatch watch() {
    return watch;
  }

  /** The client that sends requests to the group. */
  public ReplicaClient client() {
    return client;
  }

  /** The servers that believe they are the leader, including those that are cut off. */
  public List<PeerId> leaders() {
    List<PeerId> leaders = new ArrayList<>();
    nodes.forEach((peer, node) -> {
      if (node.isUp() && watch.leads(peer)) {
        leaders.add(peer);
      }
    });
    return leaders;
  }

  /** The leader of the highest term. */
  public Optional<PeerId> leader() {
    return leaders().stream().reduce((one, other) -> term(one) > term(other) ? one : other);
  }

  public long term(PeerId peer) {
    return state(peer).map(RaftState::currentTerm).orElse(0L);
  }

  /** Whether there is one leader, and all members of its group have stored and applied its whole log. */
  public boolean converged() {
    return leader().flatMap(this::state).filter(leader -> leader.lastApplied() == leader.log().lastIndex()
        && !leader.membership().isJoint() && ((Role.Leader) leader.role()).change().isEmpty()
        && leader.membership().members().contains(leader.self())
        && leader.membership().members().stream().allMatch(member -> hasAll(member, leader))).isPresent();
  }

  private boolean hasAll(PeerId member, RaftState leader) {
    return state(member).filter(state -> state.currentTerm() == leader.currentTerm() && state.leaderId().equals(Optional.of(leader.self()))
        && state.log().lastIndex() == leader.log().lastIndex() && state.lastApplied() == leader.log().lastIndex()).isPresent();
  }

  // Service

  /** Checks a group without faults: all requests to its replicas have been answered, and it accepts commands. */
  public void expectService(Duration bound) {
    boolean answered = until(() -> doors.entrySet().stream()
        .allMatch(door -> !isUp(door.getKey()) || door.getValue().unanswered().isEmpty()), bound);
    LawBroken.require(answered, "Waiters", "not answered within %s: %s%n%s", bound, unanswered(), describe());
    LawBroken.require(takesCommand(bound), "Progress", "no command is applied within %s%n%s", bound, describe());
  }

  /** Retries, because a leader refuses commands while it transfers its leadership. */
  private boolean takesCommand(Duration bound) {
    long untilNanos = world.nowNanos() + bound.toNanos();
    while (world.nowNanos() < untilNanos) {
      CompletableFuture<Reply> reply = leader().map(peer -> client.submit(peer, new byte[] {1})).map(CompletionStage::toCompletableFuture)
          .orElseGet(CompletableFuture::new);
      boolean _ = until(reply::isDone, ReplicaClient.ANSWER_LIMIT);
      if (reply.getNow(null) instanceof Reply.Applied) {
        return true;
      }
      advance(RETRY_PAUSE);
    }
    return false;
  }

  private String unanswered() {
    StringBuilder all = new StringBuilder();
    doors.forEach((peer, door) -> all.append(isUp(peer) ? peer + " " + ReadableText.of(door.unanswered()) + " " : ""));
    return all.toString();
  }

  // Single faults

  public void crash(PeerId peer) {
    node(peer).crash();
  }

  public void restart(PeerId peer) {
    node(peer).start();
  }

  /** Cuts the peer off from all other nodes, including clients. */
  public void disconnect(PeerId peer) {
    world.network().disconnect(node(peer));
  }

  public void reconnect(PeerId peer) {
    world.network().reconnect(node(peer));
  }

  /** Whether the peer is running and not cut off. */
  public boolean isConnected(PeerId peer) {
    return isUp(peer) && world.network().isConnected(node(peer));
  }

  // Disk usage

  /** Size of the peer's log on disk in bytes, without snapshots. */
  public long logBytes(PeerId peer) {
    return node(peer).disk().journalBytes("raft|%s|%s".formatted(GROUP, peer));
  }

  /** Bytes of the peer's newest snapshot on disk; 0 if it has none. */
  public long snapshotBytes(PeerId peer) {
    return node(peer).disk().snapshotBytes("raft|%s|%s".formatted(GROUP, peer));
  }

  /** Describes each peer in one line. */
  public String describe() {
    List<String> lines = new ArrayList<>();
    nodes.forEach((peer, node) -> lines.add(state(peer).map(state -> "%s t%d %s leader=%s log=%s commit=%d applied=%d".formatted(peer,
        state.currentTerm(), state.role().label(), state.leaderId().map(PeerId::toString).orElse("?"), state.log(), state.commitIndex(),
        state.lastApplied())).orElse(peer + " is down")));
    return String.join("\n", lines);
  }

  @Override
  public void close() {
    world.close();
  }
}
