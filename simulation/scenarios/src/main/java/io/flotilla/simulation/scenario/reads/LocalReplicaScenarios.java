package io.flotilla.simulation.scenario.reads;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.reads.ReadStory.ELECTION_TIMEOUT_MILLIS;
import static io.flotilla.simulation.scenario.reads.ReadStory.LAW;
import static io.flotilla.simulation.scenario.reads.ReadStory.ROUND_TRIP_MILLIS;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.codec.Level;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.raft.RecordingMachine;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The rules of the router: its node never goes back in time, and the local replica is only a faster way. */
public final class LocalReplicaScenarios {
  /** The router's silence timeout, and one tick. */
  private static final int SILENCE_MILLIS = 325;
  /** The router asks for the leader every 50 ms. The question, the leader's first commit and the read take four round trips. */
  private static final int SEARCH_MILLIS = 50 + 4 * ROUND_TRIP_MILLIS;

  private LocalReplicaScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        ReadStory.of("FR11", "FloorAtALaggingFollower", 3, LocalReplicaScenarios::floorAtFollower),
        ReadStory.of("FR12", "FloorAtADeposedLeader", 3, LocalReplicaScenarios::floorAtDeposedLeader),
        ReadStory.of("FR13", "ReadsBelowTheFloor", 3, LocalReplicaScenarios::belowLevel),
        ReadStory.of("FR14", "WatcherIsCutOff", 3, LocalReplicaScenarios::watcherIsCutOff),
        ReadStory.of("FR15", "LocalReplicaIsBlocked", 3, LocalReplicaScenarios::blocked),
        ReadStory.of("FR16", "LocalDiskHangs", 3, LocalReplicaScenarios::diskHangs),
        ReadStory.of("FR17", "LocalReplicaIsBehind", 3, LocalReplicaScenarios::behind),
        ReadStory.of("FR18", "LocalReplicaIsRemoved", 3, LocalReplicaScenarios::removed),
        ReadStory.of("FR19", "ReaderDuringFailover", 3, LocalReplicaScenarios::failover));
  }

  private static void floorAtFollower(ReadStory story) {
    story.withholdEntries(story.follower);
    story.write(story.follower);
    story.expectAnswer(story.follower, Kind.STALE_QUERY, 0);
    story.expectAnswer(story.follower, Kind.UNCONFIRMED_QUERY, ELECTION_TIMEOUT_MILLIS);
  }

  /** The leader's node writes through the successor, of which its replica knows nothing. */
  private static void floorAtDeposedLeader(ReadStory story) {
    long term = story.group.term(story.leader);
    story.withhold(story.leader, message -> message.term() > term);
    story.group.client().transferLeadership(story.leader, story.other);
    story.awaitSuccessor();
    story.write(story.leader);
    require(story.group.watch().leads(story.leader), LAW, "%s has stepped down too early for this scenario", story.leader);
    story.expectAnswer(story.leader, Kind.UNCONFIRMED_QUERY, ELECTION_TIMEOUT_MILLIS);
  }

  /** The old answers have no index. So the first query after the upgrade must not trust the floor. */
  private static void belowLevel(ReadStory story) {
    World world = story.group.world();
    story.routers.useLevel(Level.FLOOR - 1);
    world.network().countWith((_, _, message, _) -> world.check(!isNew(message), "Levels", "%s is sent below its level", message));
    for (Kind kind : Kind.values()) {
      story.write(story.leader);
      story.expectAnswer(story.follower, kind, ELECTION_TIMEOUT_MILLIS);
    }
    Reply ofLeader = story.group.await(story.group.client().read(story.leader));
    Reply ofFollower = story.group.await(story.group.client().read(story.follower));
    require(ofLeader instanceof Reply.Answered && ofFollower instanceof Reply.NotLeader, "Levels", "old requests get %s and %s",
        ofLeader, ofFollower);

    story.withholdEntries(story.follower);
    story.write(story.leader);
    story.expectAnswer(story.follower, Kind.QUERY, 2 * ROUND_TRIP_MILLIS);
    world.network().countWith((_, _, _, _) -> { });
    story.routers.useLevel(Level.FLOOR);
    story.expectAnswer(story.follower, Kind.UNCONFIRMED_QUERY, ELECTION_TIMEOUT_MILLIS);
  }

  private static boolean isNew(Object message) {
    return switch (message) {
      case RaftPeer.PeerMessage(_, RaftMessage raft, _) -> isNew(raft);
      case Requests sent -> sent.requests().stream().anyMatch(LocalReplicaScenarios::isNew);
      case RaftMessage.ForReads _, RaftMessage.Offer _, Request.IndexedRead _, Request.ProposeFrom _, Request.AnswerEarly _ -> true;
      default -> false;
    };
  }

  /** A learner never campaigns, so only the watcher's linearizable retry can notice. First the replica is cut off, then its node. */
  private static void watcherIsCutOff(ReadStory story) {
    story.group.await(story.group.client().changeMembership(story.leader, story.allExcept(story.follower), List.of(story.follower)));
    story.expectAnswer(story.follower, Kind.QUERY, 2 * ROUND_TRIP_MILLIS);
    story.withhold(story.follower, _ -> true);
    story.write(story.leader);
    story.expectAnswer(story.follower, Kind.LONG_UNCONFIRMED_QUERY, 2 * ELECTION_TIMEOUT_MILLIS);

    expectReturn(story);
    story.group.disconnect(story.follower);
    GroupReply reply = story.group.await(story.routers.send(story.follower, Kind.LONG_UNCONFIRMED_QUERY));
    require(reply.equals(new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER)), LAW, "a watcher that is cut off gets %s", reply);
  }

  private static void blocked(ReadStory story) {
    story.group.node(story.follower).pause(Simulation.service("g1"));
    expectServiceByLeader(story);
    expectReturn(story);
  }

  /** The follower acknowledges nothing, so it stops getting entries well before it notices the stall. */
  private static void diskHangs(ReadStory story) {
    story.group.node(story.follower).disk().freeze();
    while (!story.group.state(story.follower).orElseThrow().isStalled()) {
      story.write(story.leader);
      story.expectAnswer(story.follower, Kind.QUERY, ELECTION_TIMEOUT_MILLIS);
      story.advance(100);
    }
    expectServiceByLeader(story);
    expectReturn(story);
  }

  /** The follower knows that it is behind, so it refuses at once. */
  private static void behind(ReadStory story) {
    story.withholdEntries(story.follower);
    story.write(story.leader);
    story.await(() -> !story.group.state(story.follower).orElseThrow().hasCaughtUp());
    GroupReply reply = story.group.await(story.routers.send(story.follower, Kind.UNCONFIRMED_QUERY));
    require(reply instanceof GroupReply.Answered(var result) && RecordingMachine.indexIn(result) == story.group.watch().committedIndex(),
        LAW, "a follower that is far behind has answered");
    expectServiceByLeader(story);
    expectReturn(story);
  }

  private static void removed(ReadStory story) {
    story.group.await(story.group.client().changeMembership(story.leader, story.allExcept(story.follower), List.of()));
    expectServiceByLeader(story);
  }

  /** Only the first query may be delayed. */
  private static void expectServiceByLeader(ReadStory story) {
    story.write(story.leader);
    story.expectAnswer(story.follower, Kind.QUERY, ELECTION_TIMEOUT_MILLIS);
    for (int i = 0; i < 10; i++) {
      expectPromptReads(story);
    }
  }

  private static void expectPromptReads(ReadStory story) {
    for (Kind kind : List.of(Kind.QUERY, Kind.LONG_UNCONFIRMED_QUERY, Kind.UNCONFIRMED_QUERY)) {
      story.write(story.leader);
      story.expectAnswer(story.follower, kind, 2 * ROUND_TRIP_MILLIS);
    }
    story.advance(250);
  }

  /** Once the replica works, the router must use it again. */
  private static void expectReturn(ReadStory story) {
    story.heal();
    for (int i = 0; i < 10; i++) {
      story.expectAnswer(story.follower, Kind.QUERY, 2 * ROUND_TRIP_MILLIS);
      story.advance(300);
    }
    story.expectAnswer(story.follower, Kind.UNCONFIRMED_QUERY, 0);
  }

  /** The limit is that of a router that asks only leaders. The wait for the follower must not add to it. */
  private static void failover(ReadStory story) {
    story.group.crash(story.leader);
    story.advance(story.group.world().random().nextInt(200));
    long noticedMillis = story.nowMillis() + SILENCE_MILLIS;
    CompletableFuture<GroupReply> read = story.routers.send(story.follower, Kind.QUERY);
    story.awaitSuccessor();
    story.expectAnswer(read, Math.max(0, noticedMillis - story.nowMillis()) + SEARCH_MILLIS);
  }
}
