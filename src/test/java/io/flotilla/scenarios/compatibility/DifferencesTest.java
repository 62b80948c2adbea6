package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class DifferencesTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {'a':1}              | {'a':1,'b':2}              | ``
      {'a':1}              | {'b':1}                    | /a is missing
      {'a':1}              | {'a':2}                    | /a was 1, and is 2
      {'a':1}              | {'a':null}                 | /a was 1, and is null
      {'a':[1]}            | {'a':[1,2]}                | /a was [1], and is [1,2]
      {'a':[{'b':1}]}      | {'a':[{'c':1}]}            | /a/0/b is missing
      {'varies':1}         | {'varies':2}               | ``
      {'varies':1}         | {'varies':null}            | ``
      {'varies':1}         | {'varies':true}            | /varies was 1, and is true
      {'varies':null}      | {}                         | /varies is missing
      {'varies':[{'b':1}]} | {'varies':[{'b':2},{}]}    | /varies/1/b is missing
      """)
  void recordedFieldsStayAndNewOnesMayAppear(String recorded, String today, String difference) throws IOException {
    List<String> found = Differences.between(json(recorded), json(today), List.of("varies"));

    assertThat(String.join(", ", found)).isEqualTo(difference);
  }

  private static JsonNode json(String text) throws IOException {
    return Exchange.JSON.readTree(text.replace('\'', '"'));
  }

  @Test
  void aChallengeMayGainParametersButKeepsItsScheme() {
    assertThat(Differences.between(challenge("Bearer"), challenge("Bearer realm=\"a\""), List.of())).isEmpty();
    assertThat(Differences.between(challenge("Bearer"), challenge("Basic realm=\"a\""), List.of())).hasSize(1);
  }

  private static JsonNode challenge(String header) {
    return new ObjectMapper().valueToTree(Map.of("headers", Map.of("WWW-Authenticate", header)));
  }
}
