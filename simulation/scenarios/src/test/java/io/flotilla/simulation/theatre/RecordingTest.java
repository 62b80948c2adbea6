package io.flotilla.simulation.theatre;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.scenario.all.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("tools")
class RecordingTest {
  private static final Pattern JAVA_OR_HEX = Pattern.compile("\\w\\[|\\w=|[a-z][A-Z]|[0-9a-f]{12}");
  private static final long MAX_TIMEOUT_NANOS = 700_000_000;

  @ParameterizedTest
  @ValueSource(strings = {"PLAY", "TF4", "SWARM1"})
  void recordingDoesNotChangeARun(String id) {
    assertThat(record(id, "").getLast()).containsEntry("outcome", "held")
        .containsEntry("hash", Long.toHexString(ScenarioRun.play(Scenarios.find(id).orElseThrow(), 1).traceHash()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      PLAY   | a write (put x = "1")
      TF4    | move shard: shard s6, group g2
      SWARM1 | The disk of n1 has enough space, and a write takes up to 0.2 ms.
      """)
  void eachTextHasADescriptionWithoutJavaNotationOrHex(String id, String example) {
    List<String> descriptions = record(id, "").stream().flatMap(RecordingTest::withItsEntries)
        .filter(line -> line.containsKey("text")).map(line -> (String) line.get("description")).distinct().toList();

    assertThat(descriptions).doesNotContainNull().noneMatch(JAVA_OR_HEX.asPredicate())
        .anyMatch(text -> text.contains(example));
  }

  private static Stream<Map<?, ?>> withItsEntries(Map<String, Object> line) {
    return line.get("log") instanceof Map<?, ?> log ? ((List<?>) log.get("entries")).stream().map(entry -> (Map<?, ?>) entry)
        : Stream.of(line);
  }

  @Test
  void faultsChangeOnlyWhatFollowsThemAndAlwaysInTheSameWay() {
    String faults = "900:crash:n1,1200:cut:n2,1500:cut:n3:n4,2000:start:n1,2500:repair:n2";
    List<Map<String, Object>> plain = record("PLAY", "");
    int before = (int) plain.stream().filter(line -> (long) line.getOrDefault("step", 0L) <= 900).count();

    List<Map<String, Object>> disturbed = record("PLAY", faults);

    assertThat(disturbed.subList(0, before)).isEqualTo(plain.subList(0, before));
    assertThat(disturbed.get(before)).containsEntry("text", "crash n1");
    assertThat(disturbed).isEqualTo(record("PLAY", faults));
    assertThat(disturbed.getLast()).containsEntry("outcome", "held");
  }

  @Test
  void aRunShowsElectionTimersAndWhatTheLeaderKnowsOfItsFollowers() {
    List<Map<String, Object>> run = record("RL1", "");

    assertThat(run).filteredOn(line -> line.get("type").equals("timer")).as("each append restarts a whole timer")
        .hasSizeGreaterThan(2 * 3).map(line -> line.get("maxNanos")).containsOnly(MAX_TIMEOUT_NANOS);
    assertThat(run.stream().filter(line -> line.get("type").equals("followers")).toList().getLast().get("followers"))
        .asString().matches("\\{(n\\d=\\{nextIndex=5, matchIndex=4}(, )?){2}}");
  }

  @Test
  void aDisappointedScenarioIsNotABrokenLaw() {
    assertThat(record("RE1", "1:cut:n1,1:cut:n2").getLast()).containsEntry("outcome", "script");
  }

  private static List<Map<String, Object>> record(String id, String faults) {
    return Recording.of(Scenarios.find(id).orElseThrow(), 1, InjectedFault.parse(faults));
  }
}
