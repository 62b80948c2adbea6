package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A real Kubernetes begins on a real etcd, moves to three nodes of Flotilla, goes on while each of them is killed, and moves back. */
@Tag("slow")
@Tag("etcd")
class KubernetesTest {
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String DEPLOYMENT = """
      {'metadata':{'name':'shop'},'spec':{'replicas':2,'selector':{'matchLabels':{'app':'shop'}},
      'template':{'metadata':{'labels':{'app':'shop'}},'spec':{'containers':[{'name':'shop','image':'shop'}]}}}}""";
  private static final int MAPS_IN_A_ROUND = 10;

  @TempDir
  private Path folder;
  private Kubernetes kubernetes;

  @Test
  void kubernetesContinuesAfterTheImportAndThroughTheKillOfEachNode() throws Exception {
    EtcdPrograms.assume("FLOTILLA_REQUIRE_KUBERNETES", "kube-apiserver", "kube-controller-manager");
    try (RealEtcd etcd = new RealEtcd(folder); Kubernetes started = new Kubernetes(folder);
        EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 3)) {
      kubernetes = started;
      kubernetes.start(etcd.url());
      kubernetes.complete("POST", DEPLOYMENTS, DEPLOYMENT);
      List<String> pods = awaitPods(2);
      kubernetes.stop();

      save(etcd.url(), "etcd.db", "");
      Cli.Result imported = cluster.flotilla("etcd import etcd.db");
      assertThat(imported.status()).as("%s", imported).isZero();
      kubernetes.start(cluster.urls());

      kubernetes.complete("PATCH", DEPLOYMENTS + "/shop", "{'spec':{'replicas':5}}");
      assertThat(awaitPods(5)).containsAll(pods);
      List<String> names = watchWhileEachNodeIsKilled(cluster);
      assertThat(listInPages()).containsExactlyElementsOf(names);
      kubernetes.complete("PATCH", DEPLOYMENTS + "/shop", "{'spec':{'replicas':3}}");
      awaitPods(3);
      long importedAt = Long.parseLong(imported.out().replaceAll("(?s).* revision (\\d+).*", "$1"));
      Await.until("Kubernetes has compacted", () -> cluster.metric("n1", "flotilla_etcd_compacted_revision") > importedAt);
      returnToEtcd(cluster, names);
    }
  }

  private void returnToEtcd(EtcdCluster cluster, List<String> names) throws Exception {
    List<String> pods = awaitPods(3);
    kubernetes.stop();
    try (RealEtcd back = RealEtcd.restore(save(cluster.url("n1"), "flotilla.db", cluster.asAdmin("n1")), folder.resolve("back"))) {
      cluster.nodes().kill(cluster.nodes().ids());
      kubernetes.start(back.url());
      assertThat(awaitPods(3)).isEqualTo(pods);
      assertThat(listInPages()).containsExactlyElementsOf(names);
      kubernetes.complete("DELETE", DEPLOYMENTS + "/shop", "");
      awaitPods(0);
    }
  }

  private Path save(String url, String name, String login) throws Exception {
    Cli.Result saved = EtcdPrograms.script(folder, url, "etcdctl %s snapshot save %s".formatted(login, name));
    assertThat(saved.status()).as(saved.err()).isZero();
    return folder.resolve(name);
  }

  private List<String> awaitPods(int count) {
    return Await.value(count + " pods", () -> Optional.of(kubernetes.complete("GET", "/api/v1/namespaces/default/pods", "").path("items"))
        .filter(items -> items.size() == count)).valueStream().map(pod -> pod.path("metadata").path("uid").asString())
            .toList();
  }

  /** Returns the names of the objects that it has created. */
  private List<String> watchWhileEachNodeIsKilled(EtcdCluster cluster) {
    String version = kubernetes.complete("GET", MAPS, "").path("metadata").path("resourceVersion").asString();
    List<JsonNode> events = kubernetes.watch(MAPS + "?watch=true&resourceVersion=" + version);
    List<String> names = new ArrayList<>();
    for (String victim : cluster.nodes().ids()) {
      for (int step = 0; step < MAPS_IN_A_ROUND; step++) {
        if (step == 2) {
          cluster.nodes().kill(victim);
        }
        names.add("map-" + (100 + names.size()));
        kubernetes.complete("POST", MAPS, "{'metadata':{'name':'%s'}}".formatted(names.getLast()));
        kubernetes.complete("PATCH", MAPS + "/" + names.getLast(), "{'data':{'changed':'yes'}}");
      }
      cluster.nodes().restart(victim);
      cluster.nodes().awaitReady(cluster.nodes().ids());
    }
    Await.until("the watch has all changes",
        () -> events.size() >= 2 * names.size() || events.toString().contains("ERROR"));
    assertThat(events).map(event ->
        event.path("type").asString() + " " + event.path("object").path("metadata").path("name").asString())
        .containsExactlyElementsOf(names.stream().flatMap(name -> Stream.of("ADDED " + name, "MODIFIED " + name)).toList());
    return names;
  }

  private List<String> listInPages() {
    List<String> names = new ArrayList<>();
    String next = "";
    do {
      JsonNode page = kubernetes.complete("GET", MAPS + "?limit=7&continue=" + next, "");
      page.path("items").forEach(item -> names.add(item.path("metadata").path("name").asString()));
      assertThat(page.path("items").size()).isLessThanOrEqualTo(7);
      assertThat(page.path("metadata").path("remainingItemCount").asInt()).isEqualTo(3 * MAPS_IN_A_ROUND - names.size());
      next = page.path("metadata").path("continue").asString();
    } while (!next.isEmpty());
    return names;
  }
}
