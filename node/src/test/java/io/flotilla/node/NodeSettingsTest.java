package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.http.HttpSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSettingsTest {
  private static final Config OPERATOR = ConfigFactory.parseString("""
      flotilla.node.id = n1
      flotilla.persistence.directory = /data/n1
      flotilla.cluster.initial-nodes = [{ id = n1, host = 127.0.0.1, port = 7355 }, { id = n2, host = 127.0.0.1, port = 7356 }]
      flotilla.cluster.contacts = [{ id = n4, host = 127.0.0.1, port = 7358 }]
      """);

  @Test
  void aFounderStartsTheFirstGroupsAndKnowsAllOtherNodes() {
    NodeSettings settings = NodeSettings.from(OPERATOR);
    assertThat(settings.founding()).containsOnlyKeys("meta", "g1").containsValue(new TreeSet<>(List.of("n1", "n2")));
    assertThat(settings.contacts()).extracting("id").containsExactly("n1", "n2", "n4");
    assertThat(settings.self().address()).isEqualTo("127.0.0.1:7355");
    assertThat(settings.config().getInt("pekko.remote.artery.canonical.port")).isEqualTo(7355);
  }

  @Test
  void anAddedNodeDoesNotFoundACluster() {
    assertThat(NodeSettings.from(with("flotilla.node.id = n4")).founding()).isEmpty();
    assertThat(NodeSettings.from(with("flotilla.cluster.bootstrap = off")).founding()).isEmpty();
  }

  @Test
  void aWitnessOpensNoPortsOfServices() {
    Config witness = with("flotilla { node.id = n3.witness, files.enabled = on, zookeeper.port = 2181, etcd.port = 2379 }");
    assertThat(NodeSettings.from(witness).servicePorts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1=h:1,n2.witness=h:2", "n1=h:1,n2=h:2,n3.witness=h:3,n4.witness=h:4"})
  void theFirstGroupsMustHaveTwoDataNodesBesideOneWitness(String nodes) {
    assertThatThrownBy(() -> NodeSettings.from(with("flotilla.cluster.initial-nodes = \"%s\"".formatted(nodes))))
        .hasMessageContaining("at most one witness");
  }

  @Test
  void theNumberOfGroupsCanBeConfigured() {
    assertThat(NodeSettings.from(with("flotilla.cluster.groups = 3")).founding()).containsOnlyKeys("meta", "g1", "g2", "g3");
  }

  @Test
  void aServerOnAllAddressesIsAdvertisedWithTheRemotingHost() {
    assertThat(NodeSettings.from(with("flotilla { insecure = on, remoting.host = 10.0.0.1, http.host = 0.0.0.0 }")).httpUrl())
        .isEqualTo("http://10.0.0.1:8080");
    assertThat(NodeSettings.from(with("flotilla { insecure = on, remoting.host = 10.0.0.1, http.host = 10.0.0.2 }")).httpUrl())
        .isEqualTo("http://10.0.0.2:8080");
  }

  @ParameterizedTest(name = "{0} = {1}: the message contains both and the rule, {2}")
  @CsvSource({
      "flotilla.node.id, N1, lower-case",
      "flotilla.node.id, .witness, lower-case",
      "flotilla.node.id, n1.witness.witness, lower-case",
      "flotilla.node.zone, c.witness, lower-case",
      "flotilla.cluster.groups, 0, from 1 to 512",
      "flotilla.cluster.groups, many, from 1 to 512",
      "flotilla.cluster.bootstrap, perhaps, on or off",
      "flotilla.cluster.initial-nodes, n1, a list",
      "flotilla.remoting.port, 70000, to 65535",
      "flotilla.http.port, 0, from 1",
      "flotilla.persistence.fsync, sometimes, always",
      "flotilla.raft.heartbeat-interval, soon, a positive duration",
      "flotilla.mapreduce.folders, '/a,b', absolute paths",
      "flotilla.kv.max-value-size, 0, from 1"})
  void anInvalidValueIsReportedWithItsKeyAndTheRule(String key, String value, String allowed) {
    assertThatThrownBy(() -> NodeSettings.from(with("%s = \"%s\"".formatted(key, value))))
        .hasMessageContaining(key).hasMessageContaining(value).hasMessageContaining(allowed);
  }

  @ParameterizedTest(name = "{0} does not fit into {1}")
  @CsvSource({
      "flotilla.kv.max-value-size = 2 MiB, flotilla.raft.max-command-size",
      "flotilla.raft.max-command-size = 8 MiB, pekko.remote.artery.advanced.maximum-large-frame-size",
      "'flotilla { kv.max-value-size = 2 MiB, raft.max-command-size = 3 MiB }', pekko.remote.artery.advanced.maximum-frame-size"})
  void aSizeLimitMustFitIntoTheMessages(String setting, String holder) {
    assertThatThrownBy(() -> NodeSettings.from(with(setting))).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(setting.contains("raft") && !setting.contains("kv") ? "flotilla.raft.max-command-size" : "flotilla.kv.max-value-size")
        .hasMessageContaining(holder);
  }

  @Test
  void largerFramesAllowLargerValues() {
    NodeSettings settings = NodeSettings.from(with("""
        flotilla { kv.max-value-size = 4 MiB, raft.max-command-size = 5 MiB }
        pekko.remote.artery.advanced { maximum-frame-size = 5 MiB, maximum-large-frame-size = 8 MiB }"""));
    assertThat(settings.kv().bounds().maxValueBytes()).isEqualTo(4 << 20);
  }

  @Test
  void anUnknownKeyIsRefused() {
    assertThatThrownBy(() -> NodeSettings.from(with("flotilla.raft.heartbeet-interval = 50 ms")))
        .hasMessageContaining("flotilla.raft.heartbeet-interval");
  }

  @ParameterizedTest(name = "{0} is refused without TLS")
  @CsvSource({"flotilla.remoting.host", "flotilla.http.host", "flotilla.mapreduce.shuffle.host"})
  void listeningBeyondLoopbackWithoutTlsMustBeAllowedExplicitly(String key) {
    String open = key + " = 0.0.0.0";
    assertThatThrownBy(() -> NodeSettings.from(with(open))).hasMessageContaining(key).hasMessageContaining("flotilla.insecure = on");
    assertThat(NodeSettings.from(with(open + "\nflotilla.insecure = on"))).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({"'', false", "access = on, true", "'http.host = 0.0.0.0, insecure = on', false",
      "'http { host = 0.0.0.0, tls { certificate = a, key = b } }', true",
      "'insecure = on, http.tls { certificate = a, key = b, client-ca = c }', true",
      "'etcd { port = 2379, tls { certificate = a, key = b, client-ca = c } }', true"})
  void accessControlIsOnBeyondLoopbackOrWithAClientCa(String settings, boolean isOn, @TempDir Path folder) throws IOException {
    Config config = with("flotilla { %s\n%s }".formatted(TestCertificate.keysIn(folder), settings));

    assertThat(NodeSettings.from(config).http().controlsAccess()).isEqualTo(isOn);
  }

  @Test
  void accessControlNeedsACertificateBetweenTheNodes() {
    assertThatThrownBy(() -> NodeSettings.from(with("flotilla.access = on")))
        .hasMessageContainingAll("flotilla.remoting.tls", "flotilla.insecure = on");
    assertThat(NodeSettings.from(with("flotilla { access = on, insecure = on }")).http().controlsAccess()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"evil.example:8080, false", "example.com, false", "10.0.0.1:8080, true", "a.Example.com., true", "logs.s3.test, true"})
  void anInsecureNodeOnAllAddressesServesOnlyKnownHosts(String host, boolean isServed) {
    HttpSettings http = NodeSettings.from(with("""
        flotilla { insecure = on, http { host = 0.0.0.0, allowed-hosts = "*.example.com" }, files { enabled = on, s3.domain = s3.test } }
        """)).http();
    assertThat(http.access().hosts().refusalOf(host).isEmpty()).isEqualTo(isServed);
  }

  @ParameterizedTest
  @CsvSource({"http", "etcd"})
  void aClientCaIsRefusedIfAccessControlIsOff(String block) {
    Config config = with("flotilla { access = off, etcd.port = 2379, %s.tls { certificate = a, key = b, client-ca = c } }".formatted(block));
    assertThatThrownBy(() -> NodeSettings.from(config)).hasMessageContainingAll("flotilla.access = off", block + ".tls.client-ca");
  }

  private static Config with(String more) {
    return ConfigFactory.parseString(more).withFallback(OPERATOR);
  }
}
