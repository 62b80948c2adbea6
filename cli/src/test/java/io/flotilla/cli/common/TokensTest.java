package io.flotilla.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.node.LocalToken;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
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
  @CsvSource({"UTF-8", "UTF-16LE"})
  void aTokenFileMayHaveAByteOrderMark(String charset, @TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "\uFEFFflotilla_1_secret\r\n", Charset.forName(charset));

    assertThat(new Tokens(Optional.of(file), false, Optional.empty()).tokenFor(URI.create("http://127.0.0.1:1"))).contains("flotilla_1_secret");
  }

  @ParameterizedTest
  @CsvSource({"http://127.0.0.1:8080, true", "http://127.0.0.1:8080/, true", "http://localhost:8080, true", "http://127.0.0.1:8081, false",
      "http://example.com:8080, false"})
  void aLocalTokenGoesOnlyToItsOwnNode(URI node, boolean isSent, @TempDir Path data) throws IOException {
    new ClusterPlan(List.of("n1"), 1, true, "512m", List.of(), Map.of(), List.of(new ClusterPlan.Node("n1", 8080, 18080))).write(data);
    Files.writeString(Files.createDirectory(data.resolve("n1")).resolve(LocalToken.FILE), "secret");

    assertThat(new Tokens(Optional.empty(), false, Optional.of(data)).tokenFor(node).isPresent()).isEqualTo(isSent);
  }
}
