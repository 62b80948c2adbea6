package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port with TLS and access control, as etcdctl and curl use it. */
@Tag("slow")
@Tag("etcd")
class EtcdAccessTest {
  @Test
  void eachNameGetsExactlyItsOwnKeys(@TempDir Path folder) throws Exception {
    EtcdPrograms.assumeEtcd();
    Authority authority = Authority.create(folder);
    TlsSettings server = authority.issue("server", "localhost");
    authority.issue("kube", "kube");
    authority.issue("stranger", "stranger");
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 1,
        "flotilla.etcd.tls.certificate=" + server.certificate(), "flotilla.etcd.tls.key=" + server.key(),
        "flotilla.etcd.tls.client-ca=" + authority.certificate())) {
      assertThat(cluster.flotilla("access add kube --write etcd://").status()).isZero();
      String token = cluster.flotilla("access add shop --write etcd://shop/ --read etcd://config/ --write other/ --token").out().strip();

      Cli.Result result = EtcdPrograms.script(folder, "https://localhost:" + cluster.port("n1"), """
          export ETCDCTL_CACERT=%s
          try() { "$@" 2>&1 | tail -n 1 | sed 's/.*etcdserver: //; s/)$//'; }
          kube() { etcdctl --cert kube.pem --key kube.key "$@"; }
          shop() { etcdctl --user shop:%s "$@"; }
          until shop get shop/a > /dev/null 2>&1; do sleep 0.1; done
          lease=$(kube lease grant 600 | cut -d ' ' -f 2)
          try kube put config/a 1 --lease "$lease"
          try shop put shop/a 2
          try shop get config/a
          for refused in 'put config/a 3' 'put other/a 3' 'get --prefix sho' 'del --from-key shop/' 'compact 2' 'lock l true' \
              "put shop/b 3 --lease $lease" "lease revoke $lease"; do
            try shop $refused
          done | uniq -c
          printf '\\n\\nput config/a 3\\n\\n' | try shop txn
          shop watch --prefix '' 2>&1 | grep -c 'permission denied'
          try etcdctl get config/a
          try etcdctl --user kube:%<s get config/a
          try etcdctl --cert stranger.pem --key stranger.key get config/a
          post() { curl -s --cacert "$ETCDCTL_CACERT" "$@" "$ETCDCTL_ENDPOINTS/v3/kv/range" -d '{"key":"c2hvcC9h"}' | grep -o '"value[^}]*\\|invalid auth token' | uniq; }
          post --http1.1 -H 'Authorization: %<s'
          post --cert kube.pem --key kube.key
          post -H 'Authorization: wrong'
          """.formatted(authority.certificate(), token));

      assertThat(result.out().lines().map(String::strip)).as(result.err())
          .containsExactly("OK", "OK", "1", "8 permission denied",
          "permission denied", "1", "user name is empty", "authentication failed, invalid user ID or password",
          "permission denied", "\"value\":\"Mg==\"", "\"value\":\"Mg==\"", "invalid auth token");
    }
  }

  @Test
  void operatorsCallsAreAuditedAndWrongTokensAreThrottled(@TempDir Path folder) throws Exception {
    EtcdPrograms.assumeEtcd();
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 1, "flotilla.access=on")) {
      String admin = cluster.flotilla("access add root --admin --token").out().strip();
      String reader = cluster.flotilla("access add cron --read etcd://a --token").out().strip();
      String operator = cluster.flotilla("access add ops --operate --token").out().strip();
      String writer = cluster.flotilla("access add app --write etcd:// --token").out().strip();

      Cli.Result result = EtcdPrograms.script(folder, cluster.url("n1"), """
          admin=%s writer=%s
          status() { curl -s -o /dev/null -w '%%{http_code}\\n' -H "Authorization: $1" "$ETCDCTL_ENDPOINTS$2" "${@:3}"; }
          until [ "$(status "Bearer $writer" /metrics)" = 200 ]; do sleep 1; done
          status '' /metrics
          status "$writer" /v3/maintenance/transfer-leadership -d '{}'
          status "$writer" /v3/maintenance/hashkv -d '{}'
          status "$admin" /v3/maintenance/hashkv -d '{}'
          etcdctl --user "app:$writer" snapshot save a.db 2>&1 | tail -n 1 | grep -o 'permission denied'
          etcdctl --user "root:$admin" snapshot save a.db 2> /dev/null
          status "%s" /v3/maintenance/defragment -d '{}'
          status "$writer" /v3/maintenance/defragment -d '{}'
          status "%s" /v3/maintenance/defragment -d '{}'
          for _ in {1..25}; do status wrong /v3/kv/range -d '{"key":"YQ=="}'; done | sort -u
          status "$writer" /v3/kv/range -d '{"key":"YQ=="}'
          """.formatted(admin, writer, reader, operator));

      assertThat(result.out().lines()).as(result.err()).containsExactly(
          "401", "403", "403", "200", "permission denied", "Snapshot saved at a.db", "403", "200", "200", "401", "429", "200");
      Path file = cluster.nodes().folder().resolve("logs/n1.log");
      Await.until("the last refusal is logged", () -> Files.readString(file).contains("\"status\":429"));
      String log = Files.readString(file).replaceAll("\"token\":\"[^\"]*\",", "").replace('"', '\'');
      assertThat(log).doesNotContain(admin, writer).contains(
          "'address':'127.0.0.1','name':'root','request':'/etcdserverpb.Maintenance/Snapshot','status':200",
          "'name':'app','request':'/etcdserverpb.Maintenance/Snapshot','status':403",
          "'name':'cron','request':'/etcdserverpb.Maintenance/Defragment','status':403",
          "'name':'ops','request':'/etcdserverpb.Maintenance/Defragment','status':200",
          "'name':'','request':'/etcdserverpb.KV/Range','status':429");
    }
  }

  @Test
  void withoutAccessControlATokenIsObeyedAndASnapshotNeedsOne(@TempDir Path folder) throws Exception {
    EtcdPrograms.assumeEtcd();
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 1, "flotilla.log.level=warn")) {
      String reader = cluster.flotilla("access add cron --read etcd://config/ --token").out().strip();

      Cli.Result result = EtcdPrograms.script(folder, cluster.url("n1"), """
          try() { etcdctl "$@" 2>&1 | tail -n 1 | sed 's/.*etcdserver: //; s/)$//'; }
          status() { curl -s -o /dev/null -w '%%{http_code}\\n' -H "$1" "$ETCDCTL_ENDPOINTS$2" "${@:3}"; }
          try put config/a 1
          try --user cron:%s get config/a
          try --user cron:%<s put config/a 2
          try --user cron:flotilla_revoked put config/a 2
          try --user root:password-of-etcd put config/a 2
          try snapshot save a.db | grep -o access-token
          try %s snapshot save a.db
          status 'Authorization: wrong' /v3/kv/range -d '{"key":"YQ=="}'
          status 'Host: localhost' /v3/maintenance/hashkv -d '{}'
          status 'Host: evil.example' /v3/kv/range -d '{"key":"YQ=="}'
          status 'Host: evil.example' /metrics
          status 'Host: evil.example' /health
          """.formatted(reader, cluster.asAdmin("n1")));

      assertThat(result.out().lines()).as(result.err()).containsExactly("OK", "1", "permission denied",
          "authentication failed, invalid user ID or password", "OK", "access-token", "Snapshot saved at a.db",
          "401", "200", "403", "403", "200");
      Await.until("the snapshot is audited", () -> Files.readString(cluster.nodes().folder().resolve("logs/n1.log"))
          .contains("\"token\":\"local\",\"request\":\"/etcdserverpb.Maintenance/Snapshot\",\"status\":200"));
    }
  }

  @Test
  void aWatcherEndsWhenItsNameIsRemoved(@TempDir Path folder) throws Exception {
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 1, "flotilla.access=on");
        GrpcClient grpc = new GrpcClient(cluster.port("n1"))) {
      String token = cluster.flotilla("access add reader --read etcd:// --token").out().strip();
      Await.until("the node knows the token",
          () -> grpc.call(Method.RANGE, "{'key':'YQ=='}", "token", token).has("header"));
      GrpcClient.OpenCall stream = grpc.open(Method.WATCH, "token", token).send("{'create_request':{'key':'YQ=='}}");
      assertThat(stream.next().has("canceled")).isFalse();
      assertThat(grpc.call(Method.LEASE_GRANT, "{'TTL':5}", "token", token).toString()).contains("permission denied");

      cluster.flotilla("access remove reader");

      assertThat(stream.next().path("cancel_reason").asString())
          .isEqualTo("rpc error: code = Unauthenticated desc = etcdserver: invalid auth token");
    }
  }
}
