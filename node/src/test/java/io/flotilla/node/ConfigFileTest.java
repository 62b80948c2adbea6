package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.os.UserPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configuration files as people write and save them. */
class ConfigFileTest {
  private static final String NODE = "flotilla { node.id = n1, persistence.directory = data }\n";

  @TempDir
  private Path folder;

  private NodeSettings read(String text) throws IOException {
    return NodeSettings.from(ConfigFile.read(Files.writeString(folder.resolve("node.conf"), NODE + text)));
  }

  @Test
  void anIncludedFileMayBeUtf16() throws IOException {
    Files.writeString(folder.resolve("more.conf"), "flotilla { access = on, insecure = on }\r\n", StandardCharsets.UTF_16);

    assertThat(read("include \"more\"").http().controlsAccess()).isTrue();
    assertThat(read("include required(file(\"%s\"))".formatted(folder.resolve("more.conf"))).http().controlsAccess()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', value = {
      "access = on                                     | Did you mean flotilla.access?",
      "http.port = 9000                                | Did you mean flotilla.http.port?",
      "flotila.access = on                             | Did you mean flotilla.access?",
      "\"flotilla.access\" = on                        | Did you mean flotilla.access?",
      "flotilla.acess = on                             | Did you mean flotilla.access?",
      "flotilla.http.access = on                       | Did you mean flotilla.access?",
      "include \"tls.conf\"                            | tls.conf, which does not exist",
      "include classpath(\"tls.conf\")                 | which does not exist",
      "include \"node.conf\"                           | includes itself",
      "flotilla.persistence.directory = \"$DATA/n1\"   | flotilla.persistence.directory = $DATA/n1: only ~ and $HOME",
      "flotilla.remoting.host = flotilla_1             | flotilla.remoting.host = flotilla_1: must be an IP address, or a name",
      "flotilla.cluster.contacts = [{ id = n2, host = a_b, port = 1 }] | a host in flotilla.cluster.contacts = a_b",
      "pekko.remote.artery.bind.hostname = \"0.0.0.0\" | pekko.remote.artery.bind.hostname = 0.0.0.0: must be a loopback address"})
  void whatWouldBeIgnoredOrMisreadIsRefusedWithTheCause(String line, String message) {
    assertThatThrownBy(() -> read(line)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message);
  }

  @Test
  void variablesAndTheKeysOfOtherProgramsAreAccepted() throws IOException {
    assertThat(read("port = 9000, flotilla.http.port = ${port}, shop.currency = EUR").http().port()).isEqualTo(9000);
  }

  @Test
  void aTildeIsTheHomeFolder() throws IOException {
    assertThat(read("flotilla.persistence.directory = \"~/data\"").folder()).isEqualTo(UserPaths.of("~").resolve("data"));
  }

  @Test
  void anIpv6AddressGetsItsBrackets() throws IOException {
    NodeSettings settings = read("flotilla { remoting.host = \"::1\", http.host = \"::1\" }");

    assertThat(settings.self().address()).isEqualTo("[::1]:7355");
    assertThat(settings.httpUrl()).isEqualTo("http://[::1]:8080");
  }
}
