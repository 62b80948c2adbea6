package io.flotilla.cluster.membership;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.slf4j.Logger;

/**
 * Keeps the members of Pekko Cluster equal to the nodes of the cluster. Each node starts a Pekko cluster of its own, and
 * merges it with that of each peer. So there are no seed nodes, and a split heals in the same way as a node joins.
 *
 * <p>Each node must be a data centre of its own, in Pekko's terms. Otherwise no restarted node could rejoin while another
 * node is dead.
 */
public final class ClusterMembers extends AbstractMatchingBehavior<ClusterMembers.Command> {
  public sealed interface Command {}

  private enum Tick implements Command { INSTANCE }

  private record Answered(String address, Optional<Member> member) implements Command {}

  private record RegistryRead(List<Member> strangers, Optional<Registry> registry) implements Command {}

  /**
   * The actor's collaborators.
   *
   * @param peers the addresses of the nodes that may be members, and have answered lately
   * @param reachable receives the addresses of the reachable members, including this node
   */
  public record Setup(Supplier<Set<String>> peers, ClusterDirectory directory, GroupClient groups,
      Consumer<Set<String>> reachable) {}

  private static final Duration TICK = Duration.ofMillis(200);
  private static final Duration READ_LIMIT = Duration.ofSeconds(2);
  /** The registry is read at most this often for members that the view lacks. */
  private static final int TICKS_BETWEEN_READS = 5;
  /** Pekko monitors a member only once it is up. A member that is still joining after this time has died. */
  private static final int JOINING_TICKS = 25;

  private final Setup setup;
  private final Cluster cluster;
  private final Handshake handshake;
  private final RegistryClient meta;
  private final Map<UniqueAddress, Long> firstSeenTicks = new HashMap<>();
  private final Set<String> asked = new HashSet<>();
  private long tick;

  private ClusterMembers(ActorContext<Command> context, Setup setup) {
    super(context);
    context.setLoggerName(ClusterMembers.class);
    this.setup = setup;
    this.cluster = Cluster.get(context.getSystem());
    this.handshake = new Handshake(cluster);
    this.meta = new RegistryClient(setup.groups());
    preventQuarantines();
    cluster.join(cluster.selfAddress());
  }

  public static Behavior<Command> create(Setup setup) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, Duration.ZERO, TICK);
      return new ClusterMembers(context, setup);
    }));
  }

  /** The settings that this actor relies on. They must override all others. */
  public static Map<String, Object> settingsOf(String node) {
    return Map.of("pekko.cluster.multi-data-center.self-data-center", "node-" + node, "pekko.cluster.seed-nodes", List.of());
  }

  /** Pekko's remote watcher would block all messages to a removed member. That node could not even learn of its removal. */
  private void preventQuarantines() {
    Logger log = getContext().getLog();
    cluster.system().actorSelection("/system/remote-watcher").resolveOne(Duration.ofMinutes(1)).thenAccept(cluster::unsubscribe)
        .exceptionally(failure -> {
          log.error("Cannot keep Pekko Cluster from cutting off the members that it removes", failure);
          return null;
        });
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Tick _ -> onTick();
      case Answered(var address, var member) -> onAnswered(address, member);
      case RegistryRead(var strangers, var registry) -> registry.ifPresent(known -> expel(strangers, known));
    }
    return this;
  }

  private void onTick() {
    tick++;
    List<Member> members = otherMembers();
    firstSeenTicks.keySet().retainAll(members.stream().map(Member::uniqueAddress).collect(Collectors.toSet()));
    members.forEach(member -> firstSeenTicks.putIfAbsent(member.uniqueAddress(), tick));
    Set<String> reachable = members.stream().filter(this::isReachable).map(ClusterMembers::addressOf)
        .collect(Collectors.toCollection(HashSet::new));
    reachable.add(addressOf(cluster.selfAddress()));
    setup.reachable().accept(reachable);
    if (!cluster.isTerminated() && cluster.selfMember().status().equals(MemberStatus.up())) {
      Set<String> present = members.stream().map(ClusterMembers::addressOf).collect(Collectors.toSet());
      setup.peers().get().stream().filter(address -> !present.contains(address) && asked.add(address)).forEach(this::ask);
      maybeReadRegistry(members);
    }
  }

  private List<Member> otherMembers() {
    return cluster.isTerminated() ? List.of() : StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
        .filter(member -> !member.address().equals(cluster.selfAddress())).toList();
  }

  private boolean isMember(String address) {
    return otherMembers().stream().anyMatch(member -> addressOf(member).equals(address));
  }

  private boolean isReachable(Member member) {
    if (member.status().equals(MemberStatus.joining())) {
      return tick - firstSeenTicks.getOrDefault(member.uniqueAddress(), tick) < JOINING_TICKS;
    }
    return !member.status().equals(MemberStatus.down()) && cluster.crossDcFailureDetector().isAvailable(member.address());
  }

  private void ask(String address) {
    Address self = cluster.selfAddress();
    int colon = address.lastIndexOf(':');
    Address other = new Address(self.protocol(), self.system(), address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    getContext().pipeToSelf(handshake.ask(other), (member, _) -> new Answered(address, Optional.ofNullable(member)));
  }

  /** If the address has a member by now, that may be a later incarnation. Admitting an earlier one would expel it. */
  private void onAnswered(String address, Optional<Member> member) {
    asked.remove(address);
    member.filter(_ -> !isMember(address) && setup.peers().get().contains(address)).ifPresent(handshake::admit);
  }

  /** An expelled member cannot return before it restarts. So the view, which may be outdated, only raises a suspicion. */
  private void maybeReadRegistry(List<Member> members) {
    Collection<String> known = setup.directory().latest().addresses().values();
    List<Member> strangers = members.stream().filter(member -> !known.contains(addressOf(member))).toList();
    if (!strangers.isEmpty() && tick % TICKS_BETWEEN_READS == 0) {
      getContext().pipeToSelf(meta.read(READ_LIMIT),
          (registry, failure) -> new RegistryRead(strangers, failure == null ? registry : Optional.empty()));
    }
  }

  private void expel(List<Member> strangers, Registry registry) {
    Set<UniqueAddress> present = otherMembers().stream().map(Member::uniqueAddress).collect(Collectors.toSet());
    strangers.stream().filter(member -> present.contains(member.uniqueAddress()) && mustLeave(member, registry)).forEach(member -> {
      getContext().getLog().info("{} is not a node of the cluster, so it leaves Pekko Cluster", addressOf(member));
      cluster.down(member.address());
    });
  }

  /** A member that runs and is unknown may be about to register. */
  private boolean mustLeave(Member member, Registry registry) {
    List<NodeState> states = registry.nodes().values().stream().filter(node -> node.address().equals(addressOf(member)))
        .map(NodeEntry::state).toList();
    if (!states.stream().allMatch(state -> state == NodeState.REMOVED)) {
      return false;
    }
    return !isReachable(member) || !states.isEmpty();
  }

  private static String addressOf(Member member) {
    return addressOf(member.address());
  }

  private static String addressOf(Address address) {
    return address.getHost().orElseThrow() + ":" + address.getPort().orElseThrow();
  }
}
