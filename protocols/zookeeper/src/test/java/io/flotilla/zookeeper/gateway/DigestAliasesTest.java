package io.flotilla.zookeeper.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.zookeeper.gateway.LocalGateway.Client;
import io.flotilla.zookeeper.tree.DigestForm;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Opcode;
import io.flotilla.zookeeper.wire.Request;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.Test;

class DigestAliasesTest {
  private final LocalGateway gateway = new LocalGateway();
  private final Client client = gateway.connect();

  @Test
  void aRequestMayPassTheAclThatItsOwnBatchHasSet() {
    logIn("ann:secret");

    client.connection.onFrames(Stream.of("/a", "/a/b")
        .map(path -> Client.frameOf(Opcode.CREATE, Bodies.of(new CreateRequest(path, null, aclOf("ann:secret"), 0)))).toList());
    gateway.runTasks();

    assertThat(client.frames).hasSize(4);
    assertThat(client.lastError()).isEqualTo(ErrorCode.OK.number());
  }

  @Test
  void aCallerHasOnlyTheAliasesThatTheTreeHasAskedFor() {
    Credentials credentials = new Credentials(gateway.context.settings, client);
    Stream.of("ann:secret", "bob:secret").forEach(login -> credentials.onAuth(new Request.Auth("digest", login.getBytes(UTF_8))));
    assertThat(credentials.caller().identities()).hasSize(2);

    assertThat(credentials.useAliases(List.of(new DigestForm("ann", 44)))).isTrue();

    assertThat(credentials.caller().identities()).map(Identity::user).hasSize(5).filteredOn(user -> user.startsWith("bob")).hasSize(1);
  }

  @Test
  void aLoginBeyondTheLimitIsRefusedIfItNeedsAnAlias() {
    gateway.connect().call(Opcode.CREATE, new CreateRequest("/a", null, aclOf("user20:secret"), 0));
    IntStream.range(0, 20).forEach(number -> logIn("user" + number + ":secret"));
    client.call(Opcode.EXISTS, new GetDataRequest("/", false));
    assertThat(client.closeReason).isEmpty();

    logIn("user20:secret");
    client.call(Opcode.EXISTS, new GetDataRequest("/", false));

    assertThat(client.closeReason).contains(CloseReason.NOT_AUTHENTICATED);
    assertThat(gateway.refusals.toString()).contains("not of SHA-1");
  }

  private void logIn(String login) {
    client.call(Opcode.AUTH, new AuthPacket(0, "digest", login.getBytes(UTF_8)));
  }

  private static List<ACL> aclOf(String login) {
    String user = login.substring(0, login.indexOf(':'));
    return List.of(new ACL(Acl.ALL, new Id("digest", DigestAliases.idOf("SHA3-256", user, login.getBytes(UTF_8)))));
  }
}
