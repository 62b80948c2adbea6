package io.flotilla.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OkToStopCommandTest {
  private static JsonNode nodes(String ownState, String neededBy, String otherState, String otherGroups) throws IOException {
    return new ObjectMapper().readTree("""
        [{'id':'n1','state':'%s','groups':['g1'],'neededBy':[%s]}, {'id':'n2','state':'%s','groups':[%s],'neededBy':[]}]
        """.formatted(ownState, neededBy, otherState, otherGroups).replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      up          | ``   | up          | 'g1' | ``
      up          | 'g1' | up          | 'g1' | n1 is needed for the majority of g1.
      up          | ``   | unreachable | 'g2' | n1 must not stop while n2 is down.
      up          | ``   | unreachable | ``   | ``
      unreachable | ``   | unreachable | 'g2' | ``
      """)
  void aNodeMayStopUnlessItIsNeededOrAnotherIsDown(String ownState, String neededBy, String otherState, String otherGroups, String obstacles)
      throws IOException {
    assertThat(String.join(" ", OkToStopCommand.obstaclesIn(nodes(ownState, neededBy, otherState, otherGroups), "n1"))).isEqualTo(obstacles);
  }

  @Test
  void aMisspelledNodeGetsNoPermission() {
    assertThatThrownBy(() -> OkToStopCommand.obstaclesIn(nodes("up", "", "up", ""), "N1")).hasMessageContaining("'N1'").hasMessageContaining("[n1, n2]");
  }
}
