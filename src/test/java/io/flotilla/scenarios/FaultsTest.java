package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.traffic.JavaCaller;
import io.flotilla.scenarios.traffic.Traffic;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills or pauses some of three nodes, or makes their disks fail, while clients send requests. The nodes take no snapshots here, so a restarted
 * node must catch up from the log. One node has three event loops, as on a machine with six cores.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("consensus")
class FaultsTest {
  private static final String STORE = "g1";
  private static final Duration LONG_STOP = Duration.ofSeconds(5);

  private LocalCluster cluster;
  private String scenario;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = LocalCluster.start(folder.resolve("cluster"), 3, "flotilla.raft.snapshot-after-entries=0");
    cluster.kill("n1");
    cluster.restartWith("n1", "flotilla.loops.count=3");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** Makes all three nodes healthy again. Each scenario uses its own keys. */
  @BeforeEach
  void recover(TestInfo test) {
    cluster.aliveIds().forEach(cluster::allowWrites);
    cluster.ids().stream().filter(id -> !cluster.aliveIds().contains(id)).forEach(cluster::restart);
    cluster.awaitReady(cluster.ids());
    scenario = test.getTestMethod().orElseThrow().getName();
  }

  @Test
  void theLeaderIsKilled() {
    try (Traffic traffic = Traffic.start(scenario, cluster::urls)) {
      String leader = cluster.leader(STORE);
      cluster.kill(leader);
      traffic.awaitProgress();
      assertThat(cluster.leader(STORE)).isNotEqualTo(leader);
      cluster.restart(leader);
      cluster.awaitCaughtUp(STORE, leader);
      assertThat(cluster.replicaNumber(STORE, leader, "snapshotIndex")).as("it caught up from the log").isZero();
      traffic.awaitProgress();
      traffic.verify();
    }
  }

  @Test
  void allNodesAreKilledAndTwoAreRestarted() {
    try (Traffic traffic = Traffic.start(scenario, cluster::urls)) {
      String lost = cluster.leader(STORE);
      cluster.kill(cluster.ids());
      cluster.restart(cluster.ids().stream().filter(id -> !id.equals(lost)).toList());
      traffic.awaitProgress();
      assertThat(cluster.aliveIds()).hasSize(2).doesNotContain(lost);
      traffic.verify();
    }
  }

  @Test
  void theLeaderIsPausedAndThenContinuesAsAFollower() {
    try (Traffic traffic = Traffic.start(scenario, cluster::urls)) {
      String leader = cluster.leader(STORE);
      cluster.suspend(leader);
      try {
        Await.pass(LONG_STOP);
        traffic.awaitProgress();
      } finally {
        cluster.resume(leader);
      }
      cluster.awaitCaughtUp(STORE, leader);
      traffic.awaitProgress();
      traffic.verify();
    }
  }

  @Test
  void theDiskOfTheLeaderFailsTemporarily() {
    try (Traffic traffic = Traffic.start(scenario, cluster::urls)) {
      String leader = cluster.leader(STORE);
      cluster.failWrites(leader);
      cluster.awaitSilence(leader);
      traffic.awaitProgress();
      cluster.allowWrites(leader);
      cluster.awaitReady(List.of(leader));
      cluster.awaitCaughtUp(STORE, leader);
      traffic.verify();
    }
  }

  @Test
  void allDisksFailTemporarily() {
    try (Traffic traffic = Traffic.start(scenario, cluster::urls)) {
      List<String> all = cluster.ids();
      all.forEach(cluster::failWrites);
      assertNotAcknowledged(all.getFirst());
      all.forEach(cluster::allowWrites);
      cluster.awaitReady(all);
      traffic.awaitProgress();
      traffic.verify();
    }
  }

  private void assertNotAcknowledged(String id) {
    try {
      assertThat(cluster.sendJson(id, "PUT", "/v1/kv/" + scenario + "-refused", "").statusCode()).isGreaterThanOrEqualTo(500);
    } catch (IOException _) {
      // The write of another client has failed first, and the node has closed its port.
    }
  }

  @Test
  void aJavaClientInAnotherJvmFollowsTheLeader() {
    String key = scenario;
    try (JavaCaller caller = new JavaCaller(cluster)) {
      Await.until("a write succeeds", () -> caller.call(key, new Call.Put("first")) instanceof Outcome.Written);
      cluster.kill(cluster.leader(STORE));
      Await.until("a write succeeds again", () -> caller.call(key, new Call.Append("+")) instanceof Outcome.Written);
      Await.until("a read succeeds", () -> caller.call(key, new Call.Get()) instanceof Outcome.Found);
      caller.verify();
    }
  }
}
