package io.flotilla.net;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.RemoteWatcher;
import org.apache.pekko.remote.artery.ArteryTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Replaces outgoing connections that have gone silent, for example after a firewall has forgotten them. Remoting only writes to them, and
 * the kernel gives up after 15 minutes. This actor asks each connected system questions that Pekko itself answers, so they need no new
 * messages. It also reports the nodes that stay without a connection. The actor system must have a {@link TcpTap}.
 */
public final class LinkWatch {
  /** The actor's messages. */
  public sealed interface Command {}

  private enum Tick implements Command { INSTANCE }

  private record Answered(Address address) implements Command {}

  public static final String NAME = "link-watch";

  private static final Logger LOG = LoggerFactory.getLogger(LinkWatch.class);
  private static final int PROBES_PER_TIMEOUT = 5;
  private static final int HEALTHY_PER_TICK = 8;
  /** A node that restarts is back within this many timeouts. */
  private static final int TIMEOUTS_PER_RESTART = 4;

  private final ActorContext<Command> context;
  private final ExtendedActorSystem system;
  private final Sockets sockets;
  private final Duration timeout;
  /** The number of probes since the last answer. */
  private final Map<Address, Integer> unanswered = new HashMap<>();

  private final Predicate<String> isWatched;
  private final Predicate<String> isReachable;
  private final Supplier<Collection<String>> nodes;
  private final Absences absences = new Absences(TIMEOUTS_PER_RESTART * PROBES_PER_TIMEOUT);
  private int turn;

  private LinkWatch(ActorContext<Command> context, Supplier<Collection<String>> nodes, Predicate<String> isWatched,
      Predicate<String> isReachable) {
    this.nodes = nodes;
    this.isWatched = isWatched;
    this.isReachable = isReachable;
    this.context = context;
    this.system = (ExtendedActorSystem) context.getSystem().classicSystem();
    this.sockets = Sockets.of(system);
    this.timeout = RemotingLimits.from(system.settings().config()).silenceTimeout();
  }

  /**
   * For a client, which has no failure detector. It watches only the known nodes. A contact may be another spelling of a healthy node's
   * address, which never responds. Otherwise the probes would keep that connection open, and report it forever.
   *
   * @param nodes returns the {@code host:port} of each known node
   */
  public static Behavior<Command> create(Supplier<Collection<String>> nodes) {
    return create(nodes, address -> nodes.get().contains(address), _ -> false);
  }

  /** The nodes whose addresses the failure detector finds reachable are probed in turn, a few at a time. */
  public static Behavior<Command> create(Supplier<Collection<String>> nodes, Predicate<String> isReachable) {
    return create(nodes, _ -> true, isReachable);
  }

  private static Behavior<Command> create(Supplier<Collection<String>> nodes, Predicate<String> isWatched, Predicate<String> isReachable) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      LinkWatch watch = new LinkWatch(context, nodes, isWatched, isReachable);
      timers.startTimerWithFixedDelay(Tick.INSTANCE, watch.timeout.dividedBy(PROBES_PER_TIMEOUT));
      return Behaviors.receiveMessage(watch::onCommand);
    }));
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Tick _ -> onTick();
      case Answered(var address) -> unanswered.remove(address);
    }
    return Behaviors.same();
  }

  private void onTick() {
    Set<String> connected = sockets.destinations();
    reportAbsences(connected);
    ArteryTransport transport = (ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport();
    List<Address> addresses = CollectionConverters.asJava(transport.remoteAddresses()).stream()
        .filter(address -> connected.contains(destinationOf(address)) && isWatched.test(destinationOf(address))).toList();
    sockets.favour(addresses.stream().filter(this::isNode).map(LinkWatch::destinationOf).collect(Collectors.toSet()));
    unanswered.keySet().retainAll(addresses);
    for (Address address : dueAmong(addresses)) {
      if (unanswered.merge(address, 1, Integer::sum) > PROBES_PER_TIMEOUT) {
        LOG.warn("{} has not responded for {} s, so the connections to it are replaced", destinationOf(address), timeout.toSeconds());
        unanswered.remove(address);
        sockets.reset(destinationOf(address));
      } else {
        probe(address);
      }
    }
  }

  private void reportAbsences(Set<String> connected) {
    String self = destinationOf(context.getSystem().address());
    List<String> others = nodes.get().stream().filter(node -> !node.equals(self)).toList();
    for (String absent : absences.look(others, connected)) {
      LOG.warn("The node at {} has been unreachable for {} s", absent, timeout.multipliedBy(TIMEOUTS_PER_RESTART).toSeconds());
    }
  }

  private List<Address> dueAmong(List<Address> addresses) {
    List<Address> healthy = new ArrayList<>(addresses.stream()
        .filter(address -> !unanswered.containsKey(address) && isReachable.test(destinationOf(address)))
        .sorted(Comparator.comparing(LinkWatch::destinationOf)).toList());
    int probed = Math.min(HEALTHY_PER_TICK, Math.ceilDiv(healthy.size(), 2));
    Collections.rotate(healthy, -turn);
    turn = (turn + probed) % Math.max(1, healthy.size());
    Set<Address> skipped = healthy.stream().skip(probed).collect(Collectors.toSet());
    return addresses.stream().filter(address -> !skipped.contains(address)).toList();
  }

  /** Between nodes, each of remoting's three lanes has a connection of its own. A client seldom uses more than one. */
  private void probe(Address address) {
    CompletionStage<?> answered = identify(address + "/user/" + NAME);
    if (isNode(address)) {
      CompletionStage<?> control = Patterns.ask(system.actorSelection(address + "/system/remote-watcher"),
          RemoteWatcher.ArteryHeartbeat$.MODULE$, timeout);
      answered = answered.thenCombine(identify(address + "/user/" + NAME + "/bulk"), (_, _) -> true).thenCombine(control, (_, _) -> true);
    }
    ActorRef<Command> self = context.getSelf();
    answered.thenRun(() -> self.tell(new Answered(address)));
  }

  /** Whether both ends are nodes. */
  private boolean isNode(Address address) {
    return address.system().equals(system.name());
  }

  /** Pekko answers even if there is no such actor. */
  private CompletionStage<?> identify(String path) {
    return Patterns.ask(system.provider().resolveActorRef(path), new Identify(NAME), timeout);
  }

  private static String destinationOf(Address address) {
    return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
  }
}
