package io.flotilla.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for URLs, tokens, time limits and keys. */
class SettingsTest {
  private static final String URL = "https://127.0.0.1:8080";

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  @ParameterizedTest
  @ValueSource(strings = {"", "127.0.0.1:8080", "localhost:8080", "ftp://localhost", "http://", "http://localhost/v1",
      "http://localhost:0", "http://localhost:65536", "http://localhost:x", "http://local_host", "http://localhost#a",
      "http://localhost:1,http://localhost:2", "http://app:secret@localhost", "app:secret@localhost",
      "http://localhost?token=secret", "http://local\nhost"})
  void aWrongUrlIsRefusedWithoutShowingSecrets(String url) {
    assertThatIllegalArgumentException().isThrownBy(() -> Flotilla.at(url))
        .withMessageContaining("must be like https://host:8080").withMessageNotContainingAny("secret", "\n");
  }

  @Test
  void theUrlsMustExistAndAgreeOnTls() {
    assertThatIllegalArgumentException().isThrownBy(() -> Flotilla.at(List.of())).withMessageContaining("at least one");
    assertThatIllegalArgumentException().isThrownBy(Flotilla.at(URL, "http://[::1]:8080")::build)
        .withMessageContaining("all must begin with https://");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.b-c", "a.b-c\n", " a.b-c\r\n", "\uFEFFa.b-c\r\n"})
  void whatAFileAddsToATokenOrUrlIsIgnored(String token) {
    FakeNode node = cluster.node(FakeNode.SUCCEEDS);
    cluster.closeLater(Flotilla.at(" " + node.url().replace("http", "HTTP") + "/\n").token(token).build()).put("k", "v");
    assertThat(node.requests.get(0).target()).isEqualTo("/v1/pipeline");
    assertThat(node.requests.get(0).headers()).containsEntry("Authorization", "Bearer a.b-c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "Bearer secret", "secret\r\nHost: a", "secret\u00A0", "s\0e\0c\0"})
  void aWrongTokenIsRefusedWithoutShowingIt(String token) {
    assertThatIllegalArgumentException().isThrownBy(() -> Flotilla.at(URL).token(token))
        .withMessage("the token must be one word of ASCII characters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT-1S", "PT0.0009S", "PT30.001S", "P999999999D"})
  void aTimeLimitOutsideItsRangeIsRefused(Duration limit) {
    assertThatIllegalArgumentException().isThrownBy(() -> Flotilla.at(URL).timeout(limit))
        .withMessageContaining("from 1 ms to 30 s");
  }

  @Test
  void aKeyHas1To4096BytesOfUtf8() {
    Stream.of("\0", "😀", "ä".repeat(2048)).forEach(key -> assertThat(Keys.checked(key)).isEqualTo(key));
    Stream.of("", "ä".repeat(2048) + "a", "😀".substring(1), "😀".substring(0, 1))
        .forEach(key -> assertThatIllegalArgumentException().isThrownBy(() -> Keys.checked(key)));
    assertThat(Keys.checkedPrefix("")).isEmpty();
  }

  @Test
  void keysAreOrderedByTheirBytes() {
    assertThat(List.of("a", "ab", "ä", "\uFFFD", "😀")).isSortedAccordingTo(Keys.ORDER);
  }
}
