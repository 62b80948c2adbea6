package io.flotilla.raft;

import static io.flotilla.raft.CoreFixture.N2;
import static io.flotilla.raft.CoreFixture.N3;
import static io.flotilla.raft.CoreFixture.NOW;
import static io.flotilla.raft.CoreFixture.SELF;
import static io.flotilla.raft.CoreFixture.append;
import static io.flotilla.raft.CoreFixture.follower;
import static io.flotilla.raft.CoreFixture.leader;
import static io.flotilla.raft.CoreFixture.persist;
import static io.flotilla.raft.CoreFixture.persisted;
import static io.flotilla.raft.CoreFixture.receive;
import static io.flotilla.raft.CoreFixture.sent;
import static io.flotilla.raft.CoreFixture.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both sides of an offer, and the reads after one. */
class FollowerCommitTest {
  private static final Input LEASE_READ = new Input.Read(7, Input.ReadMode.LEASE);

  /** Has committed its no-op at index 2, which both followers hold. */
  private final RaftState leading = accepted(accepted(leader(2, "1"), N2, 2, 0).next(), N3, 2, 0).next();
  private final RaftState offering = persist(propose(leading, "n2").next());

  private static Step accepted(RaftState state, PeerId follower, long matchIndex, long round) {
    return receive(state, new RaftMessage.AppendAccepted(2, follower, matchIndex, round));
  }

  private static Step propose(RaftState state, String node) {
    return step(state, new Input.Propose(List.of(new Input.Proposal(1, new byte[1], Optional.of(new Input.Origin(node, 8, 9))))));
  }

  private static RaftMessage offer(long term, long index) {
    return new RaftMessage.Offer(term, N2, index, List.of());
  }

  private static List<Effect> offersIn(Step step) {
    return step.effects().stream().filter(effect -> effect instanceof Effect.Send(_, RaftMessage.Offer _)).toList();
  }

  @Test
  void theLeaderOffersOnlyWhatItHasSyncedAndOnlyToTheWriter() {
    Step first = propose(leading, "n2");
    Step synced = step(propose(first.next(), "n3").next(), new Input.PersistedUpTo(first.next().writes().lastWriteNumber()));

    assertThat(offersIn(first)).isEmpty();
    assertThat(offersIn(synced))
        .containsExactly(new Effect.Send(N2, new RaftMessage.Offer(2, SELF, 3, List.of(new RaftMessage.ProposalIndex(8, 9, 3)))));
  }

  @Test
  void aWatcherGetsAnOfferInsteadOfANotice() {
    RaftState watched = receive(leading, new RaftMessage.AskCommitNotices(2, N3)).next();
    Step synced = persisted(propose(watched, "n1").next());

    assertThat(offersIn(synced)).containsExactly(new Effect.Send(N3, new RaftMessage.Offer(2, SELF, 3, List.of())));
    assertThat(sent(accepted(synced.next(), N2, 3, 0))).isEmpty();
  }

  @ParameterizedTest(name = "entry {1} to {0}: {2}")
  @CsvSource({"n2, 2, true",
      "n2, 1, false",    // of an older term (§5.4.2)
      "n3, 2, false"})   // has not answered yet
  void aNewLeaderMayOfferItsOwnEntriesToAFollowerThatKeepsUp(String follower, long index, boolean mayOffer) {
    RaftState state = accepted(leader(2, "1"), N2, 1, 0).next();

    assertThat(FollowerCommit.mayOffer(state, PeerId.of(follower), index, NOW)).isEqualTo(mayOffer);
  }

  @Test
  void aFollowerThatHasLostItsLogGetsNoOffer() {
    RaftState asked = step(leading, new Input.TimerFired(Timer.HEARTBEAT)).next();
    RaftState refused = receive(asked, new RaftMessage.AppendRefused(2, N2, 2, 0, 1, 1)).next();

    assertThat(offersIn(persisted(propose(refused, "n2").next()))).isEmpty();
  }

  @Test
  void aFollowerWithASlowDiskGetsNoOffer() {
    assertThat(offersIn(persisted(propose(accepted(leading, N2, 0, 0).next(), "n2").next()))).isEmpty();
  }

  /** The heartbeat starts at the last entry that this follower has acknowledged. */
  @ParameterizedTest(name = "a heartbeat with the commit {0} commits {1}")
  @CsvSource({"1, 1", "2, 2", "3, 2"})
  void aHeartbeatCommitsAnOfferThatTheFollowerHasNotSyncedYet(long leaderCommit, long commitIndex) {
    RaftState offered = receive(receive(follower(2, null, "1"), append(2, 1, 1, "2", 0)).next(), offer(2, 3)).next();
    assertThat(receive(offered, append(2, 1, 1, "", leaderCommit)).next().commitIndex()).isEqualTo(commitIndex);
  }

  @ParameterizedTest(name = "after {0} ms: {1}")
  @CsvSource({"999, false", "1000, true"})
  void aLeaseReadPausesTheOffers(long millis, boolean mayOffer) {
    RaftState read = step(offering, LEASE_READ).next();

    assertThat(FollowerCommit.mayOffer(read, N2, 3, NOW + Duration.ofMillis(millis).toNanos())).isEqualTo(mayOffer);
  }

  @ParameterizedTest(name = "in term {0} with the log {1}, an offer of {2} from term 2 commits {3}")
  @CsvSource({"2, 1 2, 2, 2", "2, 1 2 2, 2, 2", "2, 1 2, 3, 2", "2, 1 1, 2, 0", "2, 1, 2, 0", "3, 1 2, 2, 0"})
  void aFollowerCommitsUpToAnEntryOfTheOffersTerm(long term, String terms, long index, long commitIndex) {
    assertThat(receive(follower(term, null, terms), offer(2, index)).next().commitIndex()).isEqualTo(commitIndex);
  }

  /** The entry replaces a durable one, which must not count for it. */
  @ParameterizedTest(name = "a sync in term {0} commits {1}")
  @CsvSource({"2, 2", "3, 0"})
  void aFollowerCommitsAfterItsSyncIfItIsStillInTheTerm(long term, long commitIndex) {
    RaftState offered = receive(receive(follower(2, null, "1 1"), append(2, 1, 1, "2", 0)).next(), offer(2, 2)).next();

    assertThat(offered.commitIndex()).isZero();
    assertThat(persist(receive(offered, append(term, 0, 0, "", 0)).next()).commitIndex()).isEqualTo(commitIndex);
  }

  @ParameterizedTest(name = "an offer of 3 from term {0}, and then one of 2 from term 3, commit {1}")
  @CsvSource({"3, 3", "2, 2"})
  void aFollowerKeepsTheHighestOfferOfItsTerm(long firstTerm, long commitIndex) {
    RaftState offered = receive(receive(follower(2, null, "1"), offer(firstTerm, 3)).next(), offer(3, 2)).next();

    assertThat(persist(receive(offered, append(3, 1, 1, "3 3", 0)).next()).commitIndex()).isEqualTo(commitIndex);
  }

  @ParameterizedTest
  @CsvSource({"READ_INDEX", "LEASE"})
  void aReadWaitsOnlyForTheOffersBeforeItsArrival(Input.ReadMode mode) {
    RaftState asked = step(offering, new Input.Read(7, mode)).next();
    Step confirmed = accepted(persist(propose(asked, "n2").next()), N3, 2, 1);

    assertThat(confirmed.effects()).noneMatch(Effect.ReadReady.class::isInstance);
    assertThat(accepted(confirmed.next(), N3, 3, 1).effects()).contains(new Effect.ReadReady(List.of(7L), 3));
  }

  @Test
  void aReadIndexRepeatsTheOfferToTheOtherFollower() {
    assertThat(sent(receive(offering, new RaftMessage.AskReadIndex(2, N3, 7)))).containsExactly(new RaftMessage.ReadIndex(2, SELF, 7, 3, 2));
  }
}
