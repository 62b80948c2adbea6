package io.flotilla.scenarios.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ClientInfo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ZooKeeper's Java client at a node with access control, TLS and SASL. */
@Tag("slow")
@Tag("zookeeper")
class TlsAndSaslTest {
  private static final String LOGIN = "TlsAndSaslTest ";

  @TempDir
  private static Path folder;
  private static OneNode node;

  private final List<ZooKeeper> clients = new ArrayList<>();

  /** The name of a section has the user and the password. Other tests use the section {@code Client}, which stays absent. */
  private static final class Logins extends Configuration {
    @Override
    public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
      String[] words = section.split(" ", -1);
      return !section.startsWith(LOGIN) ? null : new AppConfigurationEntry[] {new AppConfigurationEntry(
          "org.apache.zookeeper.server.auth.DigestLoginModule", LoginModuleControlFlag.REQUIRED, Map.of("username", words[1], "password", words[2]))};
    }
  }

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    Cli.Result made = Cli.run(new ProcessBuilder("sh", "-ec", """
        new="openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -nodes -days 365"
        for ca in ca other-ca; do $new -subj /CN=ca -keyout $ca.key -out $ca.pem -addext keyUsage=critical,keyCertSign; done
        $new -subj /CN=node -keyout node.key -out node.pem -CA ca.pem -CAkey ca.key -addext subjectAltName=IP:127.0.0.1,DNS:localhost
        $new -subj /O=Shop/CN=bob -keyout bob.key -out bob.pem -CA ca.pem -CAkey ca.key
        $new -subj /O=Shop/CN=bob -keyout forged.key -out forged.pem -CA other-ca.pem -CAkey other-ca.key
        for name in bob forged; do cat $name.key >> $name.pem; done
        """).directory(folder.toFile()));
    assertThat(made.status()).as(made.err()).isZero();
    Files.writeString(folder.resolve("users"), "alice:secret\r\nadmin:other\r\n");
    Configuration.setConfiguration(new Logins());
    node = new OneNode(folder, "flotilla.access=on", "flotilla.zookeeper.super-users=sasl:admin", file("sasl-users", "users"),
        file("tls.certificate", "node.pem"), file("tls.key", "node.key"), file("tls.client-ca", "ca.pem"));
  }

  private static String file(String key, String name) {
    return "flotilla.zookeeper.%s=%s".formatted(key, folder.resolve(name));
  }

  @AfterEach
  void disconnect() throws InterruptedException, IOException {
    for (ZooKeeper client : clients) {
      client.close();
    }
    node.disconnect();
    assertThat(node.log()).doesNotContain("ERROR", "secret");
  }

  @AfterAll
  static void stop() {
    Configuration.setConfiguration(null);
    node.close();
  }

  @Test
  void certificatesAndSaslAreIdentitiesForAcls() throws Exception {
    ZooKeeper bob = withCertificate("bob");
    ZooKeeper alice = withSasl("alice secret");
    ZooKeeper admin = withSasl("admin other");

    bob.create("/bob", new byte[1_000_000], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

    assertThat(bob.whoAmI()).extracting(ClientInfo::getAuthScheme, ClientInfo::getUser)
        .containsExactly(tuple("ip", "127.0.0.1"), tuple("x509", "CN=bob,O=Shop"));
    assertThat(alice.whoAmI()).extracting(ClientInfo::getAuthScheme, ClientInfo::getUser).contains(tuple("sasl", "alice"));
    assertThatThrownBy(() -> alice.getData("/bob", false, null)).isInstanceOf(KeeperException.NoAuthException.class);
    assertThat(bob.getData("/bob", false, null)).hasSize(1_000_000);
    assertThat(admin.getData("/bob", false, null)).hasSize(1_000_000);
    assertThat(node.cluster().nodes().get(OneNode.ID, "/metrics").body()).contains("flotilla_tls_certificate_expiry_seconds{port=\"zookeeper\"}");
  }

  @Test
  void theDigestOfAKnownUserAdmitsButGrantsNoIdentityOfSasl() throws Exception {
    withCertificate("bob").create("/private", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    ZooKeeper client = connect(tls());
    client.addAuthInfo("digest", "unknown:secret".getBytes(UTF_8));
    client.addAuthInfo("digest", "admin:other".getBytes(UTF_8));

    assertThat(client.whoAmI()).extracting(ClientInfo::getAuthScheme).containsOnly("ip", "digest");
    assertThatThrownBy(() -> client.getData("/private", false, null)).isInstanceOf(KeeperException.NoAuthException.class);
  }

  /** Only four digests of a connection are checked. */
  @ParameterizedTest
  @ValueSource(strings = {"alice:guess", "alice:other", "alice:", "a:1 a:2 a:3 a:4 alice:secret"})
  void aWrongDigestIsNotEnough(String digests) throws Exception {
    node.expectClose("not_authenticated", () -> {
      ZooKeeper client = connect(tls());
      Await.until("the client is connected, so it keeps the order", () -> client.getState().isConnected());
      List.of(digests.split(" ", -1)).forEach(digest -> client.addAuthInfo("digest", digest.getBytes(UTF_8)));

      assertThatThrownBy(() -> client.exists("/", false)).isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
    });
    node.awaitRefusal("alice", "only a digest");
  }

  @Test
  void aClientThatDoesNotAuthenticateInTimeIsClosed() throws Exception {
    node.expectClose("not_authenticated", () -> connect(tls()));
  }

  @Test
  void aWrongPasswordFails() throws Exception {
    node.expectClose("not_authenticated", () -> {
      ZooKeeper client = withSasl("alice guess");

      Await.until("the client gives up", () -> client.getState() == ZooKeeper.States.AUTH_FAILED);
    });
    node.awaitRefusal("alice", "password is wrong");
  }

  @Test
  void aCertificateOfAnotherAuthorityGetsNoSession() throws Exception {
    node.expectClose("not_authenticated", () -> withCertificate("forged"));

    assertThat(clients.getFirst().getSessionId()).isZero();
  }

  @Test
  void thePortAcceptsOnlyTls() throws Exception {
    node.expectClose("not_authenticated", () -> {
      RawClient plain = node.socket();
      plain.write(RawClient.framed(RawClient.handshake(0)));
    });
  }

  private ZooKeeper withCertificate(String name) throws IOException {
    ZKClientConfig config = tls();
    config.setProperty("zookeeper.ssl.keyStore.location", folder.resolve(name + ".pem").toString());
    return connect(config);
  }

  private ZooKeeper withSasl(String userAndPassword) throws IOException {
    ZKClientConfig config = tls();
    config.setProperty("zookeeper.fips-mode", "false");
    config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, LOGIN + userAndPassword);
    return connect(config);
  }

  private static ZKClientConfig tls() {
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
    config.setProperty("zookeeper.ssl.trustStore.location", folder.resolve("ca.pem").toString());
    return config;
  }

  private ZooKeeper connect(ZKClientConfig config) throws IOException {
    clients.add(new ZooKeeper(node.cluster().connectionString(), 40_000, _ -> {}, config));
    return clients.getLast();
  }
}
