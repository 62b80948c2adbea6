package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the chart with the real Helm, without starting a node. */
@Tag("slow")
@Tag("deploy")
class ChartTest {
  private static final String RENDER = "helm template -n shop --kube-version 1.34 --set image=flotilla:1 ";
  private static final String BOOTSTRAP = "FLOTILLA_CLUSTER_BOOTSTRAP: \"on\"";

  @AutoClose
  private static Sandbox sandbox;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    sandbox = new Sandbox(folder);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a                    | image=                 | image
      a                    | replica=5              | replica
      a                    | replicas=2             | replicas = 2
      a                    | initialNodes=2         | initialNodes
      a                    | storage.size=10GB      | size
      a                    | resources.memory=lots  | memory
      a                    | etcd.enabled=on        | enabled
      a                    | zookeeper.enabled=true | zookeeper.saslSecret
      a                    | backup.schedule=daily  | schedule
      a                    | settings.retention=1h  | retention
      a                    | enabled=false          | condition: flotilla.enabled
      a-name-with-20-signs | replicas=3             | a-name-with-20-signs-flotilla
      """)
  void aWrongValueIsNamed(String release, String value, String text) throws Exception {
    Cli.Result result = sandbox.attempt(RENDER + release + " deploy/helm --set " + value);

    assertThat(result.status()).isNotZero();
    assertThat(result.err()).contains(text);
  }

  @Test
  void theArchiveHasACleanChart() throws Exception {
    assertThat(sandbox.attempt("helm lint --strict --quiet deploy/helm --kube-version 1.34 --set image=flotilla:1")).isEqualTo(new Cli.Result(0, "", ""));
  }

  @Test
  void theAlertsSeeOnlyTheirOwnRelease() throws Exception {
    String rules = sandbox.run(RENDER + """
        a deploy/helm --set monitoring.enabled=true -s templates/monitoring.yaml | sed -n '/^  groups:/,$s/^  //p' > rules.yml
        promtool check rules rules.yml
        cat rules.yml
        """);

    assertThat(rules).contains("absent(flotilla_groups_leaderless{job=\"shop/a-flotilla\",})").doesNotContainPattern("flotilla_\\w++(?!\\{job=)");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"replicas=3 | true", "replicas=1,initialNodes=1 | false", "settings.flotilla\\.cluster\\.replication-factor=2 | false"})
  void aPodWaitsOnlyIfItsGroupsCanSpareIt(String values, boolean waits) throws Exception {
    assertThat(sandbox.run(RENDER + "a deploy/helm --set '%s'".formatted(values)).contains("flotilla nodes prepare-stop")).isEqualTo(waits);
  }

  /** The API server answers the chart's lookups. No pod is started. */
  @Test
  void anUpgradeThatAddsTheChartBootstrapsUnlessAClusterHasLeftATrace() throws Exception {
    sandbox.run("\"$SCRIPTS/kubernetes.sh\"\n\"$SCRIPTS/parent-chart.sh\"\nhelm install a parent");
    String values = " --set flotilla.enabled=true,flotilla.image=flotilla:1";
    String upgrade = "helm upgrade a parent --dry-run=server" + values;

    assertThat(sandbox.run(upgrade)).contains(BOOTSTRAP, "\"pre-install,pre-upgrade\", helm.sh/hook-weight", "a-flotilla-await-ready");
    assertThat(sandbox.run("helm template a parent --kube-version 1.34 --is-upgrade" + values)).as("without lookups")
        .contains("StatefulSet").doesNotContain(BOOTSTRAP);
    assertThat(sandbox.run("kubectl create configmap a-flotilla\n" + upgrade + " --take-ownership")).as("with its configuration")
        .doesNotContain(BOOTSTRAP);
    assertThat(sandbox.run("""
        kubectl delete configmap a-flotilla
        echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-a-flotilla-2"},
          "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}' | kubectl create -f -
        """ + upgrade)).as("with one of its claims").doesNotContain(BOOTSTRAP);
  }

  @Test
  void certManagerWouldIssueTheNameThatCountsForNodes() throws Exception {
    assertThat(sandbox.run(RENDER + "a deploy/helm --set tls.issuer.name=ca,fsGroup=null"))
        .contains("dnsNames: [\"*.a-flotilla.shop.svc\",", "PEER_NAME, value: \"*.a-flotilla.shop.svc\"").doesNotContain("fsGroup:");
  }
}
