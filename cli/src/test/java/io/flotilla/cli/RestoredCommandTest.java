package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests {@code restored} with a fake node. */
class RestoredCommandTest {
  private static final String GROUPS = "200 {'groups':['files_1','g1','meta','zk_1']}";
  private static final String RAISED = "200 {'revision':7}";
  private static final String NO_ETCD = ScriptedNode.refusal(404);

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();

  @Test
  void belowLevel8ItChangesNothing() {
    assertThat(node.run(flotilla, "restored --without-tree", GROUPS, "200 {'level':7}")).isEqualTo(1);

    assertThat(flotilla.err()).contains("upgrade finish", "--without-files");
    assertThat(node.requests).allMatch(request -> request.startsWith("GET "));
  }

  @Test
  void theOptionsSkipWhatNeedsLevel8() {
    assertThat(node.run(flotilla, "restored --without-tree --without-files", GROUPS, RAISED, NO_ETCD, RAISED)).isZero();

    assertThat(node.requests)
        .containsExactly("GET /v1/registry", "POST /v1/restore/raise?name=registers", "POST /v1/etcd/restored", "POST /v1/cluster/restored");
  }

  @Test
  void aZxidThatIsAheadOfTheClockRisesToo() {
    assertThat(node.run(flotilla, "restored --without-files", GROUPS, "200 {'level':8}", "200 {'zxid':1000000000000000000}", "200 {}",
        RAISED, NO_ETCD, RAISED)).isZero();

    assertThat(node.bodies).contains("{'zxid':1000000001000000000}");
  }
}
