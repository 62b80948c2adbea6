package io.flotilla.scenarios.zookeeper.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.security.auth.module.Krb5LoginModule;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.zookeeper.socket.Kerberos;
import io.flotilla.zookeeper.socket.PrincipalNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.kerby.kerberos.kerb.KrbCodec;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.common.EncryptionUtil;
import org.apache.kerby.kerberos.kerb.keytab.Keytab;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.apache.kerby.kerberos.kerb.type.KerberosTime;
import org.apache.kerby.kerberos.kerb.type.base.EncryptionKey;
import org.apache.kerby.kerberos.kerb.type.base.KeyUsage;
import org.apache.kerby.kerberos.kerb.type.base.PrincipalName;
import org.apache.kerby.kerberos.kerb.type.ticket.EncTicketPart;
import org.apache.kerby.kerberos.kerb.type.ticket.Ticket;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.server.auth.KerberosName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients with tickets from Apache Kerby's KDC, at a node with access control. Its rule maps only ann and hbase. */
@Tag("slow")
@Tag("zookeeper")
class KerberosTest {
  private static final String REALM = "@EXAMPLE.COM";
  private static final String SERVICE = "zookeeper/localhost" + REALM;
  private static final String LOGIN = "KerberosTest ";
  private static final String RULES_PROPERTY = "zookeeper.security.auth_to_local";

  @TempDir
  private static Path folder;
  private static SimpleKdcServer kdc;
  private static OneNode node;

  /** The name of a section has the principal. */
  private static final class Logins extends Configuration {
    @Override
    public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
      return !section.startsWith(LOGIN) ? null : new AppConfigurationEntry[] {new AppConfigurationEntry(
          "com.sun.security.auth.module.Krb5LoginModule", LoginModuleControlFlag.REQUIRED, Map.of("useKeyTab", "true", "keyTab",
          folder.resolve("all.keytab").toString(), "principal", section.substring(LOGIN.length()) + REALM, "refreshKrb5Config", "true"))};
    }
  }

  @BeforeAll
  static void start() throws KrbException {
    kdc = new SimpleKdcServer();
    kdc.setWorkDir(folder.toFile());
    kdc.setKdcHost("127.0.0.1");
    kdc.setAllowUdp(false);
    kdc.setKdcTcpPort(LocalCluster.freePorts(1));
    kdc.init();
    kdc.start();
    kdc.createAndExportPrincipals(folder.resolve("all.keytab").toFile(), SERVICE, "zookeeper/elsewhere", "ann", "hbase/h1", "mallory");
    Configuration.setConfiguration(new Logins());
    node = new OneNode(folder, "flotilla.access=on", "flotilla.zookeeper.kerberos.keytab=" + folder.resolve("all.keytab"),
        "flotilla.zookeeper.kerberos.principal=" + SERVICE, "flotilla.zookeeper.kerberos.remove-host=on",
        "flotilla.zookeeper.kerberos.auth-to-local=RULE:[1:$1](ann)RULE:[2:$1](hbase)");
  }

  @AfterAll
  static void stop() throws KrbException {
    Configuration.setConfiguration(null);
    node.close();
    kdc.stop();
  }

  @Test
  void theJavaClientGetsTheIdentityOfItsPrincipal() throws Exception {
    ZooKeeper hbase = connect("hbase/h1");
    ZooKeeper ann = connect("ann");
    try {
      hbase.create("/hbase", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

      assertThat(hbase.getACL("/hbase", null).getFirst().getId()).isEqualTo(new Id("sasl", "hbase" + REALM));
      assertThatThrownBy(() -> ann.getData("/hbase", false, null)).isInstanceOf(KeeperException.NoAuthException.class);
    } finally {
      hbase.close();
      ann.close();
    }
  }

  /** The KDC has given this JVM a krb5.conf. Krb5LoginModule reads the keytab for ZooKeeper's server. */
  @Test
  void aPrincipalWithoutARealmIsAcceptedAsInAJaasFile() throws LoginException {
    String keytab = folder.resolve("all.keytab").toString();
    Subject server = new Subject();
    Krb5LoginModule jaas = new Krb5LoginModule();
    jaas.initialize(server, null, new HashMap<>(), Map.of("useKeyTab", "true", "storeKey", "true", "keyTab", keytab,
        "principal", "zookeeper/localhost", "refreshKrb5Config", "true"));
    assertThat(jaas.login() && jaas.commit()).isTrue();
    assertThat(server.getPrincipals()).map(Principal::getName).containsExactly(SERVICE);

    Config settings = ConfigFactory.parseMap(Map.of("k.keytab", keytab, "k.principal", "zookeeper/localhost",
        "k.auth-to-local", "DEFAULT", "k.remove-host", "off", "k.remove-realm", "off"));
    assertThat(Kerberos.from(settings, "k")).isPresent();
  }

  @Test
  void rulesGiveTheSameNamesAsInZooKeeper() throws IOException {
    Random random = new Random(1);
    List<String> pieces = List.of("DEFAULT", "RULE:[1:$1]", "RULE:[1:$1@$0](.*@ONE.TEST)s/@.*//", "RULE:[2:$1@$0](.*@ONE.TEST)s/@.*//",
        "RULE:[2:$1;$2](hbase;h.)s/;/-/g", "RULE:[1:$1](ann)", "RULE:[02:x$2]s/(h)/$1$1/", "RULE:[2:$1/$2]", "RULE:[3:$3]", "RULE:[0:x]");
    try {
      for (int round = 0; round < 500; round++) {
        String rules = random.ints(1 + random.nextInt(4), 0, pieces.size())
            .mapToObj(index -> pieces.get(index) + List.of("", " ", "\n\t").get(random.nextInt(3))).collect(Collectors.joining());
        System.setProperty(RULES_PROPERTY, rules);
        KerberosName.setConfiguration();
        for (String principal : List.of("ann" + REALM, "bob@ONE.TEST", "hbase/h1" + REALM, "rm/h2@ONE.TEST", "ann@OTHER")) {
          KerberosName real = new KerberosName(principal);
          PrincipalNames names = new PrincipalNames(PrincipalNames.rulesIn("rules", rules), real.getDefaultRealm(), true, true);
          assertThat(names.nameOf(principal)).as("%s by %s", principal, rules).isEqualTo(shortNameOf(real));
        }
      }
    } finally {
      System.clearProperty(RULES_PROPERTY);
      KerberosName.setConfiguration();
    }
  }

  private static Optional<String> shortNameOf(KerberosName name) throws IOException {
    try {
      return Optional.of(name.getShortName());
    } catch (KerberosName.NoMatchingRule _) {
      return Optional.empty();
    }
  }

  @Test
  void aPrincipalWithoutARuleIsRefused() throws Exception {
    ZooKeeper stranger = connect("mallory");
    try {
      assertThatThrownBy(() -> stranger.exists("/", false)).isInstanceOf(KeeperException.class);
    } finally {
      stranger.close();
    }

    node.awaitRefusal("mallory" + REALM, "no rule maps", "auth-to-local");
  }

  @Test
  void aClientCannotActForAnotherPrincipal() throws Exception {
    assertThat(logsIn(subjectOf("mallory"), "ann" + REALM, "localhost", token -> token)).isFalse();
    node.awaitRefusal("mallory" + REALM, "authorization id");
  }

  /** The keytab has the key of that service too. */
  @Test
  void aTicketForAnotherServiceOrWithAChangedByteIsRefused() throws Exception {
    assertThat(logsIn(subjectOf("ann"), null, "elsewhere", token -> token)).isFalse();
    assertThat(logsIn(subjectOf("ann"), null, "localhost", token -> {
      token[token.length / 2] ^= 1;
      return token;
    })).isFalse();
  }

  /** Each pair opens a sequence without a length, and two zeros close it. */
  @ParameterizedTest
  @ValueSource(ints = {2_000, 250_000})
  void aDeeplyNestedTokenIsRefusedUnread(int depth) throws IOException {
    byte[] token = HexFormat.of().parseHex("6001" + "3080".repeat(depth) + "0000".repeat(depth));

    assertThat(send(node.session(), token)).isEmpty();
    node.awaitRefusal("too large or too deeply nested");
  }

  @Test
  void aRecordedTokenIsRefused() throws Exception {
    List<byte[]> recorded = new ArrayList<>();
    assertThat(logsIn(subjectOf("ann"), null, "localhost", token -> recorded.add(token) ? token : null)).isTrue();

    assertThat(send(node.session(), recorded.getFirst())).isEmpty();
    node.awaitRefusal("repeats an earlier one");
  }

  @Test
  void anExpiredTicketIsRefused() throws Exception {
    Subject ann = subjectOf("ann");
    assertThat(logsIn(ann, null, "localhost", token -> token)).isTrue();
    KerberosTicket valid = ann.getPrivateCredentials(KerberosTicket.class).stream()
        .filter(ticket -> ticket.getServer().getName().equals(SERVICE)).findFirst().orElseThrow();
    ann.getPrivateCredentials().remove(valid);
    ann.getPrivateCredentials().add(expired(valid));

    assertThat(logsIn(ann, null, "localhost", token -> token)).isFalse();
    node.awaitRefusal("it has expired");
  }

  /** Only the part that the node decrypts has ended an hour ago. Otherwise the client would fetch a new ticket. */
  private static KerberosTicket expired(KerberosTicket valid) throws IOException, KrbException {
    Ticket issued = KrbCodec.decode(valid.getEncoded(), Ticket.class);
    EncryptionKey key = Keytab.loadKeytab(folder.resolve("all.keytab").toFile())
        .getKey(new PrincipalName(SERVICE), issued.getEncryptedEncPart().getEType());
    EncTicketPart content = EncryptionUtil.unseal(issued.getEncryptedEncPart(), key, KeyUsage.KDC_REP_TICKET, EncTicketPart.class);
    content.setEndTime(new KerberosTime(System.currentTimeMillis() - 3_600_000));
    Ticket ticket = new Ticket();
    ticket.setRealm(issued.getRealm());
    ticket.setSname(issued.getSname());
    ticket.setEncryptedEncPart(EncryptionUtil.seal(content, key, KeyUsage.KDC_REP_TICKET));
    return new KerberosTicket(KrbCodec.encode(ticket), valid.getClient(), valid.getServer(), valid.getSessionKey().getEncoded(),
        valid.getSessionKeyType(), valid.getFlags(), valid.getAuthTime(), valid.getStartTime(), valid.getEndTime(), valid.getRenewTill(), null);
  }

  private static Subject subjectOf(String name) throws LoginException {
    LoginContext login = new LoginContext(LOGIN + name);
    login.login();
    return login.getSubject();
  }

  private static boolean logsIn(Subject subject, String authorizationId, String host, UnaryOperator<byte[]> network) {
    return Subject.callAs(subject, () -> {
      SaslClient client = Sasl.createSaslClient(new String[] {"GSSAPI"}, authorizationId, "zookeeper", host, Map.of(), null);
      RawClient session = node.session();
      Optional<byte[]> challenge = Optional.of(new byte[0]);
      while (challenge.isPresent() && !client.isComplete()) {
        challenge = send(session, network.apply(client.evaluateChallenge(challenge.get())));
      }
      return challenge.isPresent();
    });
  }

  /** Empty if the node refuses the token. */
  private static Optional<byte[]> send(RawClient session, byte[] token) throws IOException {
    session.send(ZooDefs.OpCode.sasl, new GetSASLRequest(token));
    ByteBuffer reply = ByteBuffer.wrap(session.nextFrame().orElseThrow());
    return reply.getInt(12) == 0 ? Optional.of(Arrays.copyOfRange(reply.array(), 20, reply.limit())) : Optional.empty();
  }

  private static ZooKeeper connect(String name) throws IOException {
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, LOGIN + name);
    config.setProperty(ZKClientConfig.ZOOKEEPER_SERVER_PRINCIPAL, SERVICE);
    return new ZooKeeper(node.cluster().connectionString(), 40_000, _ -> {}, config);
  }
}
