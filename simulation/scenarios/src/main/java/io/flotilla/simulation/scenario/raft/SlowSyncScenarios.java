package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Slowdown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Elections while syncs take longer than an election timeout, as on a cloud disk that has used up its credits. */
public final class SlowSyncScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(700);

  private final Simulation group;

  private SlowSyncScenarios(Simulation group) {
    this.group = group;
    group.runUntil(Simulation::converged, LIMIT);
  }

  public static List<Scenario> all() {
    return List.of(
        of("SS1", "OneSlowerSync", 3, SlowSyncScenarios::oneSlowerSync),
        of("SS2", "FailoverAtEachLatency", 3, SlowSyncScenarios::failoverAtEachLatency),
        of("SS3", "VoterWithHungDisk", 5, SlowSyncScenarios::voterWithHungDisk),
        of("SS4", "TransferWithSlowSyncs", 5, SlowSyncScenarios::transfers),
        of("SS5", "OnlyVoterWithSlowSyncs", 1, SlowSyncScenarios::onlyVoter),
        of("SS6", "RivalsWithSlowSyncs", 7, SlowSyncScenarios::rivals),
        of("SS7", "LargeCommandsWithSlowSyncs", 3, SlowSyncScenarios::largeCommands));
  }

  private static Scenario of(String id, String title, int voters, Consumer<SlowSyncScenarios> plot) {
    return new Scenario(id, title, world -> plot.accept(new SlowSyncScenarios(Simulation.in(world).pulses().peers(voters).start())));
  }

  /** The leader hands over after half of the stall timeout. */
  private void oneSlowerSync() {
    PeerId leader = leader();
    SlowProgress progress = slowAll(450);
    progress.expectCommand();
    group.runUntil(Simulation::converged, LIMIT);
    slow(leader, 3_200);
    var _ = group.client().submit(leader, new byte[] {2});
    group.advance(Duration.ofMillis(1));
    slow(leader, 450);
    group.runUntil(_ -> !group.leaders().contains(leader), LIMIT);
    progress.expectCommandWithin(Duration.ofSeconds(3));
  }

  private void failoverAtEachLatency() {
    for (int millis = 0; millis <= 2_000; millis += 200) {
      SlowProgress progress = slowAll(millis);
      PeerId killed = leader();
      long term = group.term(killed);
      group.crash(killed);
      progress.expectCommandWithin(ELECTION_TIMEOUT.multipliedBy(3).plus(progress.delay().multipliedBy(6)));
      require(group.term(leader()) == term + 1, SlowProgress.LAW, "with syncs of %d ms, the election after term %d ends in term %d",
          millis, term, group.term(leader()));
      group.restart(killed);
      group.runUntil(Simulation::converged, LIMIT);
    }
  }

  /** The election must end before the stall timeout takes that voter out. */
  private void voterWithHungDisk() {
    PeerId leader = leader();
    PeerId hung = follower();
    group.node(hung).disk().freeze();
    SlowProgress progress = new SlowProgress(group, Duration.ZERO);
    progress.expectCommand();
    group.crash(leader);
    progress.expectCommandWithin(ELECTION_TIMEOUT.multipliedBy(4));
  }

  private void transfers() {
    transfer(100);
    group.runUntil(Simulation::converged, LIMIT);
    transfer(2_000);
  }

  /** The target and its voters sync once each. The caller learns the outcome, although that takes several election timeouts. */
  private void transfer(int syncMillis) {
    Duration sync = slowAll(syncMillis).delay();
    long beganNanos = group.world().nowNanos();
    PeerId target = follower();
    ChangeOutcome outcome = group.await(group.client().transferLeadership(leader(), target));
    group.runUntil(_ -> group.leaders().contains(target), LIMIT);
    Duration time = Duration.ofNanos(group.world().nowNanos() - beganNanos);
    require(outcome instanceof ChangeOutcome.Done && time.compareTo(sync.multipliedBy(5).dividedBy(2)) < 0,
        SlowProgress.LAW, "the transfer ends with %s after %s", outcome, time);
  }

  private void onlyVoter() {
    PeerId only = leader();
    SlowProgress progress = slowAll(1_000);
    group.crash(only);
    group.restart(only);
    progress.expectCommand();
  }

  /** Six servers often have two candidates. With the first voters, these have a majority of pre-votes before all votes are synced. */
  private void rivals() {
    SlowProgress progress = slowAll(3_000);
    long term = group.term(leader());
    int kills = 10;
    for (int round = 0; round < kills; round++) {
      PeerId killed = leader();
      group.crash(killed);
      progress.expectCommand();
      group.restart(killed);
      group.runUntil(Simulation::converged, LIMIT);
    }
    long terms = group.term(leader()) - term;
    require(terms <= kills + kills / 2, SlowProgress.LAW, "%d elections take %d terms", kills, terms);
  }

  /** The links are fast, so each sync should carry more commands than the one before. */
  private void largeCommands() {
    Delay fixed = Delay.micros(100, 100);   // keeps the messages in order, as TCP does
    group.world().network().setConditions(new LinkConditions(fixed, fixed, 0, 0, 0, 0));
    new SlowProgress(group, Duration.ZERO).expectCommand();
    Duration limit = slowAll(450).delay().multipliedBy(25);
    List<CompletableFuture<Reply>> replies = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      replies.add(group.client().submit(leader(), new byte[100_000]).toCompletableFuture());
      group.advance(Duration.ofMillis(10));
    }
    group.advance(limit);
    long applied = replies.stream().filter(reply -> reply.getNow(null) instanceof Reply.Applied).count();
    require(applied == replies.size(), SlowProgress.LAW, "%d of %d large commands are applied within %s", applied, replies.size(), limit);
  }

  private SlowProgress slowAll(long syncMillis) {
    group.peers().forEach(peer -> slow(peer, syncMillis));
    return new SlowProgress(group, Duration.ofMillis(syncMillis));
  }

  private void slow(PeerId peer, long syncMillis) {
    group.node(peer).slowdowns().begin(new Slowdown(Slowdown.Part.SYNC, Delay.millis(syncMillis, syncMillis)));
  }

  private PeerId leader() {
    return group.leader().orElseThrow();
  }

  private PeerId follower() {
    return group.peers().stream().filter(peer -> !peer.equals(leader())).toList().getLast();
  }
}
