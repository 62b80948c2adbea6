package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The questions of a rollout, with a fake node. */
class StopCommandsTest {
  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();

  @Test
  void aMisspelledNodeGetsNoPermission() {
    assertThat(node.run(flotilla, "nodes ok-to-stop N1", "200 {'nodes':[{'id':'n1'},{'id':'n2'}]}")).isOne();
    assertThat(flotilla.err()).contains("'N1'", "[n1, n2]");
  }

  @Test
  void anAnswerWithoutAVerdictIsNoPermission() {
    assertThat(node.run(flotilla, "nodes ok-to-stop n1", "200 {'nodes':[{'id':'n1'}]}")).isOne();
    assertThat(flotilla.err()).contains("does not say which nodes may stop");
  }

  @Test
  void statusAndTheGuardShowTheVerdictOfTheNode() {
    String cluster = """
        200 {'nodes':[{'id':'n1','state':'up','neededBy':[]},{'id':'n2','state':'up','neededBy':[]}],'groups':[{'id':'g1'}],
          'obstaclesToStop':{'n1':['why'],'n2':[]}}""";

    assertThat(node.run(flotilla, "nodes ok-to-stop n1", cluster)).isEqualTo(3);
    assertThat(node.run(flotilla, "nodes ok-to-stop n2", cluster)).isZero();
    assertThat(node.run(flotilla, "status", cluster, ScriptedNode.refusal(404))).isZero();
    assertThat(flotilla.err().lines()).containsExactly("why");
    assertThat(flotilla.out()).contains("Do not stop n1.").doesNotContain("You can lose");
  }

  @Test
  void aStopIsPreparedUntilTheAnswerIsYes() {
    assertThat(node.run(flotilla, "nodes prepare-stop n1", "200 {'okToStop':false,'reasons':['why']}", "200 {'okToStop':true}")).isZero();

    assertThat(node.requests).containsExactly("POST /v1/nodes/n1/prepare-stop", "POST /v1/nodes/n1/prepare-stop");
    assertThat(flotilla.err().lines()).containsExactly("why");
    assertThat(flotilla.out().lines()).containsExactly("n1 may stop.");
  }

  @Test
  void aNodeThatCannotAnswerYetIsReportedAtOnce() {
    String notYet = "503 {'outcome':'not-applied','detail':'this is n2'}";

    assertThat(node.run(flotilla, "nodes prepare-stop n1", notYet, notYet, "200 {'okToStop':true}")).isZero();
    assertThat(flotilla.err()).contains("this is n2", "20 s");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      503 {'outcome':'not-applied','removed':true}  | 0
      503 {'outcome':'not-applied','removed':false} | 3
      200 {'status':'ready'}                        | 3
      404 {'outcome':'not-applied'}                 | 1
      """)
  void onlyARemovedNodeCountsAsRemoved(String answer, int status) {
    assertThat(node.run(flotilla, "nodes is-removed", answer)).isEqualTo(status);
  }
}
