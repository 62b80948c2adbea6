package io.flotilla.soak.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.soak.check.Finding.Result;
import io.flotilla.soak.host.Resource;
import io.flotilla.soak.host.Usage;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each check can fail, and none passes without evidence. */
class ChecksTest {
  @ParameterizedTest
  @CsvSource({"1 2 3, 3, PASSED", "1 3, 3, FAILED", "1 2 2 3, 3, FAILED", "2 3, 3, FAILED", "1 2, 3, FAILED"})
  void aWatcherMustGetEachVersionOnce(String versions, long latest, Result result) {
    Rule rule = new Rule("rule", "events");
    WatchedVersions watcher = new WatchedVersions("watcher", rule);

    Stream.of(versions.split(" ", -1)).forEach(version -> watcher.onEvent("key", Long.parseLong(version)));
    watcher.checkHasReached(Map.of("key", latest));

    assertThat(rule.finding().result()).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({"false, 8, true, PASSED", "true, 8, true, FAILED", "false, 7, true, FAILED",
      "true, 6, false, PASSED"}) // a late answer, after its lease has ended
  void aLockHasOneHolderAndRisingTokens(boolean firstIsStillHeld, long secondToken, boolean secondIsHeld, Result result) {
    LockHolders holders = new LockHolders("A lock");
    boolean[] firstIsHeld = {true};
    holders.onAcquired(7, () -> firstIsHeld[0]);
    firstIsHeld[0] = firstIsStillHeld;

    holders.onAcquired(secondToken, () -> secondIsHeld);

    assertThat(holders.rule().finding().result()).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({"200 200 200 200 210 215, PASSED",
      "100 100 100 100 900 100, PASSED", // one peak
      "160 170 180 190 200 210, FAILED",
      "100, UNDECIDED"})
  void growthInTheSecondHalfIsALeak(String amounts, Result result) {
    List<Usage> samples = Stream.of(amounts.split(" ", -1))
        .map(amount -> new Usage("n1", 1, 0, Map.of(Resource.LIVE_HEAP, Double.valueOf(amount)))).toList();

    assertThat(Leaks.check(Resource.LIVE_HEAP, samples).result()).isEqualTo(result);
  }

  @Test
  void theAnswersOfFollowersAreSummedOverProcesses() {
    String metrics = "flotilla_raft_writes_total{answered_by=\"follower\"} %s\nflotilla_raft_writes_total{answered_by=\"leader\"} 1.0E3\n";
    FollowerAnswers answers = new FollowerAnswers();
    answers.onScraped(1, metrics.formatted("0.0"));
    assertThat(answers.finding().hasPassed()).isFalse();
    answers.onScraped(1, metrics.formatted("5.0"));
    answers.onScraped(2, metrics.formatted("2.0"));
    assertThat(answers.finding().hasPassed()).isTrue();
    assertThat(answers.finding().evidence()).isEqualTo("7 of 2,007 counted writes");
  }

  @Test
  void aRestartInTheSecondHalfCouldHideALeak() {
    List<Usage> samples = IntStream.range(0, 8).mapToObj(index -> new Usage("n1", index / 6, 0, Map.of(Resource.THREADS, 50.0))).toList();

    assertThat(Leaks.check(Resource.THREADS, samples).result()).isEqualTo(Result.UNDECIDED);
  }

  @Test
  void aHistoryPassesOnlyWithWritesThatStay() {
    History history = new History("Keys");
    history.add(new Operation(1, "key", new Call.Get(), new Outcome.Absent(), 0, 1));
    assertThat(history.finding().result()).isEqualTo(Result.UNDECIDED);

    history.add(new Operation(1, "key", new Call.Put("a;"), new Outcome.Written(1), 2, 3));
    assertThat(history.finding().result()).isEqualTo(Result.PASSED);

    history.add(new Operation(1, "key", new Call.Get(), new Outcome.Absent(), 4, 5));
    assertThat(history.finding().result()).isEqualTo(Result.FAILED);
  }

  @Test
  void aRuleThatWasNeverCheckedHasNotPassed() {
    assertThat(new Rule("rule", "audits").finding().hasPassed()).isFalse();
  }
}
