package io.flotilla.scenarios.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The probes, metrics and tools of etcd's operators on three nodes, and then on the last one. */
@Tag("slow")
@Tag("etcd")
class EtcdOperatorsTest {
  private static final String RANGE = "{'key':'YQ==','serializable':true}";
  /** The series of etcd's alerts and dashboard, with the labels that they select. The manual lists those that are left out. */
  private static final List<String> EXPRESSIONS = List.of("sum(up) == 3", "sum(etcd_server_has_leader) == 3", "sum(etcd_server_is_leader) == 1",
      "rate(etcd_network_peer_sent_failures_total{To!=''}[1m])", "etcd_server_leader_changes_seen_total > 0",
      "rate(grpc_server_handled_total{grpc_type='unary',grpc_code='Unavailable'}[1m])",
      "grpc_server_handled_total{grpc_service='etcdserverpb.KV',grpc_method='Put',grpc_code='OK'} > 0",
      "grpc_server_started_total{grpc_service='etcdserverpb.Watch',grpc_type='bidi_stream'}",
      "histogram_quantile(0.99, grpc_server_handling_seconds_bucket{grpc_method!='Defragment',grpc_type='unary'})",
      "histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[1m]))",
      "histogram_quantile(0.99, etcd_disk_wal_fsync_duration_seconds_bucket)",
      "rate(etcd_server_proposals_failed_total[1m])", "etcd_server_proposals_pending == 0",
      "etcd_server_proposals_committed_total > 0", "etcd_server_proposals_applied_total > 0",
      "0 < etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes < 0.95",
      "etcd_mvcc_db_total_size_in_use_in_bytes / etcd_mvcc_db_total_size_in_bytes == 1",
      "etcd_network_client_grpc_received_bytes_total > 0", "etcd_network_client_grpc_sent_bytes_total > 0",
      "process_resident_memory_bytes > 1e7", "process_cpu_seconds_total > 0", "process_open_fds < process_max_fds");

  @TempDir
  private Path folder;

  @Test
  void theLastNodeAnswersLikeEtcdAndRaisesTheAlert() throws Exception {
    try (RealEtcd etcd = RealEtcd.lastOfThree(folder.resolve("etcd"), member -> fill(member.port));
        EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 3);
        Prometheus prometheus = new Prometheus(folder, cluster.nodes().ids().stream().map(cluster::port).toList())) {
      fill(cluster.port("n1"));
      assertThat(get(cluster.url("n1"), "/health")).isEqualTo("200 {'health':'true','reason':''}");
      assertThat(get(cluster.url("n1"), "/readyz")).isEqualTo("200 ok\n");
      moveLeader(cluster);
      EXPRESSIONS.forEach(prometheus::await);
      assertThat(prometheus.query("ALERTS{alertstate='firing'}")).isEmpty();

      cluster.nodes().kill(List.of("n2", "n3"));

      assertThat(prometheus.await("ALERTS{alertname='NoLeader',alertstate='firing'}")).hasSize(1);
      assertThat(prometheus.await("etcd_network_peer_sent_failures_total > 0")).isNotEmpty();
      Stream.of(etcd.url(), cluster.url("n1")).forEach(url -> Await.until("no leader", () -> get(url, "/health").startsWith("503")));
      assertThat(transcriptOf(cluster.port("n1"))).isEqualTo(transcriptOf(etcd.port));
      expectProbesOfTheLastNode(cluster.url("n1"));
      if (get(etcd.url(), "/livez").startsWith("200")) { // etcd has these from 3.5.11 and 3.4.29 on.
        expectProbesOfTheLastNode(etcd.url());
      }
      Cli.Result saved = EtcdPrograms.script(folder, cluster.url("n1"),
          "etcdctl %s snapshot save last.db && etcdctl snapshot status -w json last.db".formatted(cluster.asAdmin("n1")));
      assertThat(saved.out()).as(saved.err()).contains("\"revision\":4");
    }
  }

  private static void fill(int port) {
    try (GrpcClient client = new GrpcClient(port)) {
      Stream.of("MQ==", "Mg==", "Mw==").forEach(value -> client.call(Method.PUT, "{'key':'YQ==','value':'%s'}".formatted(value)));
    }
  }

  private void moveLeader(EtcdCluster cluster) throws Exception {
    String target = cluster.nodes().follower(EtcdGroup.ID);
    Cli.Result result = EtcdPrograms.script(folder, cluster.urls(), """
        set -e
        term() { etcdctl --endpoints %s get a -w fields | sed -n 's/"RaftTerm" : //p'; }
        endpoints=$ETCDCTL_ENDPOINTS
        unset ETCDCTL_ENDPOINTS
        before=$(term)
        member=$(etcdctl --endpoints "$endpoints" member list | grep ', %s,')
        echo "$member" | cut -d , -f 4 | cut -d : -f 1,2
        etcdctl --endpoints "$endpoints" move-leader "${member%%%%,*}" | cut -d ' ' -f 1,2
        until [ "$(term)" -gt "$before" ]; do sleep 0.1; done
        """.formatted(cluster.url(target), target));
    assertThat(result.out().lines().map(String::strip)).as(result.err()).containsExactly("http://127.0.0.1", "Leadership transferred");
    assertThat(result.status()).isZero();
  }

  private static List<JsonNode> transcriptOf(int port) {
    try (GrpcClient client = new GrpcClient(port)) {
      GrpcClient.OpenCall watch = client.open(Method.WATCH).send("{'create_request':{'key':'YQ==','start_revision':2,'prev_kv':true}}");
      return List.of(watch.next(), watch.next(), client.call(Method.RANGE, RANGE),
          client.call(Method.TXN, "{'compare':[{'key':'YQ==','version':3}],'success':[{'request_range':%s}]}".formatted(RANGE)),
          client.call(Method.RANGE, RANGE, "hasleader", "true"), client.call(Method.PUT, "{'key':'YQ=='}", "hasleader", "true"),
          client.call(Method.WATCH, "{'create_request':{'key':'YQ=='}}", "hasleader", "true"),
          client.call(Method.HEALTH_CHECK, "{}"), client.call(Method.HEALTH_CHECK, "{'service':'other'}"),
          client.call(Method.HEALTH_WATCH, "{}"), client.call(Method.HEALTH_WATCH, "{'service':'other'}"));
    }
  }

  private static void expectProbesOfTheLastNode(String url) throws IOException {
    assertThat(get(url, "/health").strip()).isEqualTo("503 {'health':'false','reason':'RAFT NO LEADER'}");
    assertThat(get(url, "/health?exclude=NOSPACE&serializable=true")).isEqualTo("200 {'health':'true','reason':''}");
    for (String path : List.of("/livez", "/livez/serializable_read", "/readyz?exclude=linearizable_read", "/readyz/data_corruption")) {
      assertThat(get(url, path)).as(path).isEqualTo("200 ok\n");
    }
    assertThat(get(url, "/livez?verbose")).isEqualTo("200 [+]serializable_read ok\nok\n");
    assertThat(get(url, "/readyz")).startsWith("503").contains("[-]linearizable_read failed: etcdserver: ", "[+]serializable_read ok\n");
    assertThat(get(url, "/livez/linearizable_read")).startsWith("404");
  }

  private static String get(String url, String path) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) URI.create(url + path).toURL().openConnection();
    connection.setReadTimeout((int) Await.LIMIT.toMillis());
    try (InputStream body = connection.getResponseCode() == 200 ? connection.getInputStream() : connection.getErrorStream()) {
      return connection.getResponseCode() + " " + new String(body.readAllBytes(), UTF_8).replace('"', '\'');
    }
  }
}
