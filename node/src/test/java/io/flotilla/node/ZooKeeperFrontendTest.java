package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that join ZooKeeper's block with the rest of a node's settings. Nothing is opened. */
class ZooKeeperFrontendTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "zookeeper.host = 0.0.0.0|must be a loopback address",
      "zookeeper { host = 0.0.0.0, sasl-users = USERS }|must be a loopback address",
      "zookeeper { host = 0.0.0.0, tls { certificate = a, key = b } }|one of tls.client-ca, sasl-users",
      "zookeeper { host = 0.0.0.0, allow-anonymous = on }|must be a loopback address",
      "zookeeper.kerberos.keytab = USERS|principal = : must be SERVICE/HOST@REALM",
      "zookeeper.kerberos { keytab = /none, principal = \"zk/h@R\" }|keytab = /none: must be a readable file",
      "zookeeper.kerberos { keytab = USERS, principal = \"zk/h@R\" }|must be a keytab with an AES key of zk/h@R",
      "zookeeper.max-frame-size = 3 MiB, raft.max-command-size = 3 MiB|must fit into flotilla.raft.max-command-size",
      "zookeeper.max-frame-size = 3 MiB }, pekko.remote.artery.advanced { maximum-frame-size = 3 MiB|must fit into pekko.remote",
      "zookeeper.prot = 1|Did you mean flotilla.zookeeper."})
  void aNodeRefusesAnOpenDoorAndWrongSizes(String block, String message) {
    assertThatThrownBy(() -> read(block)).hasMessageContaining("flotilla.zookeeper.").hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "''|false",
      "zookeeper { port = 0, host = 0.0.0.0 }|false",
      "insecure = on, zookeeper.host = 0.0.0.0|false",
      "zookeeper { host = 0.0.0.0, tls { certificate = a, key = b, client-ca = c } }|true",
      "zookeeper { host = 0.0.0.0, sasl-users = USERS, tls { certificate = a, key = b } }|true"})
  void aPortBeyondLoopbackTurnsAccessControlOn(String block, boolean controlsAccess) throws IOException {
    assertThat(read(TestCertificate.keysIn(folder) + "\n" + block).http().controlsAccess()).isEqualTo(controlsAccess);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"0.0.0.0|off|c|true", "0.0.0.0|on|c|true", "127.0.0.1|off|c|true", "0.0.0.0|on|''|false",
      "127.0.0.1|off|''|false"})
  void aClientCaNeedsAuthenticationEvenWithoutAccessControl(String host, String insecure, String ca, boolean isRequired) {
    var config = ConfigFactory.parseString("""
        flotilla { access = off, insecure = %s }
        flotilla.zookeeper { port = 2181, host = %s, tls { certificate = a, key = b, client-ca = "%s" } }
        """.formatted(insecure, host, ca)).withFallback(ConfigFactory.load());

    assertThat(ZooKeeperFrontend.checked(config, new ConnectionPool(Memory.NONE)).gateway().requiresAuthentication())
        .isEqualTo(isRequired);
  }

  @ParameterizedTest
  @CsvSource({"0", "2181"})
  void theSizesOfMessagesFollowThatOfAFrame(int port) throws IOException {
    NodeSettings settings = read("zookeeper { port = %d, max-frame-size = 10 MiB }".formatted(port));

    assertThat(settings.raft().maxCommandBytes()).isGreaterThan(10 << 20);
    assertThat(settings.config().getBytes("pekko.remote.artery.advanced.maximum-frame-size")).isGreaterThan(10 << 20);
    assertThat(settings.config().getInt("pekko.remote.artery.advanced.buffer-pool-size")).isEqualTo(3);
    assertThat(settings.config().getInt("pekko.remote.artery.advanced.large-buffer-pool-size")).isEqualTo(3);
  }

  @Test
  void anonymousClientsNeedTheirSetting() {
    var config = ConfigFactory.parseString("flotilla { access = on, zookeeper { port = 2181, allow-anonymous = on } }")
        .withFallback(ConfigFactory.load());

    assertThat(ZooKeeperFrontend.checked(config, new ConnectionPool(Memory.NONE)).gateway().requiresAuthentication()).isFalse();
  }

  private NodeSettings read(String block) throws IOException {
    Path users = Files.writeString(folder.resolve("users"), "alice:secret\n");
    return NodeSettings.from(ConfigFactory.parseString("""
        flotilla { node.id = n1, persistence.directory = /data/n1, zookeeper.port = 2181 }
        flotilla.cluster.initial-nodes = [{ id = n1, host = 127.0.0.1, port = 7355 }]
        flotilla { %s }
        """.formatted(block.replace("USERS", '"' + users.toString() + '"'))));
  }
}
