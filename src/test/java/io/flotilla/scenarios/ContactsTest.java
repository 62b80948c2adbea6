package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.client.KvClients;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster client whose contact is spelled differently from the node's own address, 127.0.0.1. */
@Tag("slow")
@Tag("clients")
class ContactsTest {
  @TempDir
  static Path folder;
  private static LocalCluster cluster;

  @BeforeAll
  static void start() {
    cluster = LocalCluster.start(folder.resolve("data"), 1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost", "LocalHost"})
  void theClientFindsTheCertificateAndTheNodeDoesNotWarn(String host) {
    String contact = cluster.contacts().getFirst().replace("127.0.0.1", host);
    Map<String, String> settings = Map.of("flotilla.remoting.local-cluster", cluster.folder().toString());

    try (KvClient client = KvClients.connect(List.of(contact), ConfigFactory.parseMap(settings))) {
      Await.until("the client writes", () -> client.put("key", new byte[1]).toCompletableFuture().join() instanceof KvReply.Written);
    }

    assertThat(cluster.folder().resolve("logs/n1.log")).content().doesNotContain("Dropping Handshake");
  }
}
