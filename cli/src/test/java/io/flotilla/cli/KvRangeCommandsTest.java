package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code kv delete} for a range and {@code kv scan --reverse}, with a fake node. */
class KvRangeCommandsTest {
  private static final String FIRST_PAGE = "200 {'deleted':1000,'cursor':'c'}";

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();
  private final List<String> requests = node.requests;

  private int run(String line, String... responses) {
    return node.run(flotilla, line, responses);
  }

  @Test
  void aDeletionFollowsItsCursorAndRepeatsAPageWithTheSameNumber() {
    assertThat(run("kv delete --prefix a/", FIRST_PAGE, "504 {'detail':'timeout'}", "200 {'deleted':0,'cursor':'d'}",
        "200 {'deleted':12,'cursor':null}")).isZero();

    assertThat(flotilla.out()).isEqualToIgnoringNewLines("deleted 1012");
    assertThat(requests).containsExactly("DELETE /v1/kv?prefix=a%2F 0", "DELETE /v1/kv?prefix=a%2F&cursor=c 1",
        "DELETE /v1/kv?prefix=a%2F&cursor=c 1", "DELETE /v1/kv?prefix=a%2F&cursor=d 2");
  }

  @Test
  void aDeletionTakesBothEndsAndPrintsJson() {
    assertThat(run("kv delete --start a --end c --json", "200 {'deleted':2,'cursor':null}")).isZero();

    assertThat(flotilla.out()).isEqualToIgnoringNewLines("{\"deleted\":2}");
    assertThat(requests).containsExactly("DELETE /v1/kv?start=a&end=c 0");
  }

  @Test
  void aDeletionThatStopsSaysHowFarItCame() {
    assertThat(run("kv delete --prefix a", FIRST_PAGE, "403 {'detail':'no permission'}")).isEqualTo(1);

    assertThat(flotilla.out()).isEmpty();
    assertThat(flotilla.err()).contains("no permission", "at least 1,000 keys", "The same command continues it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --prefix=", " --start a", " --end a", " --start= --end z", " --prefix a --end=",
      " k --prefix a", " k --start a", " --prefix a --if-version 1"})
  void anUnclearRangeDeletesNothing(String arguments) {
    assertThat(run("kv delete" + arguments)).isEqualTo(2);

    assertThat(flotilla.err()).contains("Usage:");
    assertThat(requests).isEmpty();
  }

  @Test
  void aReverseScanContinuesBeforeItsLastKey() {
    assertThat(run("kv scan --reverse --limit 2",
        "200 {'items':[{'key':'c','value':'Mw=='},{'key':'b','value':'Mg=='}],'cursor':'x'}",
        "200 {'items':[{'key':'a','value':'MQ=='}],'cursor':null}")).isZero();

    assertThat(flotilla.out().lines()).containsExactly("c\t3", "b\t2");
    assertThat(flotilla.err()).contains("continue with --end 'b'");
    assertThat(requests).allMatch(request -> request.contains("reverse=true"));
  }
}
