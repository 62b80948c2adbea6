package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.flotilla.http.BuildInfo;
import io.flotilla.node.NodeSettings;
import io.flotilla.node.Variables;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the samples without starting a node. So these tests can keep the address 0.0.0.0. */
class DeployFilesTest {
  private final Image image = Image.read();
  private final Manifests manifests = Manifests.parse(Manifests.text());

  DeployFilesTest() throws IOException {}

  private NodeSettings settingsWith(Map<String, String> environment) {
    Variables variables = new Variables(image.environment(environment));
    assertThat(variables.warnings(ConfigFactory.empty())).isEmpty();
    return NodeSettings.from(variables.config());
  }

  @Test
  void theImageIsNotRootAndRefusesToStartWithoutTls() {
    assertThat(image.argumentsOf("USER")).singleElement().asString().matches("[1-9]\\d*:[1-9]\\d*");
    assertThatThrownBy(() -> settingsWith(Map.of("FLOTILLA_NODE_ID", "n1"))).hasMessageContaining("must be a loopback address");
  }

  /** COPY keeps the modes of the files, and makes root their owner. */
  @Test
  void theUserOfTheImageCanUseFilesThatWereUnpackedWithUmask077(@TempDir Path folder) throws Exception {
    String modeChanges = image.argumentsOf("RUN").stream().filter(command -> command.startsWith("chmod "))
        .map(command -> command.replace(" /", " ./")).collect(Collectors.joining("\n"));

    Cli.Result unusable = Cli.run(new ProcessBuilder("sh", "-ec", """
        umask 077
        mkdir -p opt/flotilla/bin opt/flotilla/lib
        (cd opt/flotilla && touch bin/flotilla lib/node.jar && chmod u+x bin/flotilla)
        %s
        find opt/flotilla ! -perm -004 -o -perm -100 ! -perm -001
        """.formatted(modeChanges)).directory(folder.toFile()));

    assertThat(unusable).isEqualTo(new Cli.Result(0, "", ""));
  }

  @Test
  void eachServiceOfComposeIsAFounderWithItsOwnVolumeAndAPortOnLoopback() throws IOException {
    Compose compose = Compose.read();
    assertThat(compose.names()).hasSize(3);
    for (String name : compose.names()) {
      NodeSettings node = settingsWith(compose.environmentOf(name));

      assertThat(node.self().host()).isEqualTo(name);
      assertThat(node.config().getString("flotilla.mapreduce.shuffle.host")).isEqualTo(name);
      assertThat(node.contacts()).contains(node.self());
      assertThat(node.founding().get("meta")).containsExactlyElementsOf(compose.names());
      assertThat(compose.texts("/" + name + "/volumes")).containsExactly(name + ":" + node.folder().getParent());
      assertThat(compose.texts("/" + name + "/ports")).allMatch(port -> port.startsWith("127.0.0.1:"))
          .containsExactly(node.httpUrl().replace("http://", "") + ":" + node.http().port());
    }
  }

  @Test
  void theSamplesNameTheImageOfThisVersion() throws IOException {
    String name = "flotilla:" + BuildInfo.version();

    assertThat(image.lines().getFirst()).contains(name);
    assertThat(Compose.read().services().findValuesAsString("image")).containsOnly(name);
    assertThat(manifests.pod().getContainers().getFirst().getImage()).endsWith("/" + name);
    assertThat(Files.readAllLines(Image.DEPLOY.resolve("helm/Chart.yaml")))
        .contains("version: " + BuildInfo.version(), "appVersion: " + BuildInfo.version());
  }

  /** Flux drops the symbolic links of a chart. */
  @Test
  void theChartHasACopyOfTheAlerts() {
    Path copy = Image.DEPLOY.resolve("helm/files/alerts.yml");

    assertThat(Files.isSymbolicLink(copy)).as("is a link").isFalse();
    assertThat(copy).hasSameBinaryContentAs(Image.DEPLOY.resolve("alerts.yml"));
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(delimiter = '|', value = {
      "timeoutSeconds: 5 | timeoutSecond: 5 | timeoutSecond",
      "value: \"1\"      | value: 1         | Cannot coerce",
      "clusterIP: None   | ports: []        | duplicate key"})
  void aMistakeInTheManifestsWouldBeFound(String right, String wrong, String message) {
    assertThatThrownBy(() -> Manifests.parse(Manifests.text().replace(right, wrong))).hasMessageContaining(message);
  }

  @Test
  void thePodsCanFindEachOtherBeforeTheyAreReady() {
    StatefulSetSpec set = manifests.set().getSpec();

    assertThat(set.getPodManagementPolicy()).isEqualTo("Parallel");
    assertThat(manifests.pod().getEnableServiceLinks()).isFalse();
    assertThat(manifests.all(Service.class)).filteredOn(service -> service.getMetadata().getName().equals(set.getServiceName()))
        .singleElement().returns("None", service -> service.getSpec().getClusterIP())
        .returns(true, service -> service.getSpec().getPublishNotReadyAddresses());
  }

  @Test
  void allSelectorsMatchThePodsAndOnlyOneMayBeAway() {
    StatefulSetSpec set = manifests.set().getSpec();
    Map<String, String> labels = set.getTemplate().getMetadata().getLabels();
    PodDisruptionBudget budget = manifests.all(PodDisruptionBudget.class).getFirst();

    assertThat(manifests.all(Service.class)).map(service -> service.getSpec().getSelector()).containsOnly(labels);
    assertThat(List.of(set.getSelector().getMatchLabels(), budget.getSpec().getSelector().getMatchLabels())).containsOnly(labels);
    assertThat(budget.getSpec().getMaxUnavailable().getIntVal()).isEqualTo(1);
  }

  @Test
  void kubernetesStopsNoPodForAnUpdateAndPausesBeforeEachStop() {
    var node = manifests.pod().getContainers().getFirst();

    assertThat(manifests.set().getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
    assertThat(node.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/readyz/traffic");
    assertThat(node.getLifecycle().getPreStop().getExec().getCommand()).startsWith("sleep");
  }

  @Test
  void theDataOfAPodIsOnItsClaim() {
    String claim = manifests.set().getSpec().getVolumeClaimTemplates().getFirst().getMetadata().getName();
    String data = image.environment(manifests.environmentOf("flotilla-0")).get("FLOTILLA_PERSISTENCE_DIRECTORY");

    assertThat(manifests.pod().getContainers().getFirst().getVolumeMounts())
        .anyMatch(mount -> mount.getName().equals(claim) && data.startsWith(mount.getMountPath() + "/"));
  }

  @Test
  void theFileForSystemdIsThatOfAFounderWithAccessControl(@TempDir Path folder) throws Exception {
    String text = Files.readString(Image.DEPLOY.resolve("node.conf"))
        .replace("/etc/flotilla", Secret.create(folder).folder().toString());

    NodeSettings node = NodeSettings.from(ConfigFactory.parseString(text));

    assertThat(node.contacts()).contains(node.self());
    assertThat(node.founding().get("meta")).hasSize(3);
    assertThat(node.http().controlsAccess()).isTrue();
  }
}
