package io.flotilla.scenarios.stranger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.Program;
import io.flotilla.tls.LocalCertificate;
import io.flotilla.tls.NodeSockets;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Another account of the machine visits a cluster that {@code up} has started with all services and default settings. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("cluster")
class StrangerTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> AS_STRANGER = List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");
  private static final Set<String> OPEN_TO_ALL = Set.of("a key", "a job on keys");
  private static final Set<String> CLOSED_TO_ALL = Set.of("an object without a signature", "a znode without its digest");
  private static final int ATTEMPTS = 15;

  private Path folder;
  private LocalCluster cluster;
  private JsonNode n1;
  private String upOutput;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
    assumeTrue(Cli.script(folder, String.join(" ", AS_STRANGER) + " \"%s\" -version".formatted(java())).status() == 0,
        "needs root and setpriv, to run Java as another account");
    int port = LocalCluster.freePorts(12);
    upOutput = succeed("./flotilla up --detach --heap 384m --http-port %d --etcd-port %d --zookeeper-port %d --s3-port %d 2>&1"
        .formatted(port, port + 3, port + 6, port + 9));
    cluster = LocalCluster.of(folder.resolve(".flotilla"));
    n1 = JSON.readTree(cluster.folder().resolve("nodes.json").toFile()).get(0);
    succeed("""
        umask 077
        echo secret > secret
        ./flotilla kv put texts/1 'one two'
        ./flotilla files mb s3://private
        ./flotilla files cp secret s3://private/secret
        """);
    createPrivateZnode();
    copyVisitor();
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void anotherAccountCanUseOnlyKeys() throws Exception {
    Map<String, Object> outcomes = visit("stranger", AS_STRANGER);

    assertThat(outcomes).hasSize(ATTEMPTS)
        .allSatisfy((attempt, outcome) -> assertThat(outcome).as(attempt).isEqualTo(OPEN_TO_ALL.contains(attempt)));
    assertThat(folder.resolve("stranger")).doesNotExist();
    assertThat(cluster.get("n1", "/v1/kv/stranger%2Fremoting").statusCode()).isEqualTo(404);
  }

  @Test
  void theOwnerNeedsNoSettingForAnyOfIt() throws Exception {
    Map<String, Object> outcomes = visit("owner", List.of());

    assertThat(outcomes).hasSize(ATTEMPTS)
        .allSatisfy((attempt, outcome) -> assertThat(outcome).as(attempt).isEqualTo(!CLOSED_TO_ALL.contains(attempt)));
    Await.until("the script has run", () -> Files.exists(folder.resolve("owner")));
  }

  /** These are the ports of remoting, links, chunks and map output, and any that a later service adds. */
  @Test
  void noOtherPortAnswersWithoutTheCertificate() throws Exception {
    Path foreign = folder.resolve("foreign.pem");
    LocalCertificate.create(foreign);
    String trusted = Files.readString(cluster.folder().resolve(LocalCertificate.FILE)).replaceFirst("(?s)-+BEGIN PRIVATE.*KEY-+", "");
    Path authority = Files.writeString(folder.resolve("public.pem"), trusted);
    TlsFiles withForeignKey = new TlsFiles(new TlsSettings(foreign.toString(), foreign.toString(), authority.toString(), false));
    String own = cluster.folder().resolve(LocalCertificate.FILE).toString();
    TlsFiles withOwnKey = new TlsFiles(new TlsSettings(own, own, own, false));

    List<Integer> ports = portsForNodes();
    assertThat(ports).hasSize(4);
    List<Integer> answering = new ArrayList<>();
    for (int port : ports) {
      try (SSLSocket socket = connect(withOwnKey, port)) {
        socket.startHandshake();
      }
      try (SSLSocket socket = connect(withForeignKey, port)) {
        if (receivesAByte(socket)) {
          answering.add(port);
        }
      }
    }
    // Tasks have no key. They fetch map output with the secret of their job, which SegmentServer checks next.
    assertThat(answering).hasSize(1);
    assertThat(refusalOfMapOutput(withForeignKey, answering.getFirst())).isEqualTo("no output for this secret");
  }

  /** Otherwise a fault of the handshake would only make the cluster slower. */
  @Test
  void theNodesTalkOverLinks() {
    Cli.until(result -> result.out().contains("The nodes talk over links."), folder, "status");
  }

  @Test
  void upPrintsNoSecret() throws IOException {
    Path credentials = cluster.folder().resolve("s3-credentials");
    String secret = Files.readString(credentials).replaceFirst("(?s).*aws_secret_access_key *= *(\\S+).*", "$1");

    assertThat(upOutput).contains(credentials.toString()).doesNotContain(secret);
  }

  private static SSLSocket connect(TlsFiles tls, int port) throws IOException {
    SSLSocket socket = (SSLSocket) tls.context().getSocketFactory().createSocket("127.0.0.1", port);
    socket.setSoTimeout((int) Await.LIMIT.toMillis());
    return socket;
  }

  /** With TLS 1.3, a client learns of its refusal during the handshake or at its first read. */
  private static boolean receivesAByte(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() >= 0;
    } catch (SSLException | SocketException _) {
      return false;
    }
  }

  /** Sends a request of {@code SegmentProtocol} without a secret. */
  private static String refusalOfMapOutput(TlsFiles tls, int port) throws IOException {
    try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Socket socket = NodeSockets.ofClient(tls, plain, "127.0.0.1");
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.writeLong(0x464D534800000001L);
      out.writeUTF("job-1");
      out.writeInt(0);
      out.writeLong(1);
      out.writeInt(0);
      out.writeUTF("");
      DataInputStream in = new DataInputStream(socket.getInputStream());
      assertThat(in.readByte()).isZero();
      return in.readUTF();
    }
  }

  private List<Integer> portsForNodes() throws IOException, InterruptedException {
    String forClients = Stream.of("http", "etcd", "zookeeper", "s3").map(name -> n1.path(name).asString().replaceFirst(".*:", ""))
        .collect(Collectors.joining("|"));
    return Pattern.compile(":(\\d+) .*pid=%d,".formatted(cluster.pid("n1"))).matcher(succeed("ss -Hltnp")).results()
        .map(listening -> listening.group(1)).filter(port -> !port.matches(forClients)).map(Integer::valueOf).toList();
  }

  private Map<String, Object> visit(String account, List<String> prefix) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of(java(), "-XX:TieredStopAtLevel=1", "-cp", "visitor:visitor/*", "-Dflotilla.kv.request-timeout=15s",
        "-Dtarget.account=" + account, "-Dtarget.marker=" + folder.resolve(account), "-Dtarget.file=" + folder.resolve("secret")));
    Stream.of("http", "zookeeper", "s3", "remoting").forEach(name -> command.add("-Dtarget.%s=%s".formatted(name, n1.path(name).asString())));
    command.add(Visitor.class.getName());
    Cli.Result result = Cli.run(new ProcessBuilder(command).directory(folder.toFile()));
    assertThat(result.status()).as("%s", result).isZero();
    return JSON.readValue(result.out().lines().toList().getLast(), new TypeReference<>() {});
  }

  private void createPrivateZnode() throws Exception {
    ZooKeeper client = new ZooKeeper(n1.path("zookeeper").asString(), 30_000, _ -> {});
    try {
      client.addAuthInfo("digest", "owner:password".getBytes(UTF_8));
      client.create("/private", "secret".getBytes(UTF_8), ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    } finally {
      client.close();
    }
  }

  /** The other account may be unable to enter the checkout and Maven's repository. */
  private void copyVisitor() throws Exception {
    String classFile = Visitor.class.getName().replace('.', '/') + ".class";
    Path home = folder.resolve("visitor");
    Files.createDirectories(home.resolve(classFile).getParent());
    Files.copy(locationOf(Visitor.class).resolve(classFile), home.resolve(classFile));
    List<Path> jars = new ArrayList<>(Program.COMMAND.jars());
    jars.addAll(List.of(locationOf(ZooKeeper.class), locationOf(Record.class)));
    for (Path jar : jars) {
      Path copy = home.resolve(jar.getFileName());
      if (!Files.exists(copy) && !jar.getFileName().toString().startsWith("rocksdbjni")) {
        Files.copy(jar, copy);
      }
    }
    succeed("chmod -R a+rX visitor");
  }

  private static Path locationOf(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  private String succeed(String script) throws IOException, InterruptedException {
    Cli.Result result = Cli.script(folder, "set -e\n" + script);
    assertThat(result.status()).as("%s", result).isZero();
    return result.out();
  }
}
