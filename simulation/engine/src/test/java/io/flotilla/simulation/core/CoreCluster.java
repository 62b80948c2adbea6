package io.flotilla.simulation.core;

import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftSettings;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Timer;
import io.flotilla.simulation.law.Law;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A cluster of Raft cores. Messages and disk writes take no time. Time passes and timers fire only when a method of this class is called. */
final class CoreCluster {
  private record Link(PeerId from, PeerId to) {}

  private final RaftSettings settings;
  private final List<Law> laws;
  private final long snapshotEvery;
  private final Deque<Runnable> actions = new ArrayDeque<>();
  private final Set<Link> cut = new HashSet<>();
  private final SortedMap<PeerId, Disk> disks = new TreeMap<>();
  private final SortedMap<PeerId, CoreReplica> running = new TreeMap<>();
  private boolean started;
  private long nowNanos;
  private long lastRequestId;

  /**
   * Creates a cluster in which no replica runs yet.
   *
   * @param voters the first members of the group
   * @param spares replicas that may join the group later
   * @param snapshotEvery the number of applied entries after which a replica takes a snapshot
   */
  CoreCluster(Collection<PeerId> voters, Collection<PeerId> spares, RaftSettings settings, List<Law> laws, long snapshotEvery) {
    this.settings = settings;
    this.laws = laws;
    this.snapshotEvery = snapshotEvery;
    voters.forEach(peer -> disks.put(peer, new Disk(Membership.ofVoters(voters))));
    spares.forEach(peer -> disks.put(peer, new Disk(Membership.NONE)));
  }

  SortedSet<PeerId> peers() {
    return new TreeSet<>(disks.keySet());
  }

  boolean isUp(PeerId peer) {
    return running.containsKey(peer);
  }

  /** The state of a running replica's core. */
  RaftState state(PeerId peer) {
    return running.get(peer).state();
  }

  /** Sets what is on the disk of a replica that has not started yet. */
  void preload(PeerId peer, Membership membership, long currentTerm, List<LogEntry> entries) {
    disks.put(peer, new Disk(membership, currentTerm, entries));
  }

  void start(PeerId peer) {
    started = true;
    running.put(peer, new CoreReplica(peer, this, disks.get(peer)));
    running.get(peer).start();
  }

  /** Starts all replicas, unless a replica has been started before. */
  void startAllNew() {
    if (!started) {
      disks.keySet().forEach(this::start);
    }
  }

  /** Stops the replica. It loses everything that is not durable. */
  void crash(PeerId peer) {
    running.remove(peer).crash();
  }

  /** Holds the disk: it accepts writes, but completes none before {@link #releaseDisk}. */
  void holdDisk(PeerId peer) {
    running.get(peer).holdDisk();
  }

  void releaseDisk(PeerId peer) {
    running.get(peer).releaseDisk();
  }

  private void input(PeerId peer, Input input) {
    if (isUp(peer)) {
      running.get(peer).on(input);
    }
  }

  void fire(PeerId peer, Timer timer) {
    input(peer, new Input.TimerFired(timer));
  }

  void propose(PeerId peer, List<byte[]> payloads) {
    List<Input.Proposal> proposals = new ArrayList<>();
    payloads.forEach(payload -> proposals.add(new Input.Proposal(++lastRequestId, payload)));
    input(peer, new Input.Propose(proposals));
  }

  void read(PeerId peer, Input.ReadMode mode) {
    long readId = ++lastRequestId;
    laws.forEach(law -> law.readAsked(readId));
    input(peer, new Input.Read(readId, mode));
  }

  void changeMembership(PeerId peer, SortedSet<PeerId> voters, SortedSet<PeerId> learners) {
    input(peer, new Input.ChangeMembership(++lastRequestId, voters, learners));
  }

  void transferLeadership(PeerId peer, PeerId target) {
    input(peer, new Input.TransferLeadership(++lastRequestId, target));
  }

  /** Cuts the links in one direction: messages of {@code from} to {@code to} are lost. */
  void cut(Collection<PeerId> from, Collection<PeerId> to) {
    from.forEach(sender -> to.forEach(receiver -> cut.add(new Link(sender, receiver))));
  }

  void healLinks() {
    cut.clear();
  }

  /** Runs all waiting actions, and then advances the time. */
  void run(Duration duration) {
    while (!actions.isEmpty()) {
      actions.remove().run();
    }
    nowNanos += duration.toNanos();
  }

  // Used by the replicas

  void later(Runnable action) {
    actions.add(action);
  }

  void send(PeerId from, PeerId to, RaftMessage message) {
    later(() -> {
      if (!cut.contains(new Link(from, to))) {
        input(to, new Input.Received(message));
      }
    });
  }

  long nowNanos() {
    return nowNanos;
  }

  RaftSettings settings() {
    return settings;
  }

  List<Law> laws() {
    return laws;
  }

  long snapshotEvery() {
    return snapshotEvery;
  }

  /** A replica drops entries from memory only if it takes snapshots. */
  long logCacheBytes() {
    return snapshotEvery == Long.MAX_VALUE ? Long.MAX_VALUE : 0;
  }
}
