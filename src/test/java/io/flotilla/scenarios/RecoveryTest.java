package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Six nodes in three zones lose a zone, and then one more node, while clients write. */
@Tag("slow")
@Tag("consensus")
class RecoveryTest {
  private static final String PATH = "/v1/cluster/recover";

  @TempDir
  private Path folder;

  @Test
  void everyAcknowledgedWriteSurvivesAZoneAndOneMoreNode() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(folder, 6, "--zones=a,b,c", "flotilla.cluster.replication-factor=6")) {
      Await.until("the cluster has raised itself", () -> cluster.expect(200, "GET", "/v1/cluster/upgrade", "").path("finished").asBoolean());
      cluster.kill(List.of("n1", "n4"));
      expectRefusals(cluster);
      try (Traffic traffic = Traffic.start("recovery", () -> cluster.aliveIds().stream().map(cluster::url).toList())) {
        traffic.awaitProgress();
        cluster.complete("n3", "PUT", "/v1/kv/last", "acknowledged");
        cluster.kill("n2");

        Cli.Result result = recover(cluster, "--yes");

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.out()).contains("Recovered: g1, meta.");
        traffic.awaitProgress();
        traffic.verify();
      }
      Await.until("the last write is there", () -> cluster.get("n5", "/v1/kv/last").body().equals("acknowledged"));
      expectOnlySurvivors(cluster);
    }
  }

  private void expectRefusals(LocalCluster cluster) throws Exception {
    for (String body : List.of("{}", "{'lost':[]}", "{'lost':'n1'}", "{'lost':['n1','n1']}", "{'lost':['N 1']}", "{'lost':['n1'],'force':true}")) {
      assertThat(refusal(cluster, 400, body)).startsWith("body at /");
    }
    assertThat(refusal(cluster, 400, "{'lost':['n1','n4','n9']}")).contains("[n9] does not exist");
    assertThat(refusal(cluster, 409, "{'lost':['n1','n4','n2']}")).contains("reachable: n2");
    Cli.Result unconfirmed = recover(cluster, "--json");
    assertThat(unconfirmed.status()).isEqualTo(2);
    assertThat(unconfirmed.err()).contains("add --yes");
  }

  private static void expectOnlySurvivors(LocalCluster cluster) throws IOException {
    for (JsonNode group : cluster.expect(200, "GET", "/v1/groups", "").path("groups")) {
      assertThat(group.path("voters")).map(JsonNode::asString).containsExactly("n3", "n5", "n6");
    }
    assertThat(cluster.expect(200, "GET", "/v1/nodes/n2", "").path("state").asString()).isEqualTo("lost");
    assertThat(cluster.expect(200, "POST", PATH, "{'lost':['n1','n4','n2']}")).hasToString("{\"recovered\":[],\"unrecoverable\":[]}");
  }

  private static String refusal(LocalCluster cluster, int status, String body) throws IOException {
    return cluster.expect(status, "POST", PATH, body).path("detail").asString();
  }

  private Cli.Result recover(LocalCluster cluster, String option) throws Exception {
    return Cli.run(folder, "recover", "--lost", "n1,n4,n2", "--endpoint", cluster.url("n3").toString(),
        "--data", cluster.folder().toString(), option);
  }
}
