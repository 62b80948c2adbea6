package io.flotilla.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.cli.common.NodesFile;
import io.flotilla.node.NodeIds;
import io.flotilla.node.NodeSettings;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.tls.LocalCertificate;
import io.flotilla.tls.LocalClusterSettings;
import io.flotilla.tls.TlsSettings;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the files that {@code up} stores in the folder of a cluster. */
class LocalFilesTest {
  private static final NodesFile.Entry N1 = new NodesFile.Entry("n1", 123, "http://127.0.0.1:8080", "127.0.0.1:18080", 5, Map.of());
  private static final ClusterPlan PLAN = ClusterPlan.founding(2, 1)
      .with(new ClusterPlan.Node("n1", 8080, 18080)).with(new ClusterPlan.Node("n2", 8081, 18081))
      .with(new ClusterPlan.Node("n3", 8082, 18082));

  @TempDir
  private Path folder;

  @Test
  void nodesJsonHasTheDocumentedFields() throws IOException {
    NodesFile.write(folder, List.of(N1));
    JsonNode nodes = new ObjectMapper().readTree(folder.resolve("nodes.json").toFile());
    assertThat(nodes.get(0).path("id").asString()).isEqualTo("n1");
    assertThat(nodes.get(0).path("pid").asLong()).isEqualTo(123);
    assertThat(nodes.get(0).path("http").asString()).isEqualTo("http://127.0.0.1:8080");
    assertThat(NodesFile.read(folder)).containsExactly(N1);
    assertThat(NodesFile.endpoints(folder)).containsExactly(URI.create("http://127.0.0.1:8080"));
  }

  @Test
  void nodesJsonExistsOnlyWhileNodesRun() throws IOException {
    NodesFile.write(folder, List.of(N1));
    NodesFile.write(folder, List.of());
    assertThat(folder).isEmptyDirectory();
    assertThat(NodesFile.read(folder)).isEmpty();
    assertThatThrownBy(() -> NodesFile.endpoints(folder)).isInstanceOf(CommandFailedException.class)
        .hasMessageContaining(folder.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"[{", "null", "{}", "[1]", " "})
  void aDamagedFileIsReportedWithItsPathAndTheWayOut(String content) throws IOException {
    Path nodes = Files.writeString(folder.resolve("nodes.json"), content);
    Path plan = Files.writeString(folder.resolve("cluster.json"), content);

    assertThatThrownBy(() -> NodesFile.read(folder)).hasMessageStartingWith(nodes + " is damaged")
        .hasMessageEndingWith("delete the file, and run 'up'.");
    assertThatThrownBy(() -> ClusterPlan.read(folder)).hasMessageStartingWith(plan + " is damaged")
        .hasMessageContaining("up --rebuild");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 300})
  void ofTheFilesThatAPowerCutHasEmptiedOnlyThePlanIsMissed(int zeros) throws IOException {
    for (String name : List.of("nodes.json", "removed-nodes", "cluster.json")) {
      Files.write(folder.resolve(name), new byte[zeros]);
    }
    assertThat(NodesFile.read(folder)).isEmpty();
    assertThat(RemovedNodes.read(folder)).isEmpty();
    assertThatThrownBy(() -> ClusterPlan.read(folder)).hasMessageContainingAll("is empty", "up --rebuild");
  }

  @Test
  void aRebuiltPlanHasAllNodesAndNoneOfThemBootstraps() throws IOException {
    Files.writeString(folder.resolve("cluster.json"), "{\"heap\":");
    assertThatThrownBy(() -> PlanRebuild.of(folder, 8080, 1, Map.of("flotilla.access", "off"))).hasMessageContaining("no data of any node");

    String witness = "n3" + NodeIds.WITNESS_SUFFIX;
    for (String id : List.of("n1", witness, "n4")) {
      DataDirectory.open(folder.resolve(id), id).close();
    }
    ClusterPlan plan = PlanRebuild.of(folder, 8080, 1, Map.of("flotilla.access", "off"));

    assertThat(plan.nodes()).map(node -> node.id() + ":" + node.httpPort())
        .containsExactly("n1:8080", "n2:8081", witness + ":8082", "n4:8083");
    assertThat(plan.nodes()).allSatisfy(node -> assertThat(settings(plan, node.id()).founding()).isEmpty());
    assertThat(folder.resolve("cluster.json.damaged")).hasContent("{\"heap\":");
  }

  @Test
  void aRebuiltPlanKeepsTheAccessControlAndTheOtherSettings() throws IOException {
    LocalCertificate.create(folder.resolve(LocalCertificate.FILE));
    Map<String, String> settings = Map.of("flotilla.access", "on", "flotilla.etcd.port", "2379", "flotilla.mapreduce.folders.0", "/in");
    ClusterPlan lost = PLAN.with(Optional.empty(), List.of(), settings);
    ClusterPlan.Node n3 = lost.nodes().getLast();
    DataDirectory.open(folder.resolve("n3"), "n3").close();
    NodeConfig.write(folder, lost, n3, Ports.ofServices(folder, lost, n3));
    Files.writeString(folder.resolve("cluster.json"), "{");

    assertThat(PlanRebuild.of(folder, 8080, 1, Map.of()).settings()).isEqualTo(settings);
  }

  @Test
  void aPlanIsNotRebuiltIfItsAccessControlIsUnknown() throws IOException {
    DataDirectory.open(folder.resolve("n1"), "n1").close();
    writeConfigOfAnOlderRelease();
    Files.writeString(folder.resolve("cluster.json"), "{");

    assertThatThrownBy(() -> PlanRebuild.of(folder, 8080, 1, Map.of())).hasMessageContaining("-Dflotilla.access=on");
    assertThat(folder.resolve("cluster.json.damaged")).doesNotExist();
  }

  @Test
  void aClusterGetsItsCertificateOnlyWhileNoNodeRuns() throws IOException {
    Path certificate = folder.resolve(LocalCertificate.FILE);
    List<LocalNode> running = List.of(new LocalNode(N1, ProcessHandle.current()));
    ClusterPlan withAccess = PLAN.with(Optional.empty(), List.of(), Map.of("flotilla.access", "on"));
    List<String> warnings = new ArrayList<>();
    writeConfigOfAnOlderRelease();

    ClusterCertificate.provide(folder, PLAN, PLAN, running, warnings::add);
    assertThatThrownBy(() -> ClusterCertificate.provide(folder, withAccess, withAccess, running, warnings::add))
        .hasMessageContaining("Run 'down'");
    assertThat(warnings).singleElement().asString().contains("admit every account", "'down'");
    assertThat(certificate).doesNotExist();

    ClusterCertificate.provide(folder, withAccess, withAccess, List.of(), warnings::add);
    assertThat(NodeConfig.checked(folder, withAccess, PLAN.nodes().getFirst()).http().controlsAccess()).isTrue();
    assertThatThrownBy(() -> ClusterCertificate.provide(folder, PLAN, PLAN, running, warnings::add))
        .hasMessageContainingAll("do not use " + certificate, "Run 'down'");
  }

  @Test
  void aSavedSettingThatThisVersionLacksIsDroppedWithAWarning() {
    Map<String, String> known = Map.of("flotilla.kv.max-value-size", "64KiB", "pekko.loglevel", "INFO");
    ClusterPlan saved = PLAN.with(Optional.empty(), List.of(), known)
        .with(Optional.empty(), List.of(), Map.of("flotilla.raft.thrifty-delay", "1ms"));
    List<String> warnings = new ArrayList<>();

    assertThat(saved.withoutUnknownSettings(warnings::add).settings()).isEqualTo(known);
    assertThat(warnings).singleElement().asString().contains("no setting flotilla.raft.thrifty-delay");
    assertThatThrownBy(() -> NodeConfig.checked(folder, saved, PLAN.nodes().getFirst()))
        .hasMessageContaining("unknown setting flotilla.raft.thrifty-delay");
  }

  private void writeConfigOfAnOlderRelease() throws IOException {
    Files.createDirectories(folder.resolve("conf"));
    Files.writeString(NodeConfig.fileOf(folder, "n1"), "# Written by 'flotilla up' at each start.\nflotilla.remoting.port = 18080\n");
  }

  @Test
  void aNodeUsesTheCertificateOnlyIfItsContactIsOfTheLocalCluster() throws IOException {
    Path certificate = folder.resolve(LocalCertificate.FILE);
    LocalCertificate.create(certificate);
    assertThat(certificateOfNodeWith("n1=127.0.0.1:18080")).as("no node has started yet").isEmpty();
    NodeConfig.write(folder, PLAN, PLAN.nodes().getFirst(), Map.of());
    Files.writeString(NodeConfig.fileOf(folder, "n0"), "{ damaged");

    assertThat(certificateOfNodeWith("n1=127.0.0.1:18080")).contains(certificate.toString());
    assertThat(certificateOfNodeWith("n1=127.0.0.1:7355")).isEmpty();
  }

  @Test
  void aNodeDoesNotTrustTheCertificateOfAnotherAccount() throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "needs root, to give a file to another account");
    Path certificate = folder.resolve(LocalCertificate.FILE);
    LocalCertificate.create(certificate);
    NodeConfig.write(folder, PLAN, PLAN.nodes().getFirst(), Map.of());
    Files.setAttribute(certificate, "unix:uid", 65_534);

    assertThat(certificateOfNodeWith("n1=127.0.0.1:18080")).isEmpty();
  }

  @Test
  void aNodeThatJoinsAProtectedClusterHasAccessControl() throws IOException {
    LocalCertificate.create(folder.resolve(LocalCertificate.FILE));
    Map<String, String> behindProxy = Map.of("flotilla.http.advertised-url", "https://10.0.0.1");
    NodeConfig.write(folder, PLAN.with(Optional.empty(), List.of(), behindProxy), PLAN.nodes().getFirst(), Map.of());

    assertThat(nodeWith("n1=127.0.0.1:18080").http().controlsAccess()).isTrue();
  }

  private Optional<String> certificateOfNodeWith(String contacts) {
    return TlsSettings.ofRemoting(nodeWith(contacts).config()).map(TlsSettings::certificate);
  }

  private NodeSettings nodeWith(String contacts) {
    return NodeSettings.from(ConfigFactory.parseMap(Map.of("flotilla.node.id", "n6", "flotilla.cluster.contacts", contacts,
        "flotilla.persistence.directory", folder.resolve("n6").toString(), LocalClusterSettings.FOLDER, folder.toString())));
  }

  @Test
  void onlyTheOwnerCanReadTheFilesThatMayHaveAPassword() throws IOException {
    PLAN.write(folder);
    Path config = NodeConfig.write(folder, PLAN, PLAN.nodes().getFirst(), Map.of());

    for (Path file : List.of(folder.resolve("cluster.json"), config)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }
  }

  @Test
  void anIntactPlanIsNotRebuilt() throws IOException {
    PLAN.write(folder);
    assertThatThrownBy(() -> PlanRebuild.of(folder, 8080, 1, Map.of("flotilla.access", "off"))).hasMessageContaining("is intact");
  }

  @Test
  void aProcessWithAReusedPidIsNotTheNode() {
    ProcessHandle self = ProcessHandle.current();
    long started = self.info().startInstant().map(Instant::toEpochMilli).orElseThrow();
    assertThat(LocalNode.running(folder, new NodesFile.Entry("n1", self.pid(), N1.http(), N1.remoting(), started, Map.of()))).isPresent();
    assertThat(LocalNode.running(folder, new NodesFile.Entry("n1", self.pid(), N1.http(), N1.remoting(), started - 60_000, Map.of()))).isEmpty();
  }

  @Test
  void aNodeOfAnotherFolderWithAReusedPidIsNotTheNode() throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "echo started; read line"));
    command.addAll(LocalNode.argumentsBeforeConfiguration("n1"));
    command.add(NodeConfig.fileOf(folder, "n1").toString());
    Process node = new ProcessBuilder(command).start();
    try {
      assertThat(node.inputReader().readLine()).isEqualTo("started");
      NodesFile.Entry entry = new NodesFile.Entry("n1", node.pid(), N1.http(), N1.remoting(), 0, Map.of());
      assertThat(LocalNode.running(folder, entry)).isPresent();
      assertThat(LocalNode.running(folder.resolve("other"), entry)).isEmpty();
    } finally {
      node.destroyForcibly();
    }
  }

  /** The parent never waits for its child. So the operating system keeps the child's process after its end. */
  @Test
  @Timeout(30)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
  void aZombieProcessIsNotARunningNode() throws IOException, InterruptedException {
    Process parent = new ProcessBuilder("sh", "-c", "sleep 60 & echo $!; exec cat").start();
    try {
      ProcessHandle child = ProcessHandle.of(Long.parseLong(parent.inputReader().readLine())).orElseThrow();
      parent.outputWriter().append("echo\n").flush();
      assertThat(parent.inputReader().readLine()).as("cat has replaced the shell, which would reap the child").isEqualTo("echo");
      NodesFile.Entry entry = new NodesFile.Entry("n1", child.pid(), N1.http(), N1.remoting(),
          child.info().startInstant().orElseThrow().toEpochMilli(), Map.of());
      LocalNode node = LocalNode.running(folder, entry).orElseThrow();
      List<String> messages = new ArrayList<>();
      new LocalCluster(folder).stop(List.of(node), messages::add);
      assertThat(messages).containsExactly("n1 stopped");
      assertThat(child.isAlive()).as("the zombie is in the process table").isTrue();
      assertThat(LocalNode.running(folder, entry)).isEmpty();
    } finally {
      parent.destroyForcibly();
    }
  }

  @Test
  void aPlanIsReadBackAsItWasWritten() throws IOException {
    assertThat(ClusterPlan.read(folder)).isEmpty();
    PLAN.whenFormed().write(folder);
    assertThat(ClusterPlan.read(folder)).contains(PLAN.whenFormed());
  }

  @Test
  void heapAndSettingsAreStoredAndCanBeReplacedIndividually() throws IOException {
    PLAN.with(Optional.of("1g"), List.of("a", "b"), Map.of("a.b", "1", "c", "2")).write(folder);
    ClusterPlan next = ClusterPlan.read(folder).orElseThrow().with(Optional.empty(), List.of(), Map.of("c", "3"));
    assertThat(next.nodes()).map(next::zoneOf).containsExactly("a", "b", "a");
    assertThat(next.heap()).isEqualTo("1g");
    assertThat(next.settings()).isEqualTo(Map.of("a.b", "1", "c", "3"));
    assertThat(next.nodes()).isEqualTo(PLAN.nodes());
  }

  @Test
  void aClusterOfOneNodeKeepsItsSize() throws IOException {
    ClusterPlan one = ClusterPlan.founding(1, 1).with(new ClusterPlan.Node("n1", 8080, 18080));
    one.write(folder);

    List<LocalNode> running = List.of(new LocalNode(N1, ProcessHandle.current()));
    assertThat(new ClusterPlanner(Optional.empty(), Optional.empty(), 1, false)
        .plan(folder, Optional.of(one), running, new HashSet<>())).isEqualTo(one);
  }

  @Test
  void nodesStayInOrderWhenTheirPortsChange() {
    assertThat(PLAN.with(new ClusterPlan.Node("n2", 9081, 19081)).nodes()).extracting(ClusterPlan.Node::id)
        .containsExactly("n1", "n2", "n3");
  }

  @Test
  void onlyFoundersMayFoundTheClusterAndOnlyUntilItExists() {
    NodeSettings first = settings(PLAN, "n1");
    assertThat(first.founding().get("g1")).isEqualTo(new TreeSet<>(List.of("n1", "n2")));
    assertThat(first.contacts()).extracting("id").containsExactly("n1", "n2", "n3");
    assertThat(settings(PLAN.whenFormed(), "n1").founding()).isEmpty();
    assertThat(settings(PLAN, "n3").founding()).as("added later").isEmpty();
  }

  private NodeSettings settings(ClusterPlan plan, String id) {
    return NodeSettings.from(ConfigFactory.parseString("flotilla.node.id = " + id)
        .withFallback(NodeConfig.of(folder, plan, plan.find(id).orElseThrow())));
  }

  @Test
  void eachNodeGetsItsOwnNumberForTheFixedPortOfAService() {
    String key = "flotilla.mapreduce.shuffle.port";
    ClusterPlan fixed = PLAN.with(Optional.empty(), List.of(), Map.of(key, "7400"));

    assertThat(fixed.nodes()).map(node -> Ports.ofServices(folder, fixed, node)).map(ports -> ports.get(key)).containsExactly(7400, 7401, 7402);
    assertThat(Ports.ofServices(folder, PLAN, PLAN.nodes().getFirst())).isEmpty();
  }
}
