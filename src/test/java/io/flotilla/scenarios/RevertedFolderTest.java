package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BackupReader;
import io.flotilla.kv.SavedKey;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of three real nodes restarts from an older copy of its data folder. */
@Tag("slow")
@Tag("consensus")
class RevertedFolderTest {
  private static final String FILLER = "x".repeat(100_000);
  private static final int FILLERS = 15;

  @TempDir
  private Path folder;
  private LocalCluster cluster;

  @BeforeEach
  void start() {
    cluster = LocalCluster.start(folder.resolve("cluster"), 3, LocalCluster.PATIENT, "--groups=1",
        "flotilla.cluster.balance=off", "flotilla.kv.records-in-memory=512 KiB");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void contradictedAndLostLogsAreQuarantinedAndRepaired() throws Exception {
    putMany("n1", "filler", FILLERS, FILLER);
    Await.until("n1 has records on disk, which the copy needs too", () -> cluster.replicaNumber("g1", "n1", "diskBytes") > 0);
    loseWritesThatOnlyN1Keeps();
    Await.until("n1 is quarantined", () -> reports("n1", "contradicts its committed entry"));
    cluster.kill("n1");
    cluster.restart("n1");
    Await.until("n1 is still quarantined", () -> reports("n1", "flotilla nodes repair n1"));
    assertThat(read("n1", "a")).isEqualTo("old");
    assertThat(read("n1", "a?consistency=stale")).isEqualTo("old");
    repair("n1");
    assertThat(salvageCopyOf("n1")).containsEntry("a", "new").containsEntry("filler0", FILLER).hasSize(1 + FILLERS + 5);

    Await.until("n2 is quarantined", this::revertFollower);
    Cli.until(status -> status.out().contains("n2: the replica of g1 is quarantined: it has lost its log"),
        folder, "status", "--endpoint", cluster.url("n1").toString());
    repair("n2");
    for (String node : cluster.ids()) {
      lead(node);
      assertThat(read(node, "a")).isEqualTo("old");
    }
  }

  private void loseWritesThatOnlyN1Keeps() throws Exception {
    lead("n1");
    put("n1", "a", "old");
    cluster.awaitCaughtUp("g1", "n2");
    cluster.kill("n3");
    copyN2();
    put("n1", "a", "new");
    putMany("n1", "lost", 5, "value");
    long term = cluster.replicaNumber("g1", "n1", "term");
    cluster.kill(List.of("n1", "n2"));
    revertN2();
    cluster.restart(List.of("n2", "n3"));
    cluster.awaitReady(List.of("n2", "n3"));
    // Elections after the copy may have raised n1's term. The new history must outrank it.
    while (cluster.replicaNumber("g1", "n2", "term") <= term) {
      lead(cluster.follower("g1"));
    }
    putMany("n2", "other", 20, "value");
    cluster.restart("n1");
  }

  /** False if an election has come in between, because a new leader does not know what n2 had acknowledged. */
  private boolean revertFollower() throws Exception {
    lead("n1");
    copyN2();
    putMany("n1", "later", 5, "value");
    cluster.awaitCaughtUp("g1", "n2");
    cluster.kill("n2");
    revertN2();
    cluster.restart("n2");
    String lost = "g1 is quarantined: it has lost its log";
    Await.until("n2 is quarantined or has caught up",
        () -> reports("n2", lost) || cluster.replica("g1", "n2").orElseThrow().path("lastApplied").asLong()
            >= cluster.replicaNumber("g1", "n1", "commitIndex"));
    return reports("n2", lost);
  }

  private void copyN2() throws Exception {
    cluster.suspend("n2");
    shell("cp -a cluster/n2 older");
    cluster.resume("n2");
  }

  private void revertN2() throws Exception {
    shell("rm -r cluster/n2 && mv older cluster/n2");
  }

  private void shell(String command) throws Exception {
    Cli.Result result = Cli.run(new ProcessBuilder("sh", "-c", command).directory(folder.toFile()));
    assertThat(result.status()).as(result.err()).isZero();
  }

  private void repair(String node) {
    Cli.until(result -> result.status() == 0, folder, "nodes", "repair", node, "--endpoint", cluster.url(node).toString());
    cluster.awaitReady(List.of(node));
  }

  private Map<String, String> salvageCopyOf(String node) throws Exception {
    try (Stream<Path> copies = Files.list(cluster.folder().resolve(node).resolve("quarantine"))) {
      Cli.Result result = Cli.run(folder, "backup", "salvage", "rescued.gz", "--accept-loss",
          copies.sorted().findFirst().orElseThrow().toString());
      assertThat(result.status()).as(result.err()).isZero();
      assertThat(result.out() + result.err()).doesNotContain("damaged");
    }
    Map<String, String> saved = new TreeMap<>();
    try (BackupReader reader = BackupReader.open(Files.newInputStream(folder.resolve("rescued.gz")))) {
      for (Optional<SavedKey> next = reader.next(); next.isPresent(); next = reader.next()) {
        saved.put(next.get().key().toString(), new String(next.get().value(), StandardCharsets.UTF_8));
      }
    }
    return saved;
  }

  private boolean reports(String node, String reason) throws IOException {
    return cluster.get(node, "/readyz").body().contains(reason);
  }

  private void lead(String node) {
    cluster.complete(node, "POST", "/v1/groups/g1/leader", "{'node':'%s'}".formatted(node));
  }

  private void putMany(String node, String prefix, int count, String value) {
    for (int i = 0; i < count; i++) {
      put(node, prefix + i, value);
    }
  }

  private void put(String node, String key, String value) {
    Await.until(key + " is written", () -> cluster.sendJson(node, "PUT", "/v1/kv/" + key, value).statusCode() < 300);
  }

  private String read(String node, String query) {
    return Await.value("an answer to " + query,
        () -> Optional.of(cluster.get(node, "/v1/kv/" + query)).filter(answer -> answer.statusCode() == 200)).body();
  }
}
