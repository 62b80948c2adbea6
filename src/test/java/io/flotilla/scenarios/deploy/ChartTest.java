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

/** Renders the chart with the real Helm, without a cluster. */
@Tag("slow")
@Tag("deploy")
class ChartTest {
  private static final String RENDER = "helm template -n shop --kube-version 1.34 --set image=flotilla:1 ";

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
    assertThat(sandbox.run(RENDER + "a deploy/helm --set '%s'".formatted(values)).contains("ok-to-stop")).isEqualTo(waits);
  }

  @Test
  void certManagerWouldIssueTheNameThatCountsForNodes() throws Exception {
    assertThat(sandbox.run(RENDER + "a deploy/helm --set tls.issuer.name=ca,fsGroup=null"))
        .contains("dnsNames: [\"*.a-flotilla.shop.svc\",", "PEER_NAME, value: \"*.a-flotilla.shop.svc\"").doesNotContain("fsGroup:");
  }
}
