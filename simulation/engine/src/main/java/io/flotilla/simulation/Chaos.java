package io.flotilla.simulation;

import io.flotilla.raft.PeerId;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.Network;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.Slowdown;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Runs clients and causes faults at random times. */
final class Chaos {
  private static final Duration DOWN_FOR = Duration.ofMillis(400);
  private static final Duration DOWN_FOR_A_MOMENT = Duration.ofMillis(10);
  private static final Duration HANG_EVERY = Duration.ofSeconds(2);
  private static final Duration BUSY_OR_IDLE_FOR = Duration.ofSeconds(1);
  private static final Duration LEASE_READS_EVERY = Duration.ofSeconds(3);
  private static final Duration NO_LEASE_READS_FOR = Duration.ofMillis(2700);
  private static final int LONGEST_COMMAND = 100;
  private static final int LONGEST_BURST = 20;
  private static final int CALLS_AFTER_TRANSFER = 20;

  private final Simulation simulation;
  private final Faults faults;
  private final RandomGenerator random;
  private final List<PeerId> peers;
  private boolean ended;
  private boolean isIdle;
  private long lastCommand;

  Chaos(Simulation simulation, Faults faults) {
    this.simulation = simulation;
    this.faults = faults;
    random = simulation.world().newRandom();
    peers = List.copyOf(simulation.peers());
  }

  void begin() {
    network().setConditions(faults.links());
    if (faults.maxDrift() > 0) {
      peers.forEach(peer -> node(peer).runClockAt(1 + (random.nextDouble() * 2 - 1) * faults.maxDrift()));
    }
    every(faults.clientEvery(), this::beClient);
    every(faults.crashEvery(), this::crashSomebody);
    every(faults.cutEvery(), this::cutSomething);
    every(faults.stallEvery(), this::stallSomething);
    every(faults.changeEvery(), this::changeMembership);
    every(faults.transferEvery(), this::transferLeadership);
    if (simulation.hasFollowerReads()) {
      every(faults.clientEvery().multipliedBy(2), () -> simulation.client().localRead(anybody()));
    }
    if (simulation.hasPulses()) {
      every(HANG_EVERY, this::freezeDisk);
      every(BUSY_OR_IDLE_FOR, () -> isIdle = !isIdle);
    }
  }

  void end() {
    ended = true;
  }

  private void every(Duration mean, Runnable action) {
    if (!mean.isZero()) {
      later(mean, () -> {
        action.run();
        every(mean, action);
      });
    }
  }

  /** Runs the action after a random delay with this mean, unless the chaos has ended by then. */
  private void later(Duration mean, Runnable action) {
    simulation.world().after(Duration.ofNanos((long) (mean.toNanos() * random.nextExponential())), () -> {
      if (!ended) {
        action.run();
      }
    });
  }

  private void beClient() {
    if (isIdle) {
      return;
    }
    PeerId peer = leaderOrAnybody();
    switch (random.nextInt(8)) {
      case 0, 1 -> simulation.client().read(peer);
      case 2, 3 -> readByLease(peer);
      case 4 -> {
        for (int left = random.nextInt(LONGEST_BURST); left > 0; left--) {
          propose(peer);
        }
      }
      default -> propose(peer);
    }
  }

  /** A lease read pauses the offers. So with writers at followers, lease reads come in short phases. */
  private void readByLease(PeerId peer) {
    boolean isInPhase = simulation.world().nowNanos() % LEASE_READS_EVERY.toNanos() >= NO_LEASE_READS_FOR.toNanos();
    if (isInPhase || !simulation.hasFollowerReads()) {
      simulation.client().leaseRead(peer);
    } else {
      simulation.client().read(peer);
    }
  }

  private void propose(PeerId peer) {
    byte[] command = ByteBuffer.allocate(Long.BYTES + random.nextInt(LONGEST_COMMAND)).putLong(++lastCommand).array();
    PeerId origin = simulation.hasFollowerReads() ? anybody() : peer;
    if (origin.equals(peer) || !simulation.isUp(origin)) {
      simulation.client().propose(peer, command);
    } else {
      simulation.client().proposeFrom(origin, peer, command).thenRun(this::maybeReadAnywhere);
    }
  }

  /** A read would most likely miss a write just after a follower has answered it. */
  private void maybeReadAnywhere() {
    if (!ended && random.nextInt(3) == 0) {
      simulation.client().localRead(anybody());
    }
  }

  /** Returns mostly a server that believes it is the leader. It may have been deposed, because a client cannot know that. */
  private PeerId leaderOrAnybody() {
    List<PeerId> leaders = simulation.leaders();
    return leaders.isEmpty() || random.nextInt(5) == 0 ? anybody() : leaders.get(random.nextInt(leaders.size()));
  }

  private PeerId anybody() {
    return peers.get(random.nextInt(peers.size()));
  }

  /** Often crashes a leader that has commands in progress (Figure 8). Often restarts it before the others notice. */
  private void crashSomebody() {
    PeerId peer = leaderOrAnybody();
    Node node = node(peer);
    if (!node.isUp()) {
      return;
    }
    switch (random.nextInt(3)) {
      case 0 -> node.crash();
      case 1 -> node.crashAfterSending(1 + random.nextInt(4));
      default -> {
        node.crashAfterSending(1 + random.nextInt(peers.size()));
        propose(peer);
      }
    }
    later(random.nextBoolean() ? DOWN_FOR : DOWN_FOR_A_MOMENT, () -> startIfDown(node));
  }

  private static void startIfDown(Node node) {
    if (!node.isUp()) {
      node.start();
    }
  }

  /** Mostly makes one cut at a time, so that the group can continue. The most revealing cut leaves a leader connected only to its clients. */
  private void cutSomething() {
    if (random.nextInt(4) > 0) {
      network().heal();
    }
    List<PeerId> some = shuffled().subList(0, random.nextInt(peers.size()));
    List<PeerId> others = peers.stream().filter(peer -> !some.contains(peer)).toList();
    switch (random.nextInt(6)) {
      case 0 -> cut(some, others);
      case 1 -> cut(List.of(leaderOrAnybody()), peers);
      case 2 -> cutBothWays(some, others);
      case 3, 4 -> cutBothWays(List.of(leaderOrAnybody()), peers);
      default -> network().heal();
    }
  }

  private void cutBothWays(Collection<PeerId> some, Collection<PeerId> others) {
    cut(some, others);
    cut(others, some);
  }

  private void cut(Collection<PeerId> from, Collection<PeerId> to) {
    from.forEach(sender -> to.stream().filter(receiver -> !receiver.equals(sender))
        .forEach(receiver -> network().cut(node(sender), node(receiver))));
  }

  private void stallSomething() {
    Node node = node(anybody());
    node.disk().records().mayFailWithin(Duration.ofSeconds(1));
    if (random.nextInt(4) == 0) {
      node.disk().become(DiskConditions.FAST.with(random.nextBoolean() ? DiskConditions.Space.LITTLE : DiskConditions.Space.NONE));
      later(DOWN_FOR, () -> node.disk().become(DiskConditions.FAST));
    } else {
      Slowdown slowdown = Slowdown.any(random);
      node.slowdowns().begin(slowdown);
      later(DOWN_FOR, () -> node.slowdowns().end(slowdown.part()));
    }
  }

  private void freezeDisk() {
    Node node = node(random.nextBoolean() ? leaderOrAnybody() : anybody());
    node.disk().freeze();
    later(HANG_EVERY, node.disk()::thaw);
  }

  private void changeMembership() {
    List<PeerId> order = shuffled();
    int voters = 1 + random.nextInt(peers.size());
    int learners = random.nextInt(peers.size() - voters + 1);
    simulation.client().changeMembership(leaderOrAnybody(), order.subList(0, voters), order.subList(voters, voters + learners));
    if (random.nextInt(3) == 0) {
      later(DOWN_FOR_A_MOMENT, this::changeMembership);   // while the first change is in progress
    }
  }

  /** Sometimes cuts off the old leader soon afterwards. Clients keep sending requests to it, because it may not know the new leader. */
  private void transferLeadership() {
    PeerId from = leaderOrAnybody();
    PeerId to = anybody();
    simulation.client().transferLeadership(from, to);
    if (random.nextBoolean()) {
      later(DOWN_FOR_A_MOMENT, () -> {
        cutBothWays(List.of(from), peers);
        for (int i = 1; i <= CALLS_AFTER_TRANSFER; i++) {
          later(DOWN_FOR_A_MOMENT.multipliedBy(i), () -> propose(to));
          later(DOWN_FOR_A_MOMENT.multipliedBy(i), () -> simulation.client().leaseRead(from));
        }
        later(DOWN_FOR, network()::heal);
      });
    }
  }

  private List<PeerId> shuffled() {
    List<PeerId> order = new ArrayList<>(peers);
    for (int i = order.size() - 1; i > 0; i--) {
      Collections.swap(order, i, random.nextInt(i + 1));
    }
    return order;
  }

  private Node node(PeerId peer) {
    return simulation.node(peer);
  }

  private Network network() {
    return simulation.world().network();
  }
}
