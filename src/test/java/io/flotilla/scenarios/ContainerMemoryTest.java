package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.batch.JobRun;
import io.flotilla.scenarios.batch.MemoryCgroup;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a real memory limit, and the default settings for slots and for the memory of tasks. */
@Tag("slow")
@Tag("jobs")
class ContainerMemoryTest {
  private static final long LIMIT_BYTES = 1536 << 20;
  /** Both take 2 GiB as fast as they can. The second one has four processes that leave their parent and their session. */
  private static final List<String> MAPPERS = List.of(
      "dd if=/dev/zero of=/dev/null bs=2047M count=1",
      "for i in 1 2 3 4; do (setsid dd if=/dev/zero of=/dev/null bs=512M count=100 &); done; sleep 60");

  @TempDir
  private Path folder;

  /** From version 1.28, Kubernetes ends the whole container if the kernel kills one process. So the kernel must kill none. */
  @Test
  void aScriptThatTakesAllMemoryFailsOnlyItsJob() throws IOException {
    Optional<MemoryCgroup> created = MemoryCgroup.create(LIMIT_BYTES);
    assumeTrue(created.isPresent(), "needs the right to create a cgroup with a memory limit");
    try (MemoryCgroup container = created.orElseThrow();
        LocalCluster cluster = LocalCluster.start(folder.resolve("cluster"), 1, LocalCluster.PATIENT)) {
      cluster.kill("n1");
      cluster.restartBehind("n1", container.prefix());
      cluster.awaitReady(List.of("n1"));
      Path input = Files.writeString(folder.resolve("input"), "a");

      for (String mapper : MAPPERS) {
        JobRun run = JobRun.submit(cluster, JobRun.job("stream", folder.resolve("out"), 0, input.toString()).put("mapper", mapper));
        Await.until("the job ends", () -> {
          assertServesAWrite(cluster);
          return run.status().hasNonNull("ended");
        });
        assertThat(container.events()).contains("oom_kill 0");
        run.awaitFailure("flotilla.mapreduce.task-memory");
      }
    }
  }

  private static void assertServesAWrite(LocalCluster cluster) {
    try {
      assertThat(cluster.sendJson("n1", "PUT", "/v1/kv/key", "1").statusCode()).isBetween(200, 204);
    } catch (IOException e) {
      throw new AssertionError("the node has not answered", e);
    }
  }
}
