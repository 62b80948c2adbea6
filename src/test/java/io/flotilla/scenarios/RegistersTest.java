package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.register.Registers;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.traffic.RegisterTraffic;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Registers on four nodes, of which three store them. The last test leaves only two nodes running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("consensus")
class RegistersTest {
  private LocalCluster cluster;
  private KvClient client;
  private Registers registers;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = LocalCluster.start(folder.resolve("cluster"), 4, "flotilla.cluster.balance=off", LocalCluster.PATIENT);
    cluster.complete("n1", "PUT", "/v1/groups/meta/members", "{'voters':['n1','n2','n3']}");
    client = KvClients.connect(cluster.contacts(), ConfigFactory.parseString(LocalCluster.PATIENT).withFallback(cluster.clientConfig()));
    registers = Registers.of(client);
    Await.until("three nodes store the registers", () -> acceptors().size() == 3);
  }

  @AfterAll
  void stop() {
    cluster.close();
    client.close();
  }

  @Test
  @Order(1)
  void theCommandsKeepExactBytesAndABackupNamesWhatItLacks() throws Exception {
    Cli.Result result = Cli.script(cluster.folder().getParent(), """
        run() { ./flotilla "$@" --data cluster --timeout 60 || echo "status $?"; }
        printf 'a\\377\\n' > value
        run register put 'site/ä b' - --if-version 0 < value
        run register get 'site/ä b' | cmp - value 2>&1
        run register delete 'site/ä b' --if-version 2
        run register get 'site/ä b' --json
        run register list
        run backup create all.gz --without registers > /dev/null
        """);

    assertThat(result.out()).as(result.err()).isEqualTo("""
        version 1
        status 1
        {"name":"site/ä b","value":"Yf8K","version":1}
        site/ä b
        """);
    assertThat(result.err()).contains("the register has version 1", "lacks the registers");
    cluster.expect(404, "GET", "/v1/kv/site/%C3%A4%20b", "");
    assertThat(registers.deleteIfVersion("site/ä b", 1).toCompletableFuture().join()).isEqualTo(new RegisterReply.Deleted(true));
    cluster.expect(404, "GET", "/v1/registers/site/%C3%A4%20b", "");
  }

  @Test
  @Order(2)
  void theOthersGoOnWhileAnAcceptorIsStopped() throws Exception {
    String stopped = acceptors().getFirst();
    try (RegisterTraffic traffic = new RegisterTraffic("stop", cluster, registers)) {
      traffic.awaitProgress(cluster.ids());
      cluster.suspend(stopped);
      try {
        traffic.awaitProgress(cluster.ids().stream().filter(id -> !id.equals(stopped)).toList());
      } finally {
        cluster.resume(stopped);
      }
      traffic.awaitProgress(cluster.ids());
      traffic.verify();
    }
  }

  @Test
  @Order(3)
  void theValuesSurviveADrainAndKills() throws Exception {
    List<String> before = acceptors();
    String drained = before.getFirst();
    try (RegisterTraffic traffic = new RegisterTraffic("drain", cluster, registers)) {
      traffic.awaitProgress(cluster.ids());
      cluster.complete(before.getLast(), "POST", "/v1/nodes/" + drained + "/drain", "");
      cluster.kill(List.of(drained, before.getLast()));
      List<String> survivors = cluster.aliveIds();
      traffic.awaitProgress(survivors);
      assertThat(acceptors()).containsAll(survivors).doesNotContain(drained);

      cluster.kill(survivors);
      cluster.restart(survivors);
      traffic.awaitProgress(survivors);
      traffic.verify();
    }
  }

  private List<String> acceptors() {
    return Await.value("the list of registers", () ->
        registers.list().toCompletableFuture().join() instanceof RegisterReply.Listed listed
            ? Optional.of(listed.acceptors()) : Optional.empty());
  }
}
