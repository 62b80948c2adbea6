package io.flotilla.raft;

import static io.flotilla.raft.CoreFixture.N2;
import static io.flotilla.raft.CoreFixture.N3;
import static io.flotilla.raft.CoreFixture.NOW;
import static io.flotilla.raft.CoreFixture.SELF;
import static io.flotilla.raft.CoreFixture.append;
import static io.flotilla.raft.CoreFixture.follower;
import static io.flotilla.raft.CoreFixture.leader;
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

/** Both sides of a follower's read (thesis §6.4), and commit notices. */
class FollowerReadsTest {
  private static final Input READ = new Input.Read(7, Input.ReadMode.READ_INDEX_ANYWHERE);
  private static final Effect REFUSED = new Effect.ReadRefused(List.of(7L), Optional.of(N2));

  private final RaftState leading = receive(leader(2, "1"), new RaftMessage.AppendAccepted(2, N2, 2, 0)).next();

  /** A follower of n2 in term 2, which has committed nothing. */
  private static RaftState following(String terms) {
    return receive(follower(2, null, terms), append(2, 0, 0, "", 0)).next();
  }

  private static Step later(long millis, RaftState state, Input input) {
    return RaftCore.step(state, input, NOW + Duration.ofMillis(millis).toNanos());
  }

  @ParameterizedTest(name = "{1} asks in term {0}, and the no-op is committed: {2}")
  @CsvSource({"2, n3, true, true", "1, n3, true, false", "3, n3, true, false", "2, n3, false, false", "2, n4, true, false"})
  void theLeaderAnswersAtOnceOnlyIfAllRulesHold(long term, String asker, boolean hasCommitted, boolean answers) {
    Step asked = receive(hasCommitted ? leading : leader(2, "1"), new RaftMessage.AskReadIndex(term, PeerId.of(asker), 7));

    assertThat(sent(asked)).isEqualTo(answers ? List.of(new RaftMessage.ReadIndex(2, SELF, 7, 2, 2)) : List.of());
  }

  @Test
  void aLeaderThatStepsDownRefusesOnlyItsOwnReads() {
    RaftState asked = receive(step(leader(2, "1"), READ).next(), new RaftMessage.AskReadIndex(2, N3, 8)).next();

    assertThat(receive(asked, append(3, 0, 0, "", 0)).effects()).contains(new Effect.ReadRefused(List.of(7L), Optional.empty()));
  }

  @ParameterizedTest(name = "with the log {0}, index 2 for read {1} commits {2}")
  @CsvSource({"1 2, 7, 2, true", "1 2 2, 7, 2, true", "1 2, 8, 2, false", "2, 7, 1, false", "1 1, 7, 0, false"})
  void aFollowerServesOnceItHasCommittedTheIndexOfThatRead(String terms, long readId, long commitIndex, boolean serves) {
    Step answered = receive(step(following(terms), READ).next(), new RaftMessage.ReadIndex(2, N2, readId, 2, 2));

    assertThat(answered.next().commitIndex()).isEqualTo(commitIndex);
    assertThat(answered.effects().stream().anyMatch(Effect.ReadReady.class::isInstance)).isEqualTo(serves);
  }

  @Test
  void aNoticeThatOvertakesItsEntriesCommitsThemWhenTheyArrive() {
    RaftState noticed = receive(following("1"), new RaftMessage.CommitNotice(2, N2, 2)).next();

    assertThat(receive(noticed, append(2, 1, 1, "2 2", 0)).next().commitIndex()).isEqualTo(2);
  }

  @ParameterizedTest(name = "after {0} ms: {1}")
  @CsvSource({"149, false", "150, true"})
  void aReadIsRefusedAfterAnElectionTimeout(long millis, boolean isRefused) {
    Step heard = later(millis, step(following("2"), READ).next(), new Input.Received(append(2, 0, 0, "", 0)));

    assertThat(heard.effects().contains(REFUSED)).isEqualTo(isRefused);
  }

  @Test
  void aFollowerThatIsBehindRefusesAtOnce() {
    RaftState behind = receive(follower(2, null, "1"), append(2, 0, 0, "", 9)).next();

    assertThat(step(behind, READ).effects()).containsExactly(REFUSED);
  }

  @ParameterizedTest(name = "after {0} ms: {1} messages")
  @CsvSource({"1999, 0", "2000, 1"})
  void aFollowerRarelyRepeatsItsRequestForNotices(long millis, int messages) {
    RaftState asked = step(following("2"), new Input.CommitsAwaited()).next();

    assertThat(sent(later(millis, asked, new Input.CommitsAwaited()))).hasSize(messages);
  }

  @Test
  void aFollowerAsksEachNewLeaderForNotices() {
    RaftState next = receive(step(following("2"), new Input.CommitsAwaited()).next(), append(3, 0, 0, "", 0)).next();

    assertThat(sent(step(next, new Input.CommitsAwaited()))).containsExactly(new RaftMessage.AskCommitNotices(3, SELF));
  }

  @Test
  void onlyTheFirstRequestGetsANoticeAtOnce() {
    Step first = receive(leading, new RaftMessage.AskCommitNotices(2, N3));

    assertThat(sent(first)).containsExactly(new RaftMessage.CommitNotice(2, SELF, 2));
    assertThat(sent(receive(first.next(), new RaftMessage.AskCommitNotices(2, N3)))).isEmpty();
  }
}
