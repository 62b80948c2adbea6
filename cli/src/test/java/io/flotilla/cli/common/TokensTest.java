package io.flotilla.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.node.LocalToken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE"})
  void aTokenFileMayHaveAByteOrderMark(String charset, @TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "\uFEFFflotilla_1_secret\r\n", Charset.forName(charset));

    assertThat(new Tokens(Optional.of(file), false, Optional.empty()).tokenFor(Optional.empty())).contains("flotilla_1_secret");
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1, 8080, true", "127.0.0.1, 127.0.0.1, 8081, false", "127.0.0.1, 127.0.0.2, 8080, false",
      "127.0.0.1, ::1, 8080, false", "0.0.0.0, 127.0.0.2, 8080, true", "0.0.0.0, ::1, 8080, false", "0:0:0:0:0:0:0:0, ::1, 8080, true",
      "0.0.0.0, 192.0.2.1, 8080, false", "192.0.2.1, 192.0.2.1, 8080, true"})
  void aLocalTokenGoesOnlyToItsOwnNode(String bound, String address, int port, boolean isSent, @TempDir Path data) throws IOException {
    new ClusterPlan(List.of("n1"), 1, true, "512m", List.of(), Map.of(), List.of(new ClusterPlan.Node("n1", 8080, 18080))).write(data);
    Path node = Files.createDirectory(data.resolve("n1"));
    Files.writeString(node.resolve(LocalToken.FILE), "secret");
    Files.writeString(node.resolve(LocalToken.ADDRESS_FILE), ProcessHandle.current().pid() + " " + bound + " 8080\n");

    assertThat(List.of(isSent(data, address, port), isSent(node, address, port))).containsOnly(isSent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "999999999 127.0.0.1 8080\n"})
  void anotherProgramMayHoldThePortOfANodeThatStartsOrHasEnded(String line, @TempDir Path node) throws IOException {
    Files.writeString(node.resolve(LocalToken.FILE), "secret");
    Files.writeString(node.resolve(LocalToken.ADDRESS_FILE), line);

    assertThat(isSent(node, "127.0.0.1", 8080)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, true", "192.0.2.1, false"})
  void theTokenOfAnOlderNodeStaysOnThisMachine(String address, boolean isSent, @TempDir Path node) throws IOException {
    Files.writeString(node.resolve(LocalToken.FILE), "secret");

    assertThat(isSent(node, address, 8080)).isEqualTo(isSent);
  }

  /** Opens no connection. */
  private static boolean isSent(Path data, String address, int port) throws IOException {
    InetSocketAddress server = new InetSocketAddress(InetAddress.ofLiteral(address), port);
    return new Tokens(Optional.empty(), false, Optional.of(data)).tokenFor(Optional.of(server)).isPresent();
  }
}
