package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.mapreduce.job.MapReduceSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The addresses on which a node listens, and those that it advertises. No test opens a port. */
class AddressesTest {
  @TempDir
  private Path folder;

  /** For keys that turn access control on. */
  private NodeSettings readWithCertificate(String keys) throws IOException {
    return read(keys + ", " + TestCertificate.keysIn(folder));
  }

  private static NodeSettings read(String keys) {
    return NodeSettings.from(
        ConfigFactory.parseString("flotilla { node.id = n1, persistence.directory = data, %s }".formatted(keys)));
  }

  @Test
  void remotingListensOnItsBindAddressAndAdvertisesTheOther() {
    NodeSettings settings = read("insecure = on, remoting { host = 10.0.0.1, port = 1, bind-host = 0.0.0.0, bind-port = 2 }");
    Config artery = settings.config().getConfig("pekko.remote.artery");

    assertThat(settings.self().address()).isEqualTo("10.0.0.1:1");
    assertThat(artery.getString("canonical.hostname") + ":" + artery.getInt("canonical.port")).isEqualTo("10.0.0.1:1");
    assertThat(artery.getString("bind.hostname") + ":" + artery.getInt("bind.port")).isEqualTo("0.0.0.0:2");
  }

  @Test
  void linksListenWhereRemotingDoesAndTheirPortIsChecked() throws UnknownHostException {
    NodeSettings settings =
        read("insecure = on, remoting { host = 10.0.0.1, bind-host = \"<getHostAddress>\" }, links { port = 1, bind-port = 2 }");

    assertThat(settings.ports()).filteredOn(port -> port.purpose().equals("links")).extracting(Port::host, Port::number)
        .containsExactly(tuple(InetAddress.getLocalHost().getHostAddress(), 2));
    assertThat(read("links { enabled = off, port = 1 }").links()).isEmpty();
    assertThatThrownBy(() -> read("links.port = 70000")).hasMessageStartingWith("flotilla.links.port = 70000");
    assertThatThrownBy(() -> read("loops.count = 0")).hasMessageStartingWith("flotilla.loops.count = 0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"remoting", "mapreduce.shuffle"})
  void theRuleOfLoopbackJudgesTheBindAddress(String block) throws IOException {
    assertThat(readWithCertificate(block + " { host = 10.0.0.1, bind-host = 127.0.0.1 }").ports())
        .allMatch(port -> port.host().equals("127.0.0.1"));
    assertThatThrownBy(() -> read(block + ".bind-host = 0.0.0.0"))
        .hasMessageStartingWith("flotilla.%s.bind-host = 0.0.0.0: must be a loopback address", block);
  }

  @ParameterizedTest
  @CsvSource({"remoting, 0.0.0.0", "remoting, ::", "remoting, [::]", "mapreduce.shuffle, 0.0.0.0", "mapreduce.shuffle, ::"})
  void aWildcardIsNotAdvertised(String block, String host) {
    assertThatThrownBy(() -> read("insecure = on, %s { host = \"%s\", bind-host = 0.0.0.0 }".formatted(block, host)))
        .hasMessage("flotilla.%s.host = %s: must be an address at which the other nodes reach this node", block, host);
  }

  @ParameterizedTest
  @CsvSource({"host = 0.0.0.0, 10.0.0.1, 0.0.0.0", "host = 10.0.0.2, 10.0.0.2, 10.0.0.2",
      "'host = 10.0.0.2, bind-host = 0.0.0.0', 10.0.0.2, 0.0.0.0"})
  void mapOutputIsAdvertisedWithAnAddressThatOthersCanUse(String keys, String advertised, String bound) {
    NodeSettings node = read("insecure = on, remoting.host = 10.0.0.1, mapreduce.shuffle { %s }".formatted(keys));
    MapReduceSettings settings = MapReduceSettings.from(AdvertisedAddresses.withShuffleHost(node.config()));

    assertThat(settings.shuffleHost()).isEqualTo(advertised);
    assertThat(node.servicePorts()).extracting(Port::host).containsExactly(bound);
  }

  @ParameterizedTest
  @CsvSource({"0.0.0.0, 10.0.0.1:2181", "::, 10.0.0.1:2181", "127.0.0.1, 127.0.0.1:2181", "fd00::2, [fd00::2]:2181"})
  void aServicesPortIsAdvertisedWithAnAddressThatClientsCanUse(String host, String advertised) {
    NodeSettings node = read("insecure = on, remoting.host = 10.0.0.1");

    assertThat(AdvertisedAddresses.ofPort(host, 2181, node.self())).isEqualTo(advertised);
  }

  @ParameterizedTest
  @CsvSource({"https://10.0.0.1, https://10.0.0.1, true", "http://127.0.0.1:9000/, http://127.0.0.1:9000, false",
      "http://[::1]:1, http://[::1]:1, false"})
  void anAdvertisedUrlBeyondLoopbackTurnsAccessControlOn(String given, String advertised, boolean controlsAccess) throws IOException {
    NodeSettings settings = readWithCertificate("http.advertised-url = \"%s\"".formatted(given));

    assertThat(settings.httpUrl()).isEqualTo(advertised);
    assertThat(settings.http().controlsAccess()).isEqualTo(controlsAccess);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1:8080", "ftp://n1", "http://", "http://:1", "http://0.0.0.0:8080", "http://[::]:1", "http://n1/store",
      "http://n1?a", "http://n1:0", "http://n1:70000", "http://n 1", "http://bob:swordfish@n1"})
  void anAdvertisedUrlHasOnlyAHostAndAPort(String url) {
    assertThatThrownBy(() -> read("http.advertised-url = \"%s\"".formatted(url)))
        .hasMessageStartingWith("flotilla.http.advertised-url = ").hasMessageNotContaining("swordfish");
  }
}
