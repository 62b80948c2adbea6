package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy's error page says nothing about a key, nor about the outcome of a write. */
class ProxyPagesTest {
  private static final String WRITTEN = "200 {'version':1,'revision':7}";
  private static final String FORBIDDEN = "403 {'detail':'no permission','outcome':'not-applied'}";

  @AutoClose
  private final ScriptedNode node = new ScriptedNode();
  private final CapturedCommandLine flotilla = new CapturedCommandLine();

  @ParameterizedTest
  @ValueSource(strings = {"403 <html>", "502 <html>", "503 {'message':'no healthy upstream'}", "504 <html>"})
  void aWriteWithoutASessionIsNotRepeated(String page) {
    assertThat(node.run(flotilla, "register put a x", page, WRITTEN)).isEqualTo(1);
    assertThat(flotilla.err()).contains("proxy", "(unknown)");
    assertThat(node.requests).hasSize(1);
  }

  @Test
  void aWriteWithASessionIsRepeated() {
    assertThat(node.run(flotilla, "kv put a x --timeout 180", "502 <html>", WRITTEN)).isZero();
  }

  @Test
  void aMissingPageIsNoAbsentKey() {
    assertThat(node.run(flotilla, "kv get a", "404 <html>", "404 <html>")).isEqualTo(1);
    assertThat(flotilla.err()).contains("status 404", "proxy");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      200 <html>                    | the response is not JSON
      200 {'items':[{'key':{}}]}    | unexpected JSON
      """)
  void theSuccessOfAnotherProgramFailsWithOneLine(String page, String message) {
    assertThat(node.run(flotilla, "kv scan", page)).isEqualTo(1);
    assertThat(flotilla.err()).contains(message).hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"503 <html>", ScriptedNode.NO_ANSWER})
  void aRefusalAfterALostCopyLeavesTheOutcomeUnknown(String first) {
    assertThat(node.run(flotilla, "kv put a x --timeout 180", first, FORBIDDEN)).isEqualTo(1);
    assertThat(flotilla.err()).contains("no permission (unknown)");
  }

  @Test
  void thatAlsoHoldsForACommandThatRetriesForLong() {
    node.run(flotilla, "kv delete --prefix a", "504 {'detail':'late','outcome':'unknown'}", FORBIDDEN);
    assertThat(flotilla.err()).contains("no permission (unknown)");
  }
}
