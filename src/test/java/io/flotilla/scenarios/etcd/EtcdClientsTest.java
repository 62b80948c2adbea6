package io.flotilla.scenarios.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.cluster.Member;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** etcdctl and jetcd, unmodified, on two nodes. */
@Tag("slow")
@Tag("etcd")
@Timeout(600)
class EtcdClientsTest {
  @TempDir
  private static Path folder;
  @AutoClose
  private static EtcdCluster cluster;

  @AutoClose
  private final Client jetcd = Client.builder().endpoints(cluster.urls().split(",", -1)).build();

  @BeforeAll
  static void start() {
    cluster = EtcdCluster.start(folder.resolve("cluster"), 2);
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  @Test
  void etcdctlPrintsItsTranscript() throws Exception {
    EtcdPrograms.assumeEtcd();

    Cli.Result result = EtcdPrograms.script(folder, cluster.urls(), """
        set -e
        first=$(etcdctl put ctl/a 1 -w fields | sed -n 's/"Revision" : //p')
        lease=$(etcdctl lease grant 600 | cut -d ' ' -f 2)
        etcdctl put ctl/b 2 --lease "$lease"
        etcdctl lease keep-alive --once "$lease" | cut -d ' ' -f 3-
        printf 'value("ctl/a") = "1"\\n\\nput ctl/a 3\\nget ctl/b\\n\\n\\n' | etcdctl txn | grep .
        etcdctl get --prefix ctl/ --sort-by MODIFY --keys-only | grep .
        etcdctl lease revoke "$lease" | cut -d ' ' -f 3
        exec 3< <(exec timeout 60 etcdctl watch --prefix ctl/ --rev "$first")
        head -n 12 <&3 | paste -sd ' '
        kill $!
        etcdctl lock ctl-lock echo locked
        etcdctl member list | cut -d , -f 3
        etcdctl endpoint health 2>&1 | grep -c 'is healthy'
        etcdctl endpoint status | cut -d , -f 3,5 | sort
        etcdctl user list 2>&1 | tail -n 1
        """);

    assertThat(result.out().lines().map(String::strip)).as(result.err())
        .containsExactly("OK", "keepalived with TTL(600)", "SUCCESS", "OK", "ctl/b",
        "2", "ctl/b", "ctl/a", "revoked", "PUT ctl/a 1 PUT ctl/b 2 PUT ctl/a 3 DELETE ctl/b", "locked", "n1", "n2", "2",
        "3.6.0, false",
        "3.6.0, true", "Error: rpc error: code = Unimplemented desc = flotilla: this call is not offered; use 'flotilla access'");
  }

  @Test
  void jetcdWritesReadsAndWatchesUntilALeaseEnds() throws Exception {
    KV kv = jetcd.getKVClient();
    long first = kv.put(bytes("j/a"), bytes("1")).get().getHeader().getRevision();
    List<String> events = new CopyOnWriteArrayList<>();
    jetcd.getWatchClient().watch(bytes("j/"),
        WatchOption.builder().isPrefix(true).withRevision(first).withPrevKV(true).build(), response ->
        response.getEvents()
            .forEach(event -> events.add("%s %s %s>%s".formatted(event.getEventType(), event.getKeyValue().getKey(),
            event.getPrevKV().getValue(), event.getKeyValue().getValue()))));
    long lease = jetcd.getLeaseClient().grant(8).get().getID();

    boolean hasHeld = kv.txn().If(new Cmp(bytes("j/a"), Cmp.Op.EQUAL, CmpTarget.modRevision(first)))
        .Then(Op.put(bytes("j/a"), bytes("2"), PutOption.DEFAULT),
            Op.put(bytes("j/b"), bytes("3"), PutOption.builder().withLeaseId(lease).build()))
        .commit().get().isSucceeded();

    assertThat(hasHeld).isTrue();
    assertThat(kv.get(bytes("j/a"), GetOption.builder().withRevision(first).build()).get().getKvs().getFirst()
        .getValue()).isEqualTo(bytes("1"));
    Await.until("the lease has ended", () -> events.size() >= 4);
    assertThat(events).containsExactly("PUT j/a >1", "PUT j/a 1>2", "PUT j/b >3", "DELETE j/b 3>");
    assertThat(jetcd.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT).get().getTTL()).isEqualTo(-1);
    assertThat(jetcd.getClusterClient().listMember().get().getMembers()).flatMap(Member::getClientURIs).map(URI::toString)
        .containsExactly(cluster.url("n1"), cluster.url("n2"));
  }

  @Test
  void theLocksOfJetcdAndEtcdctlExcludeEachOther() throws Exception {
    EtcdPrograms.assumeEtcd();
    long lease = jetcd.getLeaseClient().grant(600).get().getID();
    ByteSequence held = jetcd.getLockClient().lock(bytes("shared"), lease).get().getKey();
    Process other = EtcdPrograms.shell(folder, cluster.urls(),
        "exec etcdctl lock --ttl 600 shared -- etcdctl get --print-value-only proof").start();
    try {
      Await.until("etcdctl waits", () ->
          jetcd.getKVClient().get(bytes("shared/"), GetOption.builder().isPrefix(true).build()).get().getCount() == 2);

      jetcd.getKVClient().put(bytes("proof"), bytes("written under the lock")).get();
      jetcd.getLockClient().unlock(held).get();

      assertThat(new String(other.getInputStream().readAllBytes(), UTF_8)).isEqualTo("written under the lock\n");
    } finally {
      other.destroyForcibly();
    }
  }

  @Test
  void anObserverSeesEachLeaderAndEachOfItsValues() throws Exception {
    Election election = jetcd.getElectionClient();
    LeaderKey first = election.campaign(bytes("e"), jetcd.getLeaseClient().grant(600).get().getID(), bytes("one")).get()
        .getLeader();
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    election.observe(bytes("e"), new Election.Listener() {
      @Override
      public void onNext(LeaderResponse response) {
        seen.add(response.getKv().getValue().toString());
      }

      @Override
      public void onError(Throwable failure) {
        seen.add(failure.toString());
      }

      @Override
      public void onCompleted() {
        seen.add("the end");
      }
    });
    assertThat(seen.take()).isEqualTo("one");
    CompletableFuture<?> second =
        election.campaign(bytes("e"), jetcd.getLeaseClient().grant(600).get().getID(), bytes("four"));

    election.proclaim(first, bytes("two")).get();
    election.proclaim(first, bytes("three")).get();
    assertThat(second).isNotDone();
    election.resign(first).get();

    second.get();
    assertThat(List.of(seen.take(), seen.take(), seen.take())).containsExactly("two", "three", "four");
  }
}
