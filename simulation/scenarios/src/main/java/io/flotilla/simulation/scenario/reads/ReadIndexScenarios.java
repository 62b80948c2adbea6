package io.flotilla.simulation.scenario.reads;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.reads.ReadStory.LAW;
import static io.flotilla.simulation.scenario.reads.ReadStory.ROUND_TRIP_MILLIS;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.ReplicaClient;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.raft.Sides;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The rules of the core: read indexes, confirmation rounds and commit notices. */
public final class ReadIndexScenarios {
  private ReadIndexScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        ReadStory.of("FR1", "FollowerReadsInOneRoundTrip", 3, ReadIndexScenarios::oneRoundTrip),
        ReadStory.of("FR2", "FiveVotersNeedARound", 5, ReadIndexScenarios::fiveVoters),
        ReadStory.of("FR3", "ReadIndexBeforeTheFirstCommit", 3, ReadIndexScenarios::beforeFirstCommit),
        ReadStory.of("FR4", "QuestionOfAnEarlierTerm", 3, ReadIndexScenarios::questionOfEarlierTerm),
        ReadStory.of("FR5", "LateReadIndexAfterRestart", 3, ReadIndexScenarios::lateAfterRestart),
        ReadStory.of("FR6", "EachReadNeedsItsOwnIndex", 3, ReadIndexScenarios::ownIndex),
        ReadStory.of("FR7", "ReadIndexOvertakesItsEntry", 3, ReadIndexScenarios::overtakesEntry),
        ReadStory.of("FR8", "ReadIndexMeetsAConflict", 3, ReadIndexScenarios::meetsConflict),
        ReadStory.of("FR9", "NoticesOnlyForWatchers", 3, ReadIndexScenarios::notices),
        ReadStory.of("FR10", "ReadBesideOtherReaders", 3, ReadIndexScenarios::besideOthers),
        ReadStory.of("FR20", "RestingLeaderLosesARound", 5, ReadIndexScenarios::lostRound),
        ReadStory.of("FR21", "NoticesWithoutOffers", group -> group.config("flotilla.raft.follower-commit = off"), story -> {
          oneRoundTrip(story);
          notices(story);
        }));
  }

  private static void oneRoundTrip(ReadStory story) {
    story.expectAnswer(story.follower, Kind.QUERY, ROUND_TRIP_MILLIS);
    require(story.group.state(story.leader).orElseThrow().liveness().isResting(), LAW, "a follower's read has woken the leader");
    story.write(story.leader);
    story.expectAnswer(story.follower, Kind.QUERY, ROUND_TRIP_MILLIS);
    story.expectAnswer(story.follower, Kind.UNCONFIRMED_QUERY, 0);

    story.write(story.follower);
    story.advance(1);
    story.expectAnswer(story.follower, Kind.UNCONFIRMED_QUERY, 0);
  }

  /** A deposed leader and one follower still agree on their term. */
  private static void fiveVoters(ReadStory story) {
    story.expectAnswer(story.follower, Kind.QUERY, 2 * ROUND_TRIP_MILLIS);
    Sides.split(story.group, List.of(story.leader, story.follower), story.allExcept(story.leader, story.follower));
    story.group.await(story.group.client().submit(story.awaitSuccessor(), new byte[1]));
    Reply reply = story.group.await(story.group.client().localRead(story.follower));
    require(reply instanceof Reply.NotLeader, LAW, "a minority answers a read with %s", reply);
  }

  private static void lostRound(ReadStory story) {
    story.withhold(story.leader, RaftMessage.AppendAccepted.class::isInstance);
    CompletableFuture<Reply> read = story.beginRead(story.follower);
    story.advance(ROUND_TRIP_MILLIS);
    story.release(story.leader, List.of());
    story.expectAnswer(read, ReadStory.ELECTION_TIMEOUT_MILLIS);
  }

  private static void beforeFirstCommit(ReadStory story) {
    List<RaftMessage> acknowledgements = story.withhold(story.other, RaftMessage.AppendAccepted.class::isInstance);
    story.group.client().transferLeadership(story.leader, story.other);
    story.awaitFollowing(story.follower, story.other);
    CompletableFuture<Reply> read = story.beginRead(story.follower);
    story.release(story.other, acknowledgements);
    story.expectAnswer(read, 2 * ROUND_TRIP_MILLIS);
  }

  /** The same server leads again when the question arrives. */
  private static void questionOfEarlierTerm(ReadStory story) {
    List<RaftMessage> question = story.withhold(story.leader, RaftMessage.AskReadIndex.class::isInstance);
    CompletableFuture<Reply> read = story.beginRead(story.follower);
    story.group.await(story.group.client().transferLeadership(story.leader, story.other));
    require(read.getNow(null) instanceof Reply.NotLeader, LAW, "a read still waits for the former leader");
    story.settle();
    story.group.await(story.group.client().transferLeadership(story.other, story.leader));
    story.settle();
    story.release(story.leader, question);
  }

  private static void lateAfterRestart(ReadStory story) {
    List<RaftMessage> answers = story.withhold(story.follower, RaftMessage.ReadIndex.class::isInstance);
    var _ = story.beginRead(story.follower);
    story.group.crash(story.follower);
    story.group.restart(story.follower);
    story.advance(1000);
    expectOnlyOwnAnswerServes(story, answers);
  }

  private static void ownIndex(ReadStory story) {
    List<RaftMessage> answers = story.withhold(story.follower, RaftMessage.ReadIndex.class::isInstance);
    var _ = story.beginRead(story.follower);
    expectOnlyOwnAnswerServes(story, answers);
  }

  /** The follower misses a write. So the earlier answers would let a new read miss it too. */
  private static void expectOnlyOwnAnswerServes(ReadStory story, List<RaftMessage> earlierAnswers) {
    List<RaftMessage> missed = story.withhold(story.follower, _ -> true);
    story.write(story.leader);
    CompletableFuture<Reply> read = story.beginRead(story.follower);
    story.release(story.follower, earlierAnswers);
    story.expectWaiting(read);
    story.release(story.follower, missed);
    story.expectAnswer(read, 0);
  }

  /** Large appends have a lane of their own. The read must wait for the entry, but not for the next heartbeat. */
  private static void overtakesEntry(ReadStory story) {
    List<RaftMessage> entries = story.withholdEntries(story.follower);
    story.write(story.leader);
    CompletableFuture<Reply> read = story.beginRead(story.follower);
    story.release(story.follower, entries);
    story.expectAnswer(read, 0);
  }

  /** A former leader has an entry of its own at the read index, and must not commit it. */
  private static void meetsConflict(ReadStory story) {
    story.group.disconnect(story.leader);
    story.group.client().submit(story.leader, new byte[1]);
    PeerId successor = story.awaitSuccessor();
    story.withholdEntries(story.leader);
    story.group.reconnect(story.leader);
    story.awaitFollowing(story.leader, successor);
    CompletableFuture<Reply> read = story.beginRead(story.leader);
    story.advance(3 * ROUND_TRIP_MILLIS);
    story.expectWaiting(read);
  }

  private static void notices(ReadStory story) {
    List<RaftMessage> toReader = story.withhold(story.other, ReadIndexScenarios::isNoticeOrOffer);
    story.expectAnswer(story.other, Kind.QUERY, ROUND_TRIP_MILLIS);
    story.expectAnswer(story.follower, Kind.QUERY, ROUND_TRIP_MILLIS);
    CompletableFuture<GroupReply> watch = story.routers.send(story.follower, Kind.LONG_QUERY);
    story.advance(2 * ROUND_TRIP_MILLIS);
    story.expectWaiting(watch);
    story.write(story.leader);
    story.expectAnswer(watch, ROUND_TRIP_MILLIS / 2);

    story.advance(31_000);
    List<RaftMessage> toFormerWatcher = story.withhold(story.follower, ReadIndexScenarios::isNoticeOrOffer);
    story.write(story.leader);
    story.advance(ROUND_TRIP_MILLIS);
    require(toReader.isEmpty() && toFormerWatcher.isEmpty(), LAW, "followers without a watcher get %s and %s", toReader, toFormerWatcher);
  }

  private static boolean isNoticeOrOffer(RaftMessage message) {
    return message instanceof RaftMessage.CommitNotice || message instanceof RaftMessage.Offer;
  }

  /** First one read follows another closely. Then more reads arrive than rounds may be in progress. */
  private static void besideOthers(ReadStory story) {
    ReplicaClient client = story.group.client();
    client.localRead(story.leader);
    story.expectAnswer(client.localRead(story.leader).toCompletableFuture(), ROUND_TRIP_MILLIS);

    long messagesBefore = story.group.world().network().messages();
    int reads = 1000;
    for (int i = 0; i < reads; i++) {
      story.group.world().after(Duration.ofNanos(i * 100_000L), () -> client.localRead(story.leader));
    }
    for (int i = 0; i < 7; i++) {
      story.advance(3);
      story.expectAnswer(client.localRead(story.leader).toCompletableFuture(), ROUND_TRIP_MILLIS + 1);
    }
    long messages = story.group.world().network().messages() - messagesBefore;
    require(messages < reads, LAW, "%d reads need %d messages", reads, messages);
  }
}
