package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code check}, and what {@code status} shows of it, with a fake node. */
class CheckReplicasCommandTest {
  private static final String NO_ROUTE = ScriptedNode.refusal(404);

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();

  @Test
  void aCheckIsFollowedAtItsLatestIndexThroughAnOutage() {
    assertThat(node.run(flotilla, "check g1 --json", "202 {'index':7}", ScriptedNode.refusal(503), ScriptedNode.refusal(503),
        "202 {'index':9}", "200 " + verdict("g1", "equal"))).isZero();

    assertThat(node.requests).containsOnlyOnce("POST /v1/groups/g1/check")
        .endsWith("GET /v1/groups/g1/check?index=7", "GET /v1/groups/g1/check?index=9");
    assertThat(flotilla.out().lines()).containsExactly(verdict("g1", "equal").replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource({"equal, 0, g1: why.", "different, 1, g1: why.", "failed, 1, g1: the check has failed: why."})
  void allGroupsAreCheckedAndAllMustBeEqual(String outcome, int status, String line) {
    String first = (outcome.equals("failed") ? "409 {'detail':'d','check':%s}" : "200 %s").formatted(verdict("g1", outcome));

    assertThat(node.run(flotilla, "check", "200 {'groups':['g1','meta']}", first, "200 " + verdict("meta", "equal")))
        .isEqualTo(status);
    assertThat(flotilla.out().lines()).containsExactly(line, "meta: why.");
  }

  @Test
  void anUnknownGroupIsNamed() {
    assertThat(node.run(flotilla, "check g9", "404 {'detail':'group g9 does not exist'}")).isOne();
    assertThat(flotilla.err().lines()).containsExactly("group g9 does not exist");
  }

  @ParameterizedTest
  @CsvSource({"equal, 0, You can lose any one node.", "different, 1, A check of g1 has found a difference: why.",
      "failed, 0, The last check of g1 has failed: why."})
  void statusFailsOnlyForADifference(String outcome, int status, String line) {
    String[] answers = {cluster("", "'n1'"), NO_ROUTE, "200 {'checks':[%s]}".formatted(verdict("g1", outcome)), NO_ROUTE};

    assertThat(node.run(flotilla, "status", answers)).isEqualTo(status);
    assertThat(node.run(flotilla, "status --json", answers)).isEqualTo(status);
    assertThat(flotilla.out()).contains(line, "\"checks\":[{\"group\":\"g1\"");
    assertThat(flotilla.out().contains("You can lose")).isEqualTo(status == 0);
  }

  @Test
  void statusWorksIfTheNodeRefusesTheDetails() {
    assertThat(node.run(flotilla, "status", cluster("", "'n1'"), NO_ROUTE, NO_ROUTE, NO_ROUTE)).isZero();
  }

  @Test
  void statusShowsAQuarantineWithoutMeta() {
    assertThat(node.run(flotilla, "status", cluster("{'kind':'quarantined_replica','text':'why'}", "null"), NO_ROUTE)).isOne();

    assertThat(flotilla.out()).containsPattern("n1 +quarantined").contains("n1: why.");
    assertThat(node.requests).doesNotContain("GET /v1/checks");
  }

  private static String cluster(String condition, String leader) {
    return "200 {'nodes':[{'id':'n1','state':'up','conditions':[%s]}],'groups':[{'id':'meta','leader':%s}]}".formatted(condition, leader);
  }

  private static String verdict(String group, String outcome) {
    return "{'group':'%s','outcome':'%s','text':'why'}".formatted(group, outcome);
  }
}
