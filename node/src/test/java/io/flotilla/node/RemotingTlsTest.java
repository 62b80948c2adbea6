package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.shuffle.SegmentServer;
import io.flotilla.mapreduce.shuffle.Shuffle;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes must communicate over TLS, and only with nodes that have a trusted certificate. */
class RemotingTlsTest {
  private static final Duration A_WHILE = Duration.ofSeconds(2);
  private static final int PATIENCE_MILLIS = 60_000;

  @TempDir
  private Path folder;

  @Test
  void aNodeReceivesMessagesOnlyFromNodesThatItTrusts() throws IOException, InterruptedException {
    Authority authority = Authority.create(folder);
    ActorTestKit n1 = node(authority.issue("n1", "flotilla-node"), authority);
    ActorTestKit n2 = node(authority.issue("n2", "flotilla-node"), authority);
    ActorTestKit stranger = node(Authority.create(folder.resolve("other")).issue("n3", "flotilla-node"), authority);
    try {
      TestProbe<String> ear = n1.createTestProbe(String.class);
      String address = ActorRefResolver.get(n1.system()).toSerializationFormat(ear.getRef());
      from(stranger, address).tell("from a stranger");
      from(n2, address).tell("from n2");
      assertThat(ear.receiveMessage()).isEqualTo("from n2");
      ear.expectNoMessage(A_WHILE);
      // This client trusts the node, and has a certificate of the same authority.
      try (Socket client = new TlsFiles(authority.issue("alice", "client")).context().getSocketFactory()
          .createSocket("localhost", n1.system().address().getPort().orElseThrow())) {
        client.setSoTimeout(PATIENCE_MILLIS);
        assertThatThrownBy(() -> new DataInputStream(client.getInputStream()).readByte()).isNotInstanceOf(SocketTimeoutException.class);
      }
    } finally {
      // Stops the reconnecting node first, because a new connection can prevent the receiving node from stopping.
      stranger.shutdownTestKit();
      n2.shutdownTestKit();
      n1.shutdownTestKit();
    }
  }

  @ParameterizedTest
  @CsvSource({"flotilla-node, no output of job", "client, is not a node"})
  void mapOutputIsFetchedOnlyFromNodes(String serverName, String reason) throws IOException, InterruptedException {
    Authority authority = Authority.create(folder);
    TlsSettings own = new TlsSettings(authority.issue("n1", "flotilla-node").certificate(), "never read", authority.certificate(), true);
    WorkFolder work = new WorkFolder(folder.resolve("work"));
    try (SegmentServer server = SegmentServer.start(work, "127.0.0.1", 0, Optional.of(new TlsFiles(authority.issue("n2", serverName))));
        Shuffle shuffle = new Shuffle(work, "n1", 0, folder, Optional.of(own), DiskFloor.NONE)) {
      shuffle.fetch(List.of(new MapOutput(new AttemptId(new TaskId("job", TaskId.Phase.MAP, 0), 1), "n2", "127.0.0.1", server.port(),
          MapOutput.secretOf("job", server.secret()))), () -> { });

      assertThat(shuffle.lost().get(0)).contains(reason);
    }
  }

  @Test
  void withAPeerNameAnotherSharedNameDoesNotCount() throws IOException, InterruptedException {
    Authority authority = Authority.create(folder);
    TlsSettings ofShop = authority.issue("shop", "flotilla-api,DNS:*.shop.svc");
    ActorTestKit n1 = node(ofShop, authority, "*.shop.svc");
    ActorTestKit n2 = node(ofShop, authority);
    ActorTestKit ofBank = node(authority.issue("bank", "flotilla-api,DNS:*.bank.svc"), authority);
    try {
      TestProbe<String> ear = n1.createTestProbe(String.class);
      String address = ActorRefResolver.get(n1.system()).toSerializationFormat(ear.getRef());
      from(ofBank, address).tell("from another cluster");
      from(n2, address).tell("from n2");

      assertThat(ear.receiveMessage()).isEqualTo("from n2");
      ear.expectNoMessage(A_WHILE);
    } finally {
      List.of(ofBank, n2, n1).forEach(ActorTestKit::shutdownTestKit);
    }
  }

  @ParameterizedTest
  @CsvSource({"other", "localhost", "n1.shop.svc"})
  void thePeerNameMustBeInTheOwnCertificate(String name) throws IOException, InterruptedException {
    Authority authority = Authority.create(folder);
    TlsSettings files = authority.issue("n1", "*.shop.svc");

    assertThatThrownBy(() -> node(files, authority, name))
        .hasMessageContaining("flotilla.remoting.tls.peer-name = %s: must be one of its DNS names [*.shop.svc]", name);
  }

  private static ActorRef<String> from(ActorTestKit node, String address) {
    return ActorRefResolver.get(node.system()).resolveActorRef(address);
  }

  private static ActorTestKit node(TlsSettings files, Authority trusted) {
    return node(files, trusted, "");
  }

  private static ActorTestKit node(TlsSettings files, Authority trusted, String peerName) {
    Config base = ConfigFactory.parseString("""
        flotilla.remoting { host = "127.0.0.1", port = 0
          tls { certificate = "%s", key = "%s", ca = "%s", peer-name = "%s" } }
        pekko.loglevel = OFF
        """.formatted(files.certificate(), files.key(), trusted.certificate(), peerName))
        .withFallback(ConfigFactory.parseResources("flotilla-node.conf"))
        .withFallback(ConfigFactory.load());
    return ActorTestKit.create(NodeSettings.SYSTEM, RemotingConfig.of(base).withFallback(base));
  }
}
