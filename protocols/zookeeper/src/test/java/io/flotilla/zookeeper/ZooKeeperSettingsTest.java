package io.flotilla.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
import io.flotilla.zookeeper.wire.Identity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZooKeeperSettingsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "''|65536|9920",
      "tls { certificate = a, key = b }|65536|2240",
      "''|1024|215",
      "max-connections = 50000|1000000|50000"})
  void theConnectionsFitThePoolAndTheOpenFiles(String block, long files, int connections) {
    assertThat(read(block, files).port().connections().limit()).isEqualTo(connections);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "port = 70000|port = 70000: must be a whole number",
      "host = \"\"|host = : must be a text that is not blank",
      "max-session-timeout = 3 s|max-session-timeout = 3 s: must be a duration from 4000",
      "max-frame-size = 1 KiB|max-frame-size = 1 KiB: must be a size from 4096",
      "max-bytes-in-flight = 1 MiB|max-bytes-in-flight = 1 MiB: must be a size from 4194300",
      "max-watches = many|max-watches = many: must be a whole number",
      "tls.certificate = a.pem|tls.key = : must be a text",
      "sasl-users = /no/such/file|sasl-users = /no/such/file: must be a readable file",
      "sasl-users = /|sasl-users = / is a folder"})
  void aWrongValueIsReportedWithItsKeyAndTheRule(String block, String message) {
    assertThatThrownBy(() -> read(block, 65_536)).hasMessageStartingWith("flotilla.zookeeper." + message);
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "[\"sasl:admin\", \"x509:CN=admin, O=Shop\", \"ip:10.0.0.0/8\", \"digest:super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"]",
      "\"sasl:admin,x509:cn=admin,O=Shop, ip:10.0.0.0/8,digest:super:D/InIHSb7yEEbrWz8b9l71RjZJU=\""})
  void superUsersAreAListOrOneText(String value) {
    assertThat(read("super-users = " + value, 65_536).gateway().superUsers()).containsExactly(new Identity("sasl", "admin"),
        new Identity("x509", "CN=admin,O=Shop"), new Identity("ip", "10.0.0.0/8"), new Identity("digest", "super:D/InIHSb7yEEbrWz8b9l71RjZJU="));
  }

  @Test
  void aSuperUsersDigestMayBeOfAnotherAlgorithm() {
    String id = "super:" + "A".repeat(43) + "=";

    assertThat(read("super-users = \"digest:%s\"".formatted(id), 65_536).gateway().superUsers()).containsExactly(new Identity("digest", id));
  }

  @ParameterizedTest
  @ValueSource(strings = {"digest:admin:secret", "secret", "sasl:", "world:anyone", "ip:secret", "x509:secret"})
  void aWrongSuperUserIsNotShown(String entry) {
    assertThatThrownBy(() -> read("super-users = [\"sasl:admin\", \"%s\"]".formatted(entry), 65_536))
        .hasMessageStartingWith("flotilla.zookeeper.super-users, entry 2: must be").message().doesNotContain("secret");
  }

  @Test
  void localReadsAreOffByDefault() {
    assertThat(read("", 65_536).gateway().hasLocalReads()).isFalse();
    assertThat(read("local-reads = on", 65_536).gateway().hasLocalReads()).isTrue();
  }

  @Test
  void thePortIsOffByDefault() {
    assertThat(ZooKeeperSettings.isOn(ConfigFactory.defaultReference())).isFalse();
  }

  private static ZooKeeperSettings read(String block, long files) {
    return ZooKeeperSettings.from(ConfigFactory.parseString("flotilla.zookeeper { port = 2181 \n %s }".formatted(block))
        .withFallback(ConfigFactory.defaultReference()), false, new ProcessLimits(512 << 20, 384 << 20, new OpenFiles(files)),
        new ConnectionPool(new Memory(70 << 20, 256 << 20)));
  }
}
