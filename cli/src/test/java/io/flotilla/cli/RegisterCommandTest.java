package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code flotilla register} with a fake node. */
class RegisterCommandTest {
  private static final String WRITTEN = "200 {'version':4}";

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();

  @Test
  void aWriteThatWasNotAppliedIsRepeated() {
    assertThat(node.run(flotilla, "register put a/b x --if-version 3", ScriptedNode.refusal(503), WRITTEN)).isZero();
    assertThat(flotilla.out().lines()).containsExactly("version 4");
    assertThat(node.requests).hasSize(2).containsOnly("PUT /v1/registers/a%2Fb?version=3");
  }

  @ParameterizedTest
  @ValueSource(strings = {ScriptedNode.NO_ANSWER, "504 {'detail':'late','outcome':'unknown'}"})
  void aWriteWithAnUnknownOutcomeIsNotRepeated(String answer) {
    assertThat(node.run(flotilla, "register put a x", answer)).isEqualTo(1);
    assertThat(node.run(flotilla, "register delete a", answer)).isEqualTo(1);
    assertThat(flotilla.err().lines()).hasSize(2).allMatch(line -> line.endsWith("(unknown)"));
    assertThat(node.requests).containsExactly("PUT /v1/registers/a", "DELETE /v1/registers/a");
  }

  @Test
  void eachNameIsOneLineWithoutControlCharacters() {
    assertThat(node.run(flotilla, "register list", "200 {'names':['a\\nb','\\u001b[2J']}")).isZero();
    assertThat(flotilla.out()).hasLineCount(2).doesNotContain("\u001b");
  }

  @Test
  void badInputIsNotSent() {
    assertThat(node.run(flotilla, "register put a x --if-version -1")).isEqualTo(2);
    assertThat(node.run(flotilla, "register get " + "ä".repeat(129))).isEqualTo(2);
    assertThat(node.run(flotilla, "register put a " + "x".repeat(1025))).isEqualTo(1);
    assertThat(flotilla.err()).contains("'-1'", "258 bytes: must be 1 to 256", "at most 1024 bytes");
    assertThat(node.requests).isEmpty();
  }
}
