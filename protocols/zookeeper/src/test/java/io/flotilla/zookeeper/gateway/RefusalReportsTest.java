package io.flotilla.zookeeper.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.zookeeper.gateway.LocalGateway.Client;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.Bodies.Part;
import io.flotilla.zookeeper.wire.Opcode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each refusal is reported once, with the user and the setting. */
class RefusalReportsTest {
  private static final String SECRET = "s3cret";
  private static final List<ACL> ONLY_BOB = List.of(new ACL(Acl.ALL, new Id("sasl", "bob")));

  private final LocalGateway gateway = new LocalGateway();

  @Test
  void ordinaryErrorsAreNoRefusals() {
    Client client = gateway.connect();
    client.call(Opcode.GET_DATA, new GetDataRequest("/missing", false));
    client.call(Opcode.CREATE, new CreateRequest("/zookeeper", null, Bodies.OPEN, 0));
    client.call(Opcode.CREATE, new CreateRequest("malformed", null, Bodies.OPEN, 0));
    client.call(Opcode.MULTI, Bodies.multi(List.of(create("/a"), create("/a"), create("/b"))));
    client.call(Opcode.MULTI, Bodies.multi(List.of(create("/a"))));
    client.call(Opcode.MULTI, Bodies.multi(List.of()));
    client.call(Opcode.MULTI_READ, Bodies.multi(List.of(read(Opcode.GET_DATA, "/missing"))));
    client.call(Opcode.CLOSE_SESSION, new byte[0]);

    assertThat(gateway.refusals).isEmpty();
  }

  /** A credential without a colon could be a password. */
  @ParameterizedTest
  @CsvSource({"ann:" + SECRET + ", ann", SECRET + ", ''"})
  void aDigestAloneOnAProtectedPort(String credential, String user) {
    LocalGateway guarded = new LocalGateway(true);
    Client client = guarded.connect();
    client.call(Opcode.AUTH, new AuthPacket(0, "digest", credential.getBytes(UTF_8)));
    client.call(Opcode.EXISTS, new GetDataRequest("/", false));

    expect(guarded, Refusal.Kind.CREDENTIALS, user, "only a digest", "sasl-users");
  }

  @Test
  void noLoginInTime() {
    LocalGateway guarded = new LocalGateway(true);
    Client client = guarded.connect();
    guarded.nanos += Duration.ofSeconds(6).toNanos();
    client.connection.onTick();

    expect(guarded, Refusal.Kind.CREDENTIALS, "", "has not authenticated", "sasl-users");
  }

  @ParameterizedTest
  @CsvSource({"x509, 1, CREDENTIALS, no certificate, tls.client-ca", "oauth, 1, UNSUPPORTED, scheme oauth, ''",
      "digest, 2000, LIMIT, identities, ''"})
  void aFailedAuth(String scheme, int copies, Refusal.Kind kind, String reason, String setting) {
    gateway.connect().call(Opcode.AUTH, new AuthPacket(0, scheme, SECRET.repeat(copies).getBytes(UTF_8)));

    expect(gateway, kind, "", reason, setting);
  }

  @Test
  void aWrongSaslPassword() {
    gateway.saslStep = new ClientSocket.SaslStep.Failed("ann", RefusalCauses.WRONG_SASL_PASSWORD);
    gateway.connect().call(Opcode.SASL, new GetSASLRequest(SECRET.getBytes(UTF_8)));

    expect(gateway, Refusal.Kind.CREDENTIALS, "ann", "password is wrong", "sasl-users");
  }

  @Test
  void anAclDeniesARequestOrAPartOfOne() {
    Client client = gateway.connect();
    gateway.saslStep = new ClientSocket.SaslStep.Authenticated(new byte[0], "ann");
    client.call(Opcode.SASL, new GetSASLRequest(new byte[0]));
    client.call(Opcode.CREATE, new CreateRequest("/bob", SECRET.getBytes(UTF_8), ONLY_BOB, 0));
    client.call(Opcode.CREATE, new CreateRequest("/null", null, Bodies.OPEN, 0));

    client.call(Opcode.GET_DATA, new GetDataRequest("/bob", false));
    expect(gateway, Refusal.Kind.PERMISSION, "ann", "getData of /bob", "");
    client.call(Opcode.MULTI, Bodies.multi(List.of(create("/a"), create("/bob/a"), create("/b"))));
    expect(gateway, Refusal.Kind.PERMISSION, "ann", "multi of /bob/a", "");
    client.call(Opcode.MULTI_READ, Bodies.multi(List.of(read(Opcode.GET_DATA, "/null"), read(Opcode.GET_CHILDREN, "/"),
        read(Opcode.GET_DATA, "/missing"), read(Opcode.GET_DATA, "/"), read(Opcode.GET_CHILDREN, "/bob"))));
    expect(gateway, Refusal.Kind.PERMISSION, "ann", "multiRead of /bob", "");
  }

  @Test
  void anAclOfAnUnknownScheme() {
    gateway.connect().call(Opcode.CREATE, new CreateRequest("/a", null, List.of(new ACL(Acl.ALL, new Id("oauth", SECRET))), 0));

    expect(gateway, Refusal.Kind.UNSUPPORTED, "", "the ACL in create of /a", "");
  }

  @Test
  void aQuotaAndAFullGroupHaveDifferentCauses() {
    Client client = gateway.connect();
    byte[] limits = "count=-1,bytes=-1=;countHardLimit=1".getBytes(UTF_8);
    client.call(Opcode.MULTI, Bodies.multi(List.of(create("/a"), create("/zookeeper/quota/a"),
        new Part(Opcode.CREATE, new CreateRequest("/zookeeper/quota/a/zookeeper_limits", limits, Bodies.OPEN, 0)),
        create("/zookeeper/quota/a/zookeeper_stats"))));

    client.call(Opcode.CREATE, create("/a/b").request());
    expect(gateway, Refusal.Kind.LIMIT, "", "create of /a/b", "enforce-quotas");
    client.call(Opcode.MULTI, Bodies.multi(List.of(create("/b"), create("/a/c"))));
    expect(gateway, Refusal.Kind.LIMIT, "", "multi of /a/c", "enforce-quotas");

    gateway.isFull = true;
    client.call(Opcode.CREATE, create("/b").request());
    assertThat(gateway.refusals).map(Refusal::setting).containsExactly("flotilla.raft.max-state-size");
  }

  @Test
  void theAnswerToAWriteIsTooLarge() {
    Part setData = new Part(Opcode.SET_DATA, new SetDataRequest("/", null, -1));
    gateway.connect().call(Opcode.MULTI, Bodies.multi(Collections.nCopies(14_000, setData)));

    expect(gateway, Refusal.Kind.LIMIT, "", "not applied", "max-frame-size");
  }

  @Test
  void tooManySessions() {
    IntStream.rangeClosed(0, LocalGateway.MAX_SESSIONS).forEach(_ -> gateway.connect());

    expect(gateway, Refusal.Kind.LIMIT, "", "too many sessions", "max-sessions");
  }

  @Test
  void tooManyWatches() {
    Client client = gateway.connect();
    IntStream.rangeClosed(0, LocalGateway.MAX_WATCHES).forEach(i -> client.call(Opcode.EXISTS, new GetDataRequest("/" + i, true)));

    expect(gateway, Refusal.Kind.LIMIT, "", "too many watches", "max-watches");
  }

  @Test
  void anImportHasClosedTheTree() {
    var _ = gateway.apply(new TreeCommand.BeginImport(1, 0, 1));
    gateway.connect();

    expect(gateway, Refusal.Kind.UNSUPPORTED, "", "zk give-up", "");
  }

  @Test
  void requestsThatThePortDoesNotServe() {
    Client client = gateway.connect();

    client.call(Opcode.RECONFIG, new ReconfigRequest(null, "1", null, -1));
    expect(gateway, Refusal.Kind.UNSUPPORTED, "", "reconfig", "");
    client.call(Opcode.SET_DATA, SECRET.getBytes(UTF_8));
    expect(gateway, Refusal.Kind.UNSUPPORTED, "", "setData cannot be decoded", "");
    client.call(Opcode.CHECK, new byte[0]);
    expect(gateway, Refusal.Kind.UNSUPPORTED, "", "opcode 13", "");
    gateway.connect().connection.onFrames(List.of(new byte[1]));
    expect(gateway, Refusal.Kind.UNSUPPORTED, "", "protocol", "");
  }

  private static void expect(LocalGateway gateway, Refusal.Kind kind, String user, String reason, String setting) {
    assertThat(gateway.refusals).hasSize(1);
    Refusal refusal = gateway.refusals.removeFirst();
    assertThat(refusal.reason()).contains(reason).doesNotContain(SECRET, "%");
    assertThat(refusal).isEqualTo(new Refusal(ClientPort.ZOOKEEPER, kind, ClientAddress.UNKNOWN, user, refusal.reason(),
        setting.isEmpty() ? "" : "flotilla.zookeeper." + setting));
  }

  private static Part create(String path) {
    return new Part(Opcode.CREATE, new CreateRequest(path, null, Bodies.OPEN, 0));
  }

  private static Part read(Opcode opcode, String path) {
    return new Part(opcode, new GetDataRequest(path, false));
  }
}
