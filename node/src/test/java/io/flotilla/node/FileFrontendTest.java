package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that join the file store's block with the rest of a node's settings. Nothing is opened. */
class FileFrontendTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      http.host = 0.0.0.0                    | flotilla.http.host = 0.0.0.0: must be a loopback address
      http { enabled = off, host = 0.0.0.0 } | flotilla.http.host = 0.0.0.0: must be a loopback address
      remoting.bind-host = 0.0.0.0           | flotilla.remoting.bind-host = 0.0.0.0: must be a loopback address
      files.chunks.port = 70000              | flotilla.files.chunks.port = 70000
      files.enabled = perhaps                | flotilla.files.enabled
      """)
  void aNodeRefusesAnOpenDoorAndWrongValues(String block, String message) {
    assertThatThrownBy(() -> portsWith(block)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      files.enabled = off                         | ''
      files.chunks.port = 7400                    | 127.0.0.1:9000 127.0.0.1:7400
      insecure = on, http.host = 0.0.0.0          | 0.0.0.0:9000 127.0.0.1:0
      insecure = on, remoting.bind-host = 0.0.0.0 | 127.0.0.1:9000 0.0.0.0:0
      """)
  void thePortsListenBesideThoseOfHttpAndRemoting(String block, String ports) {
    assertThat(portsWith(block)).isEqualTo(ports);
  }

  private static String portsWith(String block) {
    NodeSettings node = NodeSettings.from(ConfigFactory.parseString("""
        flotilla { node.id = n1, persistence.directory = /data/n1, files.enabled = on, mapreduce.enabled = off }
        flotilla { cluster.initial-nodes = [{ id = n1, host = 127.0.0.1, port = 7355 }], %s }
        """.formatted(block)));
    return node.servicePorts().stream().map(port -> port.host() + ":" + port.number()).collect(Collectors.joining(" "));
  }
}
