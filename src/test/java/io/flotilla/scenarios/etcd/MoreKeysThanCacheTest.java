package io.flotilla.scenarios.etcd;

import static io.flotilla.scenarios.etcd.Messages.base64;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Compares Flotilla with a real etcd while the cache of the keys is complete, then partial, and then loses its room to leases. */
@Tag("slow")
@Tag("etcd")
class MoreKeysThanCacheTest {
  private static final String SMALL_CACHE = "has more keys than fit into its cache";
  private static final int KEYS_PER_TXN = 100;

  private final Random random = new Random(1);
  private final List<String> keys = new ArrayList<>();
  private final List<GrpcClient> ours = new ArrayList<>();
  @TempDir
  private Path folder;
  @AutoClose
  private RealEtcd etcd;
  @AutoClose
  private EtcdCluster flotilla;
  @AutoClose
  private GrpcClient theirs;
  private long revision;
  private long floor = 1;

  /** The cache has up to 1 MiB, and a key takes about 220 bytes of it. */
  @Test
  void allRepliesAreEqualAndNothingIsRefused() throws Exception {
    etcd = new RealEtcd(folder);
    theirs = new GrpcClient(etcd.port);
    flotilla = EtcdCluster.start(folder.resolve("cluster"), 3, "flotilla.raft.max-state-size=9 MiB", "flotilla.kv.records-in-memory=4 MiB");
    flotilla.nodes().ids().forEach(id -> ours.add(new GrpcClient(flotilla.port(id))));
    try {
      addKeys(2_000, 2_000);
      Await.until("the keys spill", () -> flotilla.nodes().replicaNumber(EtcdGroup.ID, "n1", "diskBytes") > 0);
      compareRequests();
      assertThat(log()).doesNotContain(SMALL_CACHE);

      addKeys(8_000, 10);
      Await.until("the cache is too small", () -> log().contains(SMALL_CACHE));
      compareRequests();

      for (int round = 0; round < 3; round++) {
        IntStream.range(0, 2_500).forEach(_ -> compare(Method.LEASE_GRANT, "{'TTL':3600,'ID':%d}".formatted(random.nextLong(1, 1L << 50))));
        compareRequests();
      }
    } finally {
      ours.forEach(GrpcClient::close);
    }
  }

  private String log() throws IOException {
    return Files.readString(flotilla.nodes().folder().resolve("logs/n1.log"));
  }

  private void addKeys(int count, int valueBytes) {
    for (int txn = 0; txn < count / KEYS_PER_TXN; txn++) {
      compare(Method.TXN, IntStream.range(0, KEYS_PER_TXN).mapToObj(_ -> "{'request_put':%s}".formatted(putOf(newKey(), valueBytes)))
          .collect(Collectors.joining(",", "{'success':[", "]}")));
    }
  }

  private void compareRequests() {
    try (WatchComparison watchers = new WatchComparison(ours.getFirst(), theirs, new TreeSet<>(), "revision " + revision)) {
      watchers.compareAnswers("{'create_request':{%s,'prev_kv':true}}".formatted(prefixOf(anyKey(), 1)));
      for (int step = 0; step < 300; step++) {
        switch (random.nextInt(8)) {
          case 0 -> compare(Method.PUT, putOf(random.nextBoolean() ? anyKey() : newKey(), 10));
          case 1 -> compare(Method.DELETE_RANGE, "{%s,'prev_kv':true}".formatted(prefixOf(anyKey(), 3)));
          case 2 -> compare(Method.RANGE, "{'key':'%s','revision':%d}".formatted(base64(anyKey()), anyRevision()));
          case 3 -> compare(Method.RANGE, "{%s,'count_only':true,'revision':%d}".formatted(prefixOf(anyKey(), 1), anyRevision()));
          default -> comparePages();
        }
      }
      watchers.compareAnswers("{'create_request':{%s,'start_revision':%d}}".formatted(prefixOf(anyKey(), 2), revision - 50));
      watchers.compareEvents(revision);
    }
    floor = revision - 20;
    compare(Method.COMPACT, "{'revision':%d,'physical':true}".formatted(floor));
  }

  private void comparePages() {
    long at = anyRevision();
    for (String start : IntStream.range(0, 3).mapToObj(_ -> anyKey()).sorted().toList()) {
      compare(Method.RANGE, "{'key':'%s','range_end':'AA==','limit':5,'revision':%d}".formatted(base64(start), at));
    }
  }

  private void compare(Method method, String json) {
    JsonNode answer = ours.get(random.nextInt(ours.size())).call(method, json);
    assertThat(answer).as("%s %.300s", method, json).isEqualTo(theirs.call(method, json));
    assertThat(answer.has("header")).as("%s succeeds: %.300s", method, answer).isTrue();
    revision = answer.path("header").path("revision").asLong();
  }

  private String putOf(String key, int valueBytes) {
    return "{'key':'%s','value':'%s'}".formatted(base64(key), base64(randomText(valueBytes)));
  }

  private static String prefixOf(String key, int length) {
    return "'key':'%s','range_end':'%s'".formatted(base64(key.substring(0, length)), base64(key.substring(0, length) + "z"));
  }

  private String newKey() {
    keys.add(randomText(200));
    return keys.getLast();
  }

  private String anyKey() {
    return keys.get(random.nextInt(keys.size()));
  }

  private long anyRevision() {
    return random.nextBoolean() ? revision : random.nextLong(floor, revision + 1);
  }

  private String randomText(int length) {
    byte[] bytes = new byte[length / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
