package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A burst of short batches asks for replies of 2 GB together, with the default heap. The large value is in g2, which has the keys from m on. */
@Tag("slow")
@Tag("store")
class LargeRepliesTest {
  private static final int BATCHES = 2_000;

  @ParameterizedTest(name = "with writes to {0}")
  @ValueSource(strings = {"same-group/", "another-group/"})
  void aBurstOfBatchesThatReadALargeValueEndsNoNode(String prefix, @TempDir Path folder) throws IOException {
    try (LocalCluster cluster = LocalCluster.start(folder.resolve("cluster"), 1, "--heap=512m", "flotilla.cluster.balance=off", LocalCluster.PATIENT);
        CoordinationClient client = KvClients.connect(cluster.contacts(), cluster.clientConfig())) {
      cluster.expect(201, "POST", "/v1/groups", "{'id':'g2'}");
      String shard = cluster.expect(200, "POST", "/v1/shards/s1/split", "{'at':'m'}").at("/shards/1/id").asString();
      cluster.complete("n1", "POST", "/v1/shards/%s/move".formatted(shard), "{\"group\":\"g2\"}");
      cluster.complete("n1", "PUT", "/v1/kv/value", "x".repeat(1_000_000));
      Await.until("a batch succeeds", () -> putAndGet(client, prefix + 0).join() == KvReply.BatchApplied.class);

      List<CompletableFuture<Class<?>>> replies = IntStream.range(0, BATCHES).mapToObj(number -> putAndGet(client, prefix + number)).toList();

      assertThat(replies.stream().map(CompletableFuture::join).toList()).contains(KvReply.BatchApplied.class);
      assertThat(cluster.aliveIds()).containsExactly("n1");
      Await.until("a batch succeeds again", () -> putAndGet(client, prefix + 0).join() == KvReply.BatchApplied.class);
    }
  }

  /** Returns only the kind of the reply, because this JVM has no room for all of them either. */
  private static CompletableFuture<Class<?>> putAndGet(CoordinationClient client, String key) {
    return client.execute(new KvRequest.Batch(List.of(new KvRequest.Put(Key.of(key), new byte[0], KvRequest.Condition.ALWAYS),
        new KvRequest.Get(Key.of("value"), KvRequest.Consistency.LINEARIZABLE)))).toCompletableFuture().thenApply(KvReply::getClass);
  }
}
