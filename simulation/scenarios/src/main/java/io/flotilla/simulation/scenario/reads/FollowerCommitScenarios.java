package io.flotilla.simulation.scenario.reads;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.reads.ReadStory.ROUND_TRIP_MILLIS;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.raft.LostHalfScenarios;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The rules of offers: when a leader makes one, when a follower uses it, and what that means for reads and replies. */
public final class FollowerCommitScenarios {
  private static final String LAW = "Follower commit";
  private static final int WRITE_EVERY_MILLIS = 3;

  private FollowerCommitScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        ReadStory.of("FC1", "WriteInOneRoundTrip", 3, FollowerCommitScenarios::oneRoundTrip),
        ReadStory.of("FC2", "ReadsDuringWritesAtAFollower", 3, FollowerCommitScenarios::readsDuringWrites),
        ReadStory.of("FC3", "OfferNeedsBothSyncs", 3, FollowerCommitScenarios::bothSyncs),
        ReadStory.of("FC4", "OffersAndAnOlderEntry", group -> group.config("flotilla.raft.max-append-entries = 1"),
            FollowerCommitScenarios::olderEntry),
        ReadStory.of("FC5", "ReadsCoverAnOffer", 3, FollowerCommitScenarios::readsCoverOffer),
        ReadStory.of("FC6", "HeldReadAtADeposedLeader", 3, FollowerCommitScenarios::heldReadIsRefused),
        ReadStory.of("FC7", "LateAndEarlyOffers", 3, FollowerCommitScenarios::lateAndEarly),
        ReadStory.of("FC8", "OfferedEntryIsReplaced", 3, FollowerCommitScenarios::replaced),
        ReadStory.of("FC9", "LateOfferAfterRestart", 3, FollowerCommitScenarios::lateAfterRestart),
        ReadStory.of("FC10", "OffersPause", 3, FollowerCommitScenarios::pauses),
        ReadStory.of("FC11", "NoOffersAmongFive", 5, FollowerCommitScenarios::expectNoOffer),
        ReadStory.of("FC12", "NoOffersWithAWitness", group -> group.peers(2).witnesses(1), FollowerCommitScenarios::expectNoOffer),
        ReadStory.of("FC13", "NoOffersIfTurnedOff", group -> group.config("flotilla.raft.follower-commit = off"),
            FollowerCommitScenarios::expectNoOffer));
  }

  private static void oneRoundTrip(ReadStory story) {
    for (PeerId peer : story.group.peers()) {
      story.expectAnswer(peer, Kind.COMMAND, ROUND_TRIP_MILLIS);
      story.expectAnswer(peer, Kind.UNCONFIRMED_QUERY, 0);
    }
  }

  /** The leader has an uncommitted offer at all times. */
  private static void readsDuringWrites(ReadStory story) {
    for (long millis = 0; millis < 200; millis += WRITE_EVERY_MILLIS) {
      story.group.world().after(Duration.ofMillis(millis), () -> {
        var _ = writeOnce(story, story.leader);
      });
    }
    for (int i = 0; i < 5; i++) {
      story.group.peers().forEach(peer -> story.expectAnswer(peer, Kind.QUERY, ROUND_TRIP_MILLIS));
    }
  }

  /** First a write reaches the leader during the sync of another one. Then the follower's disk hangs. */
  private static void bothSyncs(ReadStory story) {
    Delay sync = Delay.millis(3, 3);
    story.group.node(story.leader).disk().become(new DiskConditions(sync, sync, DiskConditions.Space.ENOUGH));
    var _ = writeOnce(story, story.leader);
    story.advance(1);
    story.write(story.follower);
    story.heal();

    story.withholdEntries(story.other);
    story.group.node(story.follower).disk().freeze();
    CompletableFuture<Reply> write = beginWrite(story, story.leader);
    story.group.node(story.follower).disk().thaw();
    story.expectAnswer(write, 0);
  }

  /**
   * Figure 8: a new leader copies its predecessor's entry to the follower. The follower has offers of both leaders, but must
   * not commit that entry before it has one of the new term.
   */
  private static void olderEntry(ReadStory story) {
    withholdAcknowledgements(story);
    story.withholdEntries(story.follower);
    CompletableFuture<Reply> older = beginWrite(story, story.leader);
    long index = lastIndexOf(story, story.leader);
    story.group.crash(story.leader);
    PeerId successor = story.awaitSuccessor();
    story.release(story.follower, List.of());
    story.await(() -> lastIndexOf(story, story.follower) == index);

    List<RaftMessage> newEntries = story.withholdEntries(story.follower);
    story.advance(ROUND_TRIP_MILLIS);
    CompletableFuture<Reply> newer = beginWrite(story, successor);
    story.expectWaiting(older);
    story.release(story.follower, newEntries);
    story.expectAnswer(older, 0);
    story.expectAnswer(newer, 0);
  }

  /** Only the follower knows that its write is committed. The reads stay confirmed although the voters change while they wait. */
  private static void readsCoverOffer(ReadStory story) {
    List<RaftMessage> entries = story.withholdEntries(story.other);
    List<RaftMessage> acknowledgements = commitOnlyAtFollower(story);
    story.withhold(story.follower, _ -> true);
    List<CompletableFuture<?>> reads = List.of(story.beginRead(story.leader), story.beginRead(story.other),
        story.routers.send(story.leader, Kind.LEASE_QUERY), story.beginRead(story.other));
    story.group.client().changeMembership(story.leader, story.allExcept(story.other), List.of(story.other));
    story.advance(ROUND_TRIP_MILLIS);
    reads.forEach(story::expectWaiting);
    story.release(story.leader, acknowledgements);
    story.release(story.other, entries);
    reads.forEach(read -> story.expectAnswer(read, ROUND_TRIP_MILLIS));
  }

  /** The follower's write must survive, although the leader has never committed it. */
  private static void heldReadIsRefused(ReadStory story) {
    story.withholdEntries(story.other);
    commitOnlyAtFollower(story);
    CompletableFuture<Reply> read = story.beginRead(story.leader);
    story.group.disconnect(story.leader);
    story.await(() -> !story.group.watch().leads(story.leader));
    require(read.getNow(null) instanceof Reply.NotLeader, LAW, "a former leader has not refused its held read");
  }

  /** One offer arrives after its entry is applied. The next one overtakes its entry, because large appends have a lane of their own. */
  private static void lateAndEarly(ReadStory story) {
    List<RaftMessage> offers = story.withhold(story.follower, RaftMessage.Offer.class::isInstance);
    story.expectAnswer(story.follower, Kind.COMMAND, 2 * ROUND_TRIP_MILLIS);
    story.settle();
    story.release(story.follower, offers);

    withholdAcknowledgements(story);
    List<RaftMessage> entries = story.withholdEntries(story.follower);
    CompletableFuture<Reply> write = beginWrite(story, story.leader);
    story.release(story.follower, entries);
    story.expectAnswer(write, 0);
  }

  /** The other follower has the longer log, so it wins. Its no-op replaces one lost entry, and its first command the offered one. */
  private static void replaced(ReadStory story) {
    story.withholdEntries(story.follower);
    story.write(story.leader);
    story.withholdEntries(story.other);
    story.group.client().submit(story.leader, new byte[1]);
    CompletableFuture<Reply> lost = beginWrite(story, story.leader);
    story.group.crash(story.leader);
    story.group.client().submit(story.awaitSuccessor(), new byte[1]);
    story.heal();
    story.expectWaiting(lost);
  }

  /** The offer names a request of the earlier run. The restarted replica must not answer it to the new router. */
  private static void lateAfterRestart(ReadStory story) {
    List<RaftMessage> missed = story.withhold(story.follower, _ -> true);
    story.expectAnswer(writeOnce(story, story.leader), 2 * ROUND_TRIP_MILLIS);
    story.group.crash(story.follower);
    story.group.restart(story.follower);
    story.advance(ROUND_TRIP_MILLIS);
    story.write(story.follower);
    story.release(story.follower, missed);
  }

  /** After a lease read, during a recovery, and during a membership change. */
  private static void pauses(ReadStory story) {
    story.expectAnswer(story.leader, Kind.LEASE_QUERY, ROUND_TRIP_MILLIS);
    expectNoOffer(story);
    story.advance(1000);
    oneRoundTrip(story);

    LostHalfScenarios.declare(story.group, List.of(story.other));
    expectNoOffer(story);
    LostHalfScenarios.declare(story.group, List.of());
    oneRoundTrip(story);

    story.settle();
    story.group.client().changeMembership(story.leader, story.allExcept(story.other), List.of(story.other));
    story.advance(1);
    expectNoOffer(story);
    story.settle();
    story.expectAnswer(story.follower, Kind.COMMAND, ROUND_TRIP_MILLIS);
  }

  private static void expectNoOffer(ReadStory story) {
    List<RaftMessage> offers = story.withhold(story.follower, RaftMessage.Offer.class::isInstance);
    story.expectAnswer(story.follower, Kind.COMMAND, 2 * ROUND_TRIP_MILLIS);
    require(offers.isEmpty(), LAW, "the leader must make no offer, but sends %s", offers);
    story.release(story.follower, List.of());
  }

  /** The other follower must get no entries. Returns the messages that the leader misses. */
  private static List<RaftMessage> commitOnlyAtFollower(ReadStory story) {
    List<RaftMessage> missed = story.withhold(story.leader, message -> message.from().equals(story.follower));
    story.expectAnswer(story.follower, Kind.COMMAND, ROUND_TRIP_MILLIS);
    return missed;
  }

  private static void withholdAcknowledgements(ReadStory story) {
    story.withhold(story.leader, RaftMessage.AppendAccepted.class::isInstance);
  }

  /** Writes from the follower's node without its router, which would retry. */
  private static CompletableFuture<Reply> writeOnce(ReadStory story, PeerId leader) {
    return story.group.client().proposeFrom(story.follower, leader, "x=1".getBytes(StandardCharsets.UTF_8)).toCompletableFuture();
  }

  /** Returns once the offer has arrived. The write must still wait then. */
  private static CompletableFuture<Reply> beginWrite(ReadStory story, PeerId leader) {
    CompletableFuture<Reply> write = writeOnce(story, leader);
    story.advance(ROUND_TRIP_MILLIS + 1);
    story.expectWaiting(write);
    return write;
  }

  private static long lastIndexOf(ReadStory story, PeerId peer) {
    return story.group.state(peer).orElseThrow().log().lastIndex();
  }
}
