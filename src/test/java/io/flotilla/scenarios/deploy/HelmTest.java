package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.BuildInfo;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of one cluster, by the commands of the manual. */
@Tag("slow")
@Tag("deploy")
class HelmTest {
  private static final String IMAGE = "registry.example.com/flotilla:" + BuildInfo.version();
  private static final String UPGRADE = "helm upgrade flotilla deploy/helm -n shop --reset-then-reuse-values ";
  private static final String ROLLOUT = "\nkubectl -n shop rollout status statefulset/flotilla\n";
  private static final String RESTRICT = "kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted\n";

  private Sandbox sandbox;

  @Test
  void aClusterIsInstalledUpgradedResizedAndRestored(@TempDir Path folder) throws Exception {
    try (Sandbox started = new Sandbox(folder)) {
      sandbox = started;
      sandbox.addImage(IMAGE);
      sandbox.run("\"$SCRIPTS/kubernetes.sh\"\n" + Manual.blockWith("/CN=my-ca") + Manual.blockWith("create namespace") + RESTRICT);
      installAfterMistakes();
      useAllProtocols();
      Load load = Load.start(sandbox);
      upgradeWhileAPodIsDown();
      growAndShrink();
      replaceALostVolume();
      load.stop();
      load.assertThatNothingIsLostIn("shop");
      restoreInAnotherNamespace(load);
      uninstallAndReinstall(load);
    }
  }

  private void installAfterMistakes() throws IOException, InterruptedException {
    String install = Manual.blockWith("--install").strip() + " --set zones=true";
    assertThatItIsRefused(install + " --set settings.'flotilla\\.etcd\\.retension'=1h", "flotilla.etcd.retension");
    assertThatItIsRefused(install + " --set tls.clientCaSecret=clients", "tls.clientCaSecret: must exist");
    assertThatItIsRefused(install + " --set image=registry.example.com/flotila:1 --timeout 10s", "flotilla-check");

    assertThat(sandbox.run(install)).contains("flotilla-api.shop.svc", "zookeeper: 2281");

    assertThat(sandbox.run("kubectl -n shop get configmaps -o name")).doesNotContain("bootstrap");
    assertThat(sandbox.run("fl nodes list")).containsPattern("flotilla-1 +zone-b");
  }

  private void assertThatItIsRefused(String command, String reason) throws IOException, InterruptedException {
    String template = "kubectl -n shop get statefulsets -o 'jsonpath={.items[*].spec}'";
    String before = sandbox.run(template);
    Cli.Result result = sandbox.attempt(command);
    assertThat(result.status()).as("%s", result).isNotZero();
    assertThat(result.out() + result.err()).contains(reason);
    assertThat(sandbox.run(template)).isEqualTo(before);
  }

  private void useAllProtocols() throws IOException, InterruptedException {
    sandbox.run(Manual.blockWith("/CN=alice") + """
        kubectl -n shop port-forward service/flotilla-api 2379 2281 9000 &
        eventually etcdctl --endpoints https://localhost:2379 --cacert ca.pem member list
        """ + Manual.blockWith("import boto3"));
    assertThat(sandbox.run("etcdctl --endpoints https://localhost:2379 --cacert ca.pem member list")).contains("https://flotilla-2.flotilla.shop.svc:2379");
    assertThat(sandbox.attempt("etcdctl --endpoints https://localhost:2379 --cacert ca.pem get greeting").status()).as("without a user").isNotZero();
    assertThat(sandbox.run("""
        fl kv put texts/a 'one two two' >&2
        fl mr run wordcount --input kv:texts/ --output kv:counts/ --reducers 3 >&2
        fl kv get counts/two
        """)).isEqualToIgnoringNewLines("2");
  }

  private void upgradeWhileAPodIsDown() throws IOException, InterruptedException {
    sandbox.run("""
        touch /run/broken/shop_flotilla-0
        kubectl -n shop wait --for=condition=Ready=false pod/flotilla-0 --timeout=5m
        podman tag %s registry.example.com/flotilla:next
        """.formatted(IMAGE) + UPGRADE + "--set image=registry.example.com/flotilla:next");
    Await.until("the pod waits", () -> sandbox.log("shop_flotilla-2").contains("flotilla-2 is needed for writes"));
    assertThat(stops()).isEmpty();

    sandbox.run("rm /run/broken/shop_flotilla-0" + ROLLOUT);

    assertThat(sandbox.run("kubectl -n shop get pods -l app.kubernetes.io/name -o 'jsonpath={.items[*].spec.containers[0].image}'").split(" ", -1))
        .hasSize(3).containsOnly("registry.example.com/flotilla:next");
    assertThat(stops()).containsExactly("shop_flotilla-2 status=143 down=", "shop_flotilla-1 status=143 down=", "shop_flotilla-0 status=143 down=");
  }

  private String[] stops() throws IOException {
    return sandbox.log("stops").lines().filter(line -> !line.contains("check")).toArray(String[]::new);
  }

  private void growAndShrink() throws IOException, InterruptedException {
    sandbox.run(UPGRADE + "--set replicas=5" + ROLLOUT + """
        both_have_replicas() { [ "$(fl nodes list | grep -cE '^flotilla-[34] +zone-. +[a-z]+ +[1-9]')" = 2 ]; }
        eventually both_have_replicas
        """);
    assertThatItIsRefused("helm rollback flotilla -n shop", "roll back to the deployed revision");
    sandbox.run("helm rollback flotilla -n shop $(helm history flotilla -n shop | grep -w deployed | cut -f 1)");
    assertThatItIsRefused(UPGRADE + "--set replicas=3", "first run 'flotilla nodes drain flotilla-3'");
    assertThatItIsRefused(UPGRADE + "--set initialNodes=5", "initialNodes");

    sandbox.run("for pod in flotilla-4 flotilla-3; do fl nodes drain $pod; fl nodes remove $pod; done\n" + UPGRADE + "--set replicas=3\n"
        + "kubectl -n shop delete pvc data-flotilla-3 data-flotilla-4" + ROLLOUT);

    assertThat(sandbox.run("fl nodes list").lines().skip(1)).map(line -> line.split(" ", 2)[0]).containsExactly("flotilla-0", "flotilla-1", "flotilla-2");
  }

  private void replaceALostVolume() throws IOException, InterruptedException {
    sandbox.run("""
        kubectl -n shop delete pvc/data-flotilla-1 pod/flotilla-1
        answers_no() { flotilla nodes ready --endpoint https://flotilla-1.flotilla.shop.svc:8080 --cacert ca.pem; [ $? = 3 ]; }
        eventually answers_no
        """);
    assertThatItIsRefused(UPGRADE + "--set image=" + IMAGE, "flotilla-1.flotilla.shop.svc:8080 is not ready");

    sandbox.run("eventually fl nodes repair flotilla-1" + ROLLOUT + "fl nodes ok-to-stop flotilla-0 --wait 600");
  }

  /** The repository is in a second release of the first namespace. An upgrade adds the chart to it, as a dependency. */
  private void restoreInAnotherNamespace(Load load) throws IOException, InterruptedException {
    sandbox.run("""
        $new -subj /CN=vault -keyout vault.key -out vault.crt $signed -addext 'subjectAltName=DNS:*.vault-flotilla.shop.svc,DNS:localhost'
        kubectl -n shop create secret generic vault-flotilla-tls --from-file=tls.crt=vault.crt --from-file=tls.key=vault.key --from-file=ca.crt=ca.pem
        "$SCRIPTS/parent-chart.sh"
        helm install vault parent -n shop
        helm upgrade vault parent -n shop --set flotilla.enabled=true,flotilla.image=%s,flotilla.replicas=1,flotilla.initialNodes=1,flotilla.s3.enabled=true
        test -z "$(kubectl -n shop get configmap vault-flotilla-bootstrap --ignore-not-found)"
        vault() { kubectl -n shop exec vault-flotilla-0 -- flotilla "$@" --cacert /etc/flotilla/ca.crt --data data; }
        vault access add shop --write s3://backups/
        vault access token shop --s3 | sed -n 's/^aws_\\([a-z_]*\\) *= */AWS_\\U\\1=/p' > backup.env
        printf '%%s\\n' REPOSITORY=s3://backups/shop AWS_ENDPOINT_URL=https://localhost:9900 AWS_REGION=us-east-1 AWS_EC2_METADATA_DISABLED=true >> backup.env
        echo 9900 vault-flotilla-api.shop.svc:9000 > /run/forward
        socat TCP-LISTEN:9900,bind=127.0.0.1,fork TCP:vault-flotilla-api.shop.svc:9000 &
        (set -a; . ./backup.env; eventually python3 -c 'import boto3; boto3.client("s3", endpoint_url="https://localhost:9900", verify="ca.pem").create_bucket(Bucket="backups")')
        """.formatted(IMAGE) + Manual.blockWith("backup.enabled=true").strip() + """
        ,backup.caSecret=flotilla-clients,backup.schedule='* * * * *'
        kubectl -n shop wait --for='jsonpath={.status.lastSuccessfulTime}' cronjob/flotilla-backup --timeout=10m
        kubectl -n shop patch cronjob flotilla-backup -p '{"spec":{"suspend":true}}'
        fl kv put after/backup 1
        echo AWS_CA_BUNDLE=/etc/flotilla/ca.crt >> backup.env
        """);

    sandbox.run((Manual.blockWith("create namespace") + RESTRICT + Manual.blockWith("--install").strip()).replace("shop", "spare")
        + " --set awaitRestore=true\n" + Manual.blockWith("backup restore") + "kubectl -n spare rollout status statefulset/flotilla");

    load.assertThatNothingIsLostIn("spare");
    assertThat(sandbox.run("""
        etcdctl --endpoints https://flotilla-api.spare.svc:2379 --cacert ca.pem --user "alice:$(cat alice.token)" get greeting --print-value-only
        namespace=spare fl kv put only/spare 1 >&2
        fl kv get only/spare || echo missing
        fl kv get after/backup
        """).lines()).containsExactly("hello", "missing", "1");
    assertThat(sandbox.run("fl status")).doesNotContain("spare");
  }

  /** A pod is down, so the others would wait forever if they did not notice the uninstallation. */
  private void uninstallAndReinstall(Load load) throws IOException, InterruptedException {
    sandbox.run("""
        touch /run/broken/spare_flotilla-0
        helm uninstall flotilla -n spare
        kubectl -n spare wait --for=delete pod/flotilla-{0,1,2} --timeout=10m
        rm /run/broken/spare_flotilla-0
        """ + Manual.blockWith("--install").replace("shop", "spare"));
    load.assertThatNothingIsLostIn("spare");
  }
}
