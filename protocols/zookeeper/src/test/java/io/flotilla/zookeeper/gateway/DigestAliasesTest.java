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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void aPartOfAMultiMayPassTheAclOfAnEarlierPart() {
    logIn("ann:secret");

    client.connection.onFrames(List.of(Client.frameOf(Opcode.MULTI, Bodies.multi(Stream.of("/a", "/a/b")
        .map(path -> new Bodies.Part(Opcode.CREATE, new CreateRequest(path, null, aclOf("ann:secret"), 0))).toList()))));
    gateway.runTasks();

    client.call(Opcode.GET_DATA, new GetDataRequest("/a/b", false));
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

  @ParameterizedTest
  @CsvSource({"20, 6", "0, 2000"})
  void aLoginBeyondTheLimitsLacksOnlyTheZnodesThatNeedAnAlias(int earlierLogins, int passwordBytes) {
    String login = "ann:" + "s".repeat(passwordBytes);
    gateway.connect().call(Opcode.CREATE, new CreateRequest("/a", null, aclOf(login), 0));
    IntStream.range(0, earlierLogins).forEach(number -> logIn("user" + number + ":secret"));
    logIn(login);

    client.call(Opcode.CREATE, new CreateRequest("/own", null, List.of(new ACL(Acl.ALL, new Id("auth", ""))), 0));
    assertThat(client.closeReason).isEmpty();
    client.call(Opcode.GET_DATA, new GetDataRequest("/own", false));
    assertThat(client.lastError()).isEqualTo(ErrorCode.OK.number());
    client.call(Opcode.GET_DATA, new GetDataRequest("/a", false));

    assertThat(client.lastError()).isEqualTo(ErrorCode.NO_AUTH.number());
    assertThat(client.closeReason).isEmpty();
    assertThat(gateway.refusals.toString()).contains("not of SHA-1");
  }

  /** An import checks neither the scheme nor the id of an ACL. */
  @Test
  void aUserWithoutAliasesHasOnePlaceholderThatMatchesNoAcl() {
    Credentials credentials = new Credentials(gateway.context.settings, client);
    credentials.onAuth(new Request.Auth("digest", ("ann:" + "s".repeat(2000)).getBytes(UTF_8)));

    assertThat(credentials.useAliases(List.of(new DigestForm("ann", 44), new DigestForm("ann", 88)))).isFalse();

    assertThat(credentials.caller().identities()).hasSize(2);
    Identity placeholder = credentials.caller().identities().getLast();
    assertThat(List.of(placeholder, new Identity(Identity.DIGEST, placeholder.id()))).noneMatch(credentials.caller()::is);
  }

  private void logIn(String login) {
    client.call(Opcode.AUTH, new AuthPacket(0, "digest", login.getBytes(UTF_8)));
  }

  private static List<ACL> aclOf(String login) {
    String user = login.substring(0, login.indexOf(':'));
    return List.of(new ACL(Acl.ALL, new Id("digest", DigestAliases.idOf("SHA3-256", user, login.getBytes(UTF_8)))));
  }
}
