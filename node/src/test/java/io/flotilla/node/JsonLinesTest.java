package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.flotilla.text.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class JsonLinesTest {
  @ParameterizedTest(name = "text {index}")
  @ValueSource(strings = {"Köln 🚢", "a\"}\n{\"level\":\"INFO", "\\", "\u001b[2J\u009b\r", "\u2028\u202e", "\udcff\ud800"})
  void anEventIsOnePrintableLineWhateverItQuotes(String text) throws IOException {
    LoggingEvent event = new LoggingEvent("", new LoggerContext().getLogger("shop"), Level.WARN, "key {}",
        new IOException("outer", new IllegalStateException(text)), new Object[] {text});
    event.setInstant(Instant.EPOCH);

    String line = new String(new JsonLines().encode(event), StandardCharsets.UTF_8);

    assertThat(line).isEqualTo(Printable.line(line.strip()) + "\n");
    JsonNode json = new ObjectMapper().readTree(line);
    assertThat(json.valueStream().limit(4).map(JsonNode::asString))
        .containsExactly("1970-01-01T00:00:00.000Z", "WARN", "shop", "key " + Printable.line(text));
    assertThat(json.path("exception").asString()).contains("IOException: outer\n\tat ", "Caused by", Printable.lines(text));
  }
}
