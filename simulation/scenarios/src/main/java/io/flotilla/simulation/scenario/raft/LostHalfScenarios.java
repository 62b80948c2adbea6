package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** One group in which an operator declares nodes lost. */
public final class LostHalfScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration DECLARATION_LASTS = Duration.ofMinutes(1);

  private LostHalfScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RaftStory.of("LH1", "HalfOfSixGoesOn", 6, LinkConditions.RELIABLE, LostHalfScenarios::halfGoesOn),
        RaftStory.of("LH2", "HalfOfTwoGoesOn", 2, LinkConditions.RELIABLE, LostHalfScenarios::halfGoesOn),
        RaftStory.of("LH3", "LessThanHalfWaits", 6, LinkConditions.RELIABLE, LostHalfScenarios::lessThanHalfWaits),
        RaftStory.of("LH4", "DeclarationEnds", 2, LinkConditions.RELIABLE, LostHalfScenarios::declarationEnds));
  }

  /** Sends the declaration to the running replicas on the other nodes. */
  public static void declare(Simulation group, List<PeerId> lost) {
    RaftPeer.DeclareLost declaration = new RaftPeer.DeclareLost(new TreeSet<>(lost.stream().map(PeerId::node).toList()));
    group.peers().stream().filter(peer -> group.isUp(peer) && !lost.contains(peer))
        .forEach(peer -> group.node(peer).deliver(Simulation.service("g1"), declaration));
  }

  /** Only one survivor has the last write. The survivors keep it, and remove the others. When those return, they count again. */
  private static void halfGoesOn(Simulation group, RaftProbes raft) {
    List<PeerId> peers = fromLeader(group, raft);
    int half = peers.size() / 2;
    List<PeerId> lost = peers.subList(0, half);
    List<PeerId> survivors = peers.subList(half, peers.size());
    survivors.stream().skip(1).forEach(group::disconnect);
    long position = raft.agree("acknowledged", half + 1, RaftProbes.Attempts.ONCE);
    lost.forEach(group::crash);
    survivors.forEach(group::reconnect);
    expectNoLeader(group, raft);

    declare(group, lost);
    CompletionStage<?> _ = group.client().changeMembership(raft.findLeader(), survivors, List.of());
    raft.awaitEntered(survivors.getFirst(), Membership.ofVoters(survivors));
    require(raft.agree("later", half, RaftProbes.Attempts.RETRY) > position, "Agreement", "the acknowledged write is lost");

    group.heal();
    CompletionStage<?> _ = group.client().changeMembership(raft.findLeader(), peers, List.of());
    raft.awaitEntered(survivors.getFirst(), Membership.ofVoters(peers));
    lost.forEach(group::crash);
    expectNoLeader(group, raft);
  }

  /** Two of six are no quorum, whether the fourth missing node is named or not. */
  private static void lessThanHalfWaits(Simulation group, RaftProbes raft) {
    List<PeerId> dead = fromLeader(group, raft).subList(0, 4);
    dead.forEach(group::crash);
    declare(group, dead.subList(0, 3));
    expectNoLeader(group, raft);
    declare(group, dead);
    expectNoLeader(group, raft);
  }

  private static void declarationEnds(Simulation group, RaftProbes raft) {
    PeerId lost = raft.findLeader();
    group.crash(lost);
    declare(group, List.of(lost));
    group.expectService(LIMIT);
    group.advance(DECLARATION_LASTS);
    expectNoLeader(group, raft);
  }

  private static List<PeerId> fromLeader(Simulation group, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    return IntStream.range(0, group.peers().size()).mapToObj(steps -> raft.after(leader, steps)).toList();
  }

  private static void expectNoLeader(Simulation group, RaftProbes raft) {
    group.advance(LIMIT);
    raft.checkNoLeader();
  }
}
