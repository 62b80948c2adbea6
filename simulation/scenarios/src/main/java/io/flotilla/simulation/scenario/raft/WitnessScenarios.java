package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.Failover;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** One group with a witness, in each failure of the guide's table. The seed gives each side one data voter or two. */
public final class WitnessScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration NO_PAUSE = Duration.ofMillis(40);
  /** The shortest election timeout and two heartbeats. */
  private static final Duration ONE_TIMEOUT = Duration.ofMillis(450);
  private static final Duration THREE_HEARTBEATS = Duration.ofMillis(150);
  private static final int ENTRIES_PER_SNAPSHOT = 10;

  private final Simulation group;
  private final RaftProbes raft;
  private final PeerId witness;
  private final PeerId leader;
  /** The leader's data centre. */
  private final List<PeerId> primary;
  private final List<PeerId> standby;

  private WitnessScenarios(World world, int votersPerSide) {
    group = Simulation.in(world).peers(2 * votersPerSide).spares(1).witnesses(1)
        .config("flotilla.raft { snapshot-after-entries = %d, log-cache-size = 0, retain-log-size = 0 }".formatted(ENTRIES_PER_SNAPSHOT))
        .start();
    raft = new RaftProbes(group);
    witness = group.peers().last();
    awaitReady();
    leader = group.leader().orElseThrow();
    List<PeerId> data = group.peers().stream().limit(2L * votersPerSide).sorted(Comparator.comparing(leader::equals)).toList();
    standby = data.subList(0, votersPerSide);
    primary = data.subList(votersPerSide, data.size());
  }

  public static List<Scenario> all() {
    return List.of(
        scenario("WI1", "GroupLosesWitness", WitnessScenarios::witnessDies),
        scenario("WI2", "GroupLosesBackup", WitnessScenarios::standbyDies),
        scenario("WI3", "GroupLosesPrimary", WitnessScenarios::primaryDies),
        scenario("WI4", "GroupLosesLink", WitnessScenarios::linkBreaks),
        scenario("WI5", "GroupLosesBothSides", WitnessScenarios::standbyDiesAndThenPrimary),
        scenario("WI6", "WitnessAheadOfCommit", WitnessScenarios::witnessAheadOfCommit),
        new Scenario("WI7", "LoneLeaderLeaves", world -> new WitnessScenarios(world, 1).loneLeaderLeaves()),
        new Scenario("WI8", "FullLeaderWithWitness", world -> new WitnessScenarios(world, 1).leaderFillsUp()));
  }

  private static Scenario scenario(String id, String title, Consumer<WitnessScenarios> story) {
    return new Scenario(id, title, world -> {
      WitnessScenarios run = new WitnessScenarios(world, 1 + world.random().nextInt(2));
      story.accept(run);
      run.group.heal();
      run.awaitReady();
      run.group.expectService(LIMIT);
    });
  }

  /** The witness misses so much that it needs a snapshot when it returns. */
  private void witnessDies() {
    group.crash(witness);
    for (int i = 0; i < 4 * ENTRIES_PER_SNAPSHOT; i++) {
      expectWriteWithin(NO_PAUSE);
    }
    expectFailover(Failover.READY);
  }

  private void standbyDies() {
    standby.forEach(group::crash);
    expectGoesAlone();
  }

  /** The leader dies with an entry that the other side lacks. If the witness had that entry, it would refuse the other side. */
  private void primaryDies() {
    expectWriteWithin(NO_PAUSE);
    cut(primary, standby);
    propose();
    group.advance(THREE_HEARTBEATS);
    expectFailover(Failover.READY);
    primary.forEach(group::crash);
    group.runUntil(_ -> group.leader().isPresent(), LIMIT);
    expectWriteWithin(NO_PAUSE);
  }

  private void linkBreaks() {
    long term = group.term(leader);
    cut(primary, standby);
    cut(standby, primary);
    expectGoesAlone();
    group.advance(LIMIT);
    require(group.leaders().equals(List.of(leader)) && group.term(leader) == term, "Witness", "the leader changed%n%s", group.describe());
  }

  private void standbyDiesAndThenPrimary() {
    standbyDies();
    primary.forEach(group::crash);
    standby.forEach(group::restart);
    group.advance(LIMIT);
    raft.checkNoLeader();
  }

  /** The standby catches up with all that is committed, but the witness has more, and its answers are lost. */
  private void witnessAheadOfCommit() {
    Delay fast = Delay.micros(50, 150);
    LinkConditions lateAnswers = new LinkConditions(fast, Delay.millis(500, 501), 0, 0, 0, 0);
    standby.forEach(peer -> group.world().network().setConditions(group.node(peer), group.node(leader), lateAnswers));
    expectWriteWithin(ONE_TIMEOUT);
    cut(primary, standby);
    cut(List.of(witness), primary);
    propose();
    RaftProbes.await(group, leader, "stop being alone", state -> state.role() instanceof Role.Leader role && !role.witnessFeed().alone());
    expectFailover(Failover.WAITING);
  }

  /** The standby is dead, and a spare replaces the leader. The leader's last entries do not reach the spare. */
  private void loneLeaderLeaves() {
    standbyDies();
    PeerId spare = group.peers().headSet(witness).last();
    Membership next = Membership.ofVoters(List.of(standby.getFirst(), spare, witness));
    CompletionStage<?> _ = group.client().changeMembership(leader, next.voters(), List.of());
    raft.awaitEntered(spare, next);
    cut(primary, List.of(spare));
    propose();
    group.advance(THREE_HEARTBEATS);
    group.crash(leader);
    group.expectService(LIMIT);
  }

  /** The standby answers, but is behind. If the leader filled its disk until it fails, the group could not even delete. */
  private void leaderFillsUp() {
    standbyDies();
    standby.forEach(peer -> group.node(peer).disk().become(DiskConditions.SLOW));
    standby.forEach(group::restart);
    RaftProbes.await(group, standby.getFirst(), "follow", state -> state.leaderId().isPresent());
    group.node(leader).disk().become(DiskConditions.FAST.with(DiskConditions.Space.LITTLE));
    group.advance(NO_PAUSE);
    Reply reply = group.await(group.client().submit(leader, new byte[] {1}));
    require(reply instanceof Reply.DisksFull, "Witness", "the full leader answers %s", reply);
  }

  private void expectGoesAlone() {
    expectWriteWithin(ONE_TIMEOUT);
    expectWriteWithin(NO_PAUSE);
    expectFailover(Failover.WAITING);
  }

  private void propose() {
    require(raft.start(leader, raft.newCommand()).isPresent(), "Progress", "%s refuses a command", leader);
  }

  private void expectWriteWithin(Duration bound) {
    byte[] command = raft.newCommand().getBytes(StandardCharsets.UTF_8);
    CompletableFuture<Reply> reply = group.client().submit(group.leader().orElseThrow(), command).toCompletableFuture();
    group.runUntil(_ -> reply.getNow(null) instanceof Reply.Applied, bound);
  }

  private void expectFailover(Failover expected) {
    require(isFailover(expected), "Witness", "failover is not %s%n%s", expected, group.describe());
  }

  private void awaitReady() {
    group.runUntil(_ -> group.converged() && isFailover(Failover.READY), LIMIT);
  }

  private boolean isFailover(Failover expected) {
    return group.leader().flatMap(group::state).flatMap(Failover::of).equals(Optional.of(expected));
  }

  private void cut(List<PeerId> senders, List<PeerId> receivers) {
    senders.forEach(from -> receivers.forEach(to -> group.world().network().cut(group.node(from), group.node(to))));
  }
}
