package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.RoleReason;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Disks, state machines and threads of a store hang, and later return. The stall timeout is the default of 5 s. */
public final class StallScenarios {
  private static final String LAW = "Stalls";
  private static final Duration UNTIL_NOTICED = Duration.ofSeconds(10);
  private static final Duration UNTIL_BACK = Duration.ofSeconds(30);
  private static final Duration UNTIL_RESTING = Duration.ofSeconds(1);
  private static final String SMALL_HEAP = "flotilla.raft { max-in-flight-size = 1 MiB, max-state-size = 4 MiB }";
  private static final String NO_CACHE = "flotilla.raft { log-cache-size = 0, snapshot-after-entries = 0 }";

  private final KvSimulation store;
  private final Simulation group;
  private final KvSimulation.Client client;
  private final PeerId leader;
  private final long term;
  private final List<PeerId> followers;

  private StallScenarios(KvSimulation store) {
    KvStory.warmUp(store);
    this.store = store;
    this.group = store.group();
    this.client = store.newClient(Duration.ofSeconds(5));
    group.advance(UNTIL_RESTING);
    this.leader = group.leader().orElseThrow();
    this.term = group.term(leader);
    this.followers = group.peers().stream().filter(peer -> !peer.equals(leader)).toList();
  }

  public static List<Scenario> all() {
    return List.of(
        of("ST1", "LeadersDiskHangs", StallScenarios::leadersDiskHangs),
        of("ST2", "IdleLeadersDiskHangs", StallScenarios::idleLeadersDiskHangs),
        of("ST3", "LeadersDiskHangsUnderLoad", group -> group.config(SMALL_HEAP), StallScenarios::hangsUnderLoad),
        of("ST4", "FollowersDiskHangs", StallScenarios::followersDiskHangs),
        of("ST5", "EquallySlowDisks", StallScenarios::equallySlowDisks),
        of("ST6", "AllDisksHang", StallScenarios::allDisksHang),
        of("ST7", "StalledLeaderIsNeeded", StallScenarios::stalledLeaderIsNeeded),
        of("ST8", "HandoverIsLost", StallScenarios::handoverIsLost),
        of("ST9", "DiskHangsBesideAWitness", group -> group.peers(2).witnesses(1), StallScenarios::idleLeadersDiskHangs),
        of("ST10", "FollowerWaitsForAHungDisk", group -> group.config(NO_CACHE), StallScenarios::followerIsFarBehind),
        of("ST11", "RestingLeadersThreadIsBlocked", StallScenarios::threadIsBlocked),
        of("ST12", "AllNodesPause", StallScenarios::allPause),
        of("ST13", "DiskHangsDuringAChange", group -> group.spares(1), StallScenarios::hangsDuringChange),
        of("ST14", "StateMachineHangs", StallScenarios::withRecordsOnDisk, StallScenarios::machineHangs),
        of("ST15", "StalledLeaderCannotLeave", group -> group.config(SMALL_HEAP), StallScenarios::cannotLeave),
        of("ST16", "WitnessWouldRefuse", group -> group.peers(2).witnesses(1), StallScenarios::witnessWouldRefuse),
        of("ST17", "NeededFollowerReturns", StallScenarios::neededFollowerReturns),
        of("ST18", "WriteNeedsTheHungDisk", group -> group.peers(2).witnesses(1), StallScenarios::writeNeedsTheDisk),
        of("ST19", "WriteNeedsAFollowerThatIsBehind", group -> group.config(NO_CACHE), StallScenarios::writeNeedsTheJournal),
        of("ST20", "FollowersWriteHangs", StallScenarios::followersWriteHangs));
  }

  private static Scenario of(String id, String title, Consumer<StallScenarios> plot) {
    return of(id, title, UnaryOperator.identity(), plot);
  }

  /** In the end, each replica must return without a restart. */
  private static Scenario of(String id, String title, UnaryOperator<Simulation> prepare, Consumer<StallScenarios> plot) {
    return KvStory.of(id, title, group -> prepare.apply(group.pulses()), store -> {
      StallScenarios story = new StallScenarios(store);
      plot.accept(story);
      story.group.heal();
      story.group.runUntil(group -> group.converged() && group.peers().stream().noneMatch(story::isStalled), UNTIL_BACK);
      story.write("last");
    });
  }

  private static Simulation withRecordsOnDisk(Simulation group) {
    List.of("n1", "n2", "n3").forEach(node -> group.world().recordLimits().set(node, 1024));
    return group;
  }

  private void leadersDiskHangs() {
    freeze(leader);
    writeFor(Duration.ofMillis(5_400));
    expectHandover();

    PeerId successor = group.leader().orElseThrow();
    group.await(group.client().transferLeadership(successor, leader));
    writeFor(UNTIL_RESTING);
    require(group.leaders().equals(List.of(successor)), LAW, "%s has lost its leadership", successor);
  }

  private void idleLeadersDiskHangs() {
    freeze(leader);
    group.advance(UNTIL_NOTICED);
    expectHandover();
  }

  private void hangsUnderLoad() {
    freeze(leader);
    for (int i = 0; i < 25; i++) {
      write(i + ".".repeat(100_000));
      group.advance(Duration.ofMillis(20));
    }
    expectHandover();
  }

  /** First the follower has the whole log, so that only its stall keeps it from taking over. */
  private void followersDiskHangs() {
    PeerId follower = followers.getFirst();
    freeze(follower);
    group.advance(UNTIL_NOTICED);
    require(!group.client().status(follower).hasCaughtUp(), LAW, "the stalled %s counts as caught up", follower);
    group.await(group.client().transferLeadership(leader, follower));
    writeFor(UNTIL_RESTING);

    KvRequest.Get stale = new KvRequest.Get(Key.of("key"), KvRequest.Consistency.STALE);
    KvReply reply = group.await(client.kv().execute(stale));
    require(reply instanceof KvReply.Found, LAW, "a stalled follower answers a stale read with %s", reply);
    expectSameLeader();
  }

  /** The write itself shows the stall, before a probe can. */
  private void followersWriteHangs() {
    PeerId follower = followers.getFirst();
    freeze(follower);
    writeFor(Duration.ofMillis(5_400));
    require(isStalled(follower), LAW, "%s has not noticed that its write hangs", follower);
  }

  private void equallySlowDisks() {
    Delay aboveTimeout = Delay.millis(5_500, 7_000);
    DiskConditions slow = new DiskConditions(aboveTimeout, DiskConditions.FAST.read(), DiskConditions.Space.ENOUGH);
    group.peers().forEach(peer -> group.node(peer).disk().become(slow));
    KvSimulation.Client patient = store.newClient(KvStory.PATIENCE);
    for (int i = 0; i < 5; i++) {
      KvStory.expect(new Outcome.Written(1), patient.put("slow-" + i, "v"));
    }
    expectSameLeader();
  }

  /** The followers' disks hang one probe later than the leader's, and return a little earlier. */
  private void allDisksHang() {
    write("before");
    freeze(leader);
    group.advance(Duration.ofMillis(2_600));
    followers.forEach(this::freeze);
    group.advance(UNTIL_BACK);
    KvStory.expectValue("before", client.get("key"));
    followers.forEach(peer -> group.node(peer).disk().thaw());
    group.advance(Duration.ofSeconds(2));
    expectSameLeader();
  }

  private void stalledLeaderIsNeeded() {
    write("before");
    group.crash(followers.getFirst());
    freeze(leader);
    group.advance(UNTIL_NOTICED);
    expectSameLeader();
    KvStory.expectValue("before", client.get("key"));

    group.restart(followers.getFirst());
    group.advance(UNTIL_NOTICED);
    expectHandover();
  }

  private void handoverIsLost() {
    followers.forEach(peer -> group.node(peer)
        .screenWith(message -> !(message instanceof RaftPeer.PeerMessage(_, RaftMessage.TimeoutNow _, _))));
    freeze(leader);
    group.advance(UNTIL_NOTICED.plusSeconds(2));
    expectNewLeader();
  }

  /** One follower is far behind, and gets no entries from the leader's disk. Its vote is still good. */
  private void followerIsFarBehind() {
    withholdEntries(followers.getFirst());
    writeFor(Duration.ofSeconds(3));
    idleLeadersDiskHangs();
  }

  private void threadIsBlocked() {
    group.node(leader).pause(Simulation.service("g1"));
    group.advance(UNTIL_NOTICED);
    expectNewLeader();
  }

  /** The leader resumes last, after more than the longest election timeout. */
  private void allPause() {
    write("before");
    group.peers().forEach(peer -> group.node(peer).pause());
    group.advance(Duration.ofMillis(400));
    followers.forEach(peer -> group.node(peer).resume());
    group.advance(Duration.ofMillis(600));
    group.node(leader).resume();
    group.advance(UNTIL_BACK);
    expectSameLeader();
  }

  private void hangsDuringChange() {
    group.crash(followers.getLast());
    group.client().changeMembership(leader, group.peers(), List.of());
    freeze(leader);
    group.advance(UNTIL_NOTICED);
    expectNewLeader();
    require(reasonOf(group.leader().orElseThrow()) != RoleReason.TRANSFER, LAW, "a transfer has overlapped the change");
  }

  private void machineHangs() {
    write(".".repeat(5_000));
    group.advance(UNTIL_RESTING);
    group.node(leader).disk().records().delayNextCall(UNTIL_NOTICED.multipliedBy(2));
    KvStory.expect(new Outcome.Written(1), store.newClient(UNTIL_NOTICED).put("other", "v"));
    expectHandover();
  }

  /** One follower has just been slow, but the two still commit. */
  private void cannotLeave() {
    freeze(followers.getFirst());
    writeFor(Duration.ofSeconds(2));
    group.node(followers.getFirst()).disk().thaw();
    freeze(leader);
    KvSimulation.Client hasty = store.newClient(Duration.ofMillis(100));
    for (int i = 0; i < 40; i++) {
      Outcome _ = hasty.put("large", i + ".".repeat(100_000));
    }
    long logBytes = group.state(leader).orElseThrow().log().sizeBytes();
    require(logBytes < 3 << 20, LAW, "%s has %d bytes of log in its heap", leader, logBytes);
  }

  private void witnessWouldRefuse() {
    withholdEntries(followers.getFirst());
    write("only on the leader");
    freeze(leader);
    group.advance(UNTIL_NOTICED);
    expectSameLeader();

    group.node(followers.getFirst()).screenWith(_ -> true);
    group.advance(UNTIL_NOTICED);
    expectHandover();
  }

  /** The leader must not take the entries that the stalled follower has dropped for a sign of a slow link. */
  private void neededFollowerReturns() {
    group.crash(followers.getLast());
    freeze(followers.getFirst());
    group.advance(UNTIL_NOTICED);
    Outcome _ = client.put("large", ".".repeat(300_000));
    group.advance(UNTIL_BACK.plusSeconds(group.world().random().nextInt(30)));
    group.node(followers.getFirst()).disk().thaw();
    write("after");
  }

  /** Nothing is committed before the handover, so that must come well before the client's timeout. */
  private void writeNeedsTheDisk() {
    freeze(leader);
    KvStory.expect(new Outcome.Written(1), store.newClient(Duration.ofSeconds(4)).put("waiting", "v"));
    require(isStalled(leader), LAW, "%s has stepped aside, but could campaign while its write hangs", leader);
    expectHandover();
  }

  private void writeNeedsTheJournal() {
    withholdEntries(followers.getFirst());
    writeFor(Duration.ofSeconds(3));
    writeNeedsTheDisk();
  }

  private void withholdEntries(PeerId follower) {
    group.node(follower).screenWith(message -> !(message instanceof RaftPeer.PeerMessage(_, RaftMessage.AppendEntries append, _)
        && append.term() == term && !append.entries().isEmpty()));
  }

  private void freeze(PeerId peer) {
    group.node(peer).disk().freeze();
  }

  private boolean isStalled(PeerId peer) {
    return group.state(peer).filter(RaftState::isStalled).isPresent();
  }

  private RoleReason reasonOf(PeerId peer) {
    return group.state(peer).orElseThrow().liveness().roleReason();
  }

  private void write(String value) {
    Outcome outcome = client.put("key", value);
    require(outcome instanceof Outcome.Written, LAW, "a write ends with %s%n%s", outcome, group.describe());
  }

  private void writeFor(Duration duration) {
    long endNanos = group.world().nowNanos() + duration.toNanos();
    while (group.world().nowNanos() < endNanos) {
      write(Long.toString(group.world().nowNanos()));
      group.advance(Duration.ofMillis(100));
    }
  }

  private void expectSameLeader() {
    require(group.leaders().equals(List.of(leader)) && group.term(leader) == term, LAW, "%s no longer leads term %d%n%s",
        leader, term, group.describe());
  }

  private void expectNewLeader() {
    require(group.leader().filter(followers::contains).isPresent(), LAW, "%s has no successor%n%s", leader, group.describe());
    write("after");
  }

  private void expectHandover() {
    expectNewLeader();
    PeerId successor = group.leader().orElseThrow();
    require(reasonOf(successor) == RoleReason.TRANSFER && group.term(successor) == term + 1, LAW,
        "%s leads term %d, because %s", successor, group.term(successor), reasonOf(successor).clause());
  }
}
