package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProtocolSettingsTest {
  @Test
  void theHeadOfARequestHasTheConfiguredLimits() {
    try (TestServer server = new TestServer("flotilla.http { max-target-size = 100 B, max-header-name-size = 20 B }")) {
      assertThat(server.get("/v1/kv/" + "a".repeat(93)).statusCode()).isEqualTo(404);
      assertThat(server.get("/v1/kv/" + "a".repeat(94)).statusCode()).isEqualTo(414);
      assertThat(server.send("GET", "/v1/kv/a", "", "h".repeat(20), "1").statusCode()).isEqualTo(404);
      assertThat(server.send("GET", "/v1/kv/a", "", "h".repeat(21), "1").statusCode()).isEqualTo(431);
    }
  }
}
