package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StopRoutesTest {
  @Test
  void aPermissionSaysIfOtherNodesCannotLearnOfIt() {
    try (TestServer server = new TestServer("")) {
      assertThat(server.send("POST", "/v1/nodes/n1/prepare-stop", "").body()).contains("\"okToStop\":true").doesNotContain("detail");

      server.cluster.folderLevel = 4;
      assertThat(server.send("POST", "/v1/nodes/n1/prepare-stop", "").body()).contains("\"okToStop\":true", "one node at a time");
    }
  }
}
