package io.flotilla.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.check.CheckProtocol.HashReport;
import io.flotilla.raft.actor.StateHash;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HashSurveyTest {
  private static final long INDEX = 9;
  private static final StateHash DONE = hashedAt(INDEX);

  private static StateHash hashedAt(long index) {
    return new StateHash.Hashed(index, 100, new TreeMap<>(Map.of("keys", "a")));
  }

  private static Optional<HashReport> report(long lastApplied, StateHash hash) {
    return Optional.of(new HashReport("1", Optional.of(lastApplied), hash));
  }

  /** n1 and n2 are done. */
  private static HashSurvey withThird(Optional<HashReport> third) {
    return new HashSurvey(Groups.ofThree(), INDEX, new TreeMap<>(Map.of("n1", report(INDEX, DONE), "n2", report(INDEX, DONE), "n3", third)));
  }

  @Test
  void onlyHashesOfAllReplicasAtOneIndexAreCompared() {
    assertThat(withThird(report(INDEX, DONE)).comparison()).isPresent();
    assertThat(withThird(Optional.empty()).comparison()).isEmpty();
    assertThat(withThird(report(5, hashedAt(5))).comparison()).isEmpty();
    assertThat(withThird(report(12, hashedAt(12))).comparison()).isEmpty();
  }

  @Test
  void aLaterCheckReplacesTheOneInQuestion() {
    HashSurvey survey = withThird(report(12, new StateHash.Hashing(12, 30)));

    assertThat(survey.progress()).isEqualTo(new CheckReply.Running(12, new TreeMap<>(Map.of("n1", 0L, "n2", 0L, "n3", 30L))));
    assertThat(survey.isInProgress()).isTrue();
  }

  @Test
  void aCheckThatOneReplicaReplaysIsNotJoined() {
    assertThat(withThird(report(INDEX, new StateHash.Hashing(INDEX, 30))).isInProgress()).isFalse();
  }

  @Test
  void aReplicaThatCanGetNoHashFailsTheCheck() {
    assertThat(withThird(report(INDEX - 1, StateHash.NONE)).failures()).isEmpty();
    assertThat(withThird(report(INDEX, StateHash.NONE)).failures().orElseThrow()).startsWith("n3 has missed the check");
    assertThat(withThird(report(INDEX, new StateHash.NotHashed(INDEX, "damage"))).failures()).contains("n3 cannot hash its replica: damage");
  }

  @Test
  void aCheckThatNoReplicaHasMakesNoProgress() {
    HashSurvey future = new HashSurvey(Groups.ofThree(), 99, withThird(report(INDEX, DONE)).reports());

    assertThat(future.standstillsSince(future)).contains("no replica has a check at index 99");
  }

  @Test
  void entriesCountAsProgressOnlyBeforeTheCheck() {
    HashSurvey behind = withThird(report(3, StateHash.NONE));
    HashSurvey hashing = withThird(report(INDEX, new StateHash.Hashing(INDEX, 30)));

    assertThat(behind.standstillsSince(behind)).contains("n3 does not reach index 9");
    assertThat(withThird(report(4, StateHash.NONE)).standstillsSince(behind)).isEmpty();
    assertThat(hashing.standstillsSince(behind)).isEmpty();
    assertThat(withThird(report(20, new StateHash.Hashing(INDEX, 30))).standstillsSince(hashing)).contains("n3 makes no progress with its hash");
    assertThat(withThird(Optional.empty()).standstillsSince(hashing)).contains("n3 does not answer");
  }
}
