package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.node.LocalToken;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokensTest {
  @ParameterizedTest
  @CsvSource({"http://127.0.0.1:8080, true", "http://127.0.0.1:8080/, true", "http://localhost:8080, true", "http://127.0.0.1:8081, false",
      "http://example.com:8080, false"})
  void aLocalTokenGoesOnlyToItsOwnNode(URI node, boolean isSent, @TempDir Path data) throws IOException {
    new ClusterPlan(List.of("n1"), 1, true, "512m", List.of(), Map.of(), List.of(new ClusterPlan.Node("n1", 8080, 18080))).write(data);
    Files.writeString(Files.createDirectory(data.resolve("n1")).resolve(LocalToken.FILE), "secret");

    assertThat(new Tokens(Optional.empty(), false, Optional.of(data)).tokenFor(node).isPresent()).isEqualTo(isSent);
  }
}
