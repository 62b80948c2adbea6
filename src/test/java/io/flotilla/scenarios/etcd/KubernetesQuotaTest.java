package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Kubernetes fills a quota, and makes room again without an operator. */
@Tag("slow")
@Tag("etcd")
class KubernetesQuotaTest {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String MAP = "{'metadata':{'generateName':'map-'},'data':{'text':'" + "x".repeat(100_000) + "'}}";
  private static final String POD = "{'metadata':{'generateName':'pod-'},'spec':{'containers':[{'name':'shop','image':'shop'}]}}";

  @TempDir
  private static Path folder;
  @AutoClose
  private static EtcdCluster cluster;
  @AutoClose
  private static Kubernetes kubernetes;

  @BeforeAll
  static void start() throws Exception {
    EtcdPrograms.assume("FLOTILLA_REQUIRE_KUBERNETES", "kube-apiserver", "kube-controller-manager");
    cluster = EtcdCluster.start(folder.resolve("cluster"), 1);
    kubernetes = new Kubernetes(folder);
    kubernetes.start(cluster.urls(), Duration.ofSeconds(2));
  }

  /** Only a compaction frees the bytes, and Kubernetes puts a key before each one. */
  @Test
  void writesResumeAfterTheDeletionOfAllObjects() throws Exception {
    fillAndEmpty("etcd:// --size 2MB", MAPS, MAP);
  }

  /** Kubernetes updates a pod before it deletes it. */
  @Test
  void podsCanBeDeleted() throws Exception {
    fillAndEmpty("etcd:///registry/pods/ --keys 3", PODS, POD);
  }

  private static void fillAndEmpty(String quota, String path, String object) throws IOException, InterruptedException {
    Cli.Result set = cluster.flotilla("quota set " + quota);
    assertThat(set.status()).as("%s", set).isZero();
    Await.until("the quota is full", () -> kubernetes.send("POST", path, object).body().contains("database space exceeded"));

    kubernetes.complete("DELETE", path, "");

    assertThat(kubernetes.complete("POST", path, object).at("/metadata/uid").asString()).isNotEmpty();
  }
}
