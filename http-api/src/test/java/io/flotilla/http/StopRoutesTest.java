package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StopRoutesTest {
  @Test
  void onlyTheNodeItselfGivesThePermission() {
    try (TestServer server = new TestServer("")) {
      assertThat(server.send("POST", "/v1/nodes/n1/prepare-stop", "").body()).contains("\"okToStop\":true");
      assertThat(server.send("POST", "/v1/nodes/n2/prepare-stop", "").body()).contains("\"status\":503", "this is n1");
    }
  }
}
