package io.flotilla.client;

import static io.flotilla.client.FakeNode.SUCCEEDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeNode.Script;
import java.io.IOException;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One URL whose host has two addresses. {@link TrustTest} has the cases with TLS. */
class AddressesTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  @Test
  void connectSkipsAClosedAddress() throws IOException {
    FakeNode second = cluster.node(request -> request.reply(200, "{\"name\":\"app\"}"));
    cluster.refuseAt(second.otherAddress());

    Flotilla.at(second.urlWith("node.test")).connect().close();

    assertThat(second.requests.getFirst().headers().get("Host")).startsWith("node.test:");
  }

  static Stream<Named<Script>> faults() {
    return Stream.of(Named.of("silence", FakeNode.SILENT), Named.of("no answer", FakeNode.HANGS_UP),
        Named.of("503", FakeNode.refuses(503)));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aWriteLeavesAnAddressWhoseNodeFails(Script fault) {
    FakeNode second = cluster.node(SUCCEEDS);
    cluster.closeLater(new FakeNode(ServerSocketFactory.getDefault(), second.otherAddress(), fault));

    assertThat(cluster.client(second.urlWith("node.test")).put("k", "v").revision()).isEqualTo(7);
  }
}
