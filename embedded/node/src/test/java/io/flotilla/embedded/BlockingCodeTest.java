package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** An application's code blocks on three nodes. Each node has one event loop, which must go on sending heartbeats. */
@Tag("slow")
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BlockingCodeTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  /** Long, so that a busy machine causes no election. */
  private static final Duration ELECTION_TIMEOUT_MIN = Duration.ofSeconds(3);
  private static final Duration ELECTION_TIMEOUT_MAX = Duration.ofSeconds(4);
  private static final byte[] VALUE = {1};

  private final List<FlotillaNode> nodes = new ArrayList<>();
  private final AtomicInteger sleepers = new AtomicInteger();
  private final CompletableFuture<Void> wakeUp = new CompletableFuture<>();
  private final CompletableFuture<Void> wakeUpOnN1 = new CompletableFuture<>();

  @BeforeAll
  void start(@TempDir Path folder) {
    Map<String, Integer> ports = new TreeMap<>();
    IDS.forEach(id -> ports.put(id, Nodes.freePort()));
    List<String> founders = IDS.stream().map(id -> id + "=127.0.0.1:" + ports.get(id)).toList();
    for (String id : IDS) {
      Config config = Nodes.config(folder.resolve(id), ports.get(id), """
          node.id = %s, cluster.initial-nodes = "%s", http { enabled = on, port = %d }, loops.count = 1
          raft { election-timeout-min = %d ms, election-timeout-max = %d ms }
          """.formatted(id, String.join(",", founders), Nodes.freePort(), ELECTION_TIMEOUT_MIN.toMillis(), ELECTION_TIMEOUT_MAX.toMillis()));
      nodes.add(FlotillaNode.builder(config).machine("counter", Counter::new).machine("sleeper", () -> new Sleeper(wakeUp))
          .machine("uneven", () -> new Sleeper(id.equals("n1") ? wakeUpOnN1 : CompletableFuture.completedFuture(null))).start());
    }
    nodes.forEach(node -> node.awaitReady(Nodes.LIMIT));
  }

  @AfterAll
  void stop() {
    wakeUp.complete(null);
    wakeUpOnN1.complete(null);
    nodes.forEach(FlotillaNode::crash);
  }

  /** The planner would move leaders, which also begins a term. */
  private Map<String, Long> termsOnceSettled() throws Exception {
    Nodes.await(() -> Nodes.send(nodes.getFirst(), "PUT", "/v1/balance", "{\"enabled\":false}").statusCode(), 200);
    Nodes.await(() -> terms().keySet().containsAll(List.of("meta", "counter_1", "sleeper_1", "uneven_1")), true);
    return terms();
  }

  /** Of the groups that have a leader. */
  private Map<String, Long> terms() throws Exception {
    Map<String, Long> terms = new TreeMap<>();
    for (JsonNode group : new ObjectMapper().readTree(Nodes.send(nodes.getFirst(), "GET", "/v1/groups").body()).path("groups")) {
      if (group.path("leader").isString()) {
        terms.put(group.path("id").asString(), group.path("term").asLong());
      }
    }
    return terms;
  }

  /** Writes through each node, until a follower without heartbeats would have started an election. */
  private void writeBeyondElectionTimeout() throws Exception {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < ELECTION_TIMEOUT_MAX.plusSeconds(1).toNanos()) {
      for (FlotillaNode node : nodes) {
        assertThat(Nodes.send(node, "PUT", "/v1/kv/key").statusCode()).isEqualTo(200);
        assertThat(Counter.countIn(node.group("counter").withTimeout(Nodes.LIMIT).propose(Counter.INCREMENT).join())).isPositive();
      }
    }
  }

  @Test
  void aMachineThatSleepsChangesNoTermAndOtherGroupsServeMeanwhile() throws Exception {
    Map<String, Long> before = termsOnceSettled();
    CompletableFuture<byte[]> reply = nodes.getFirst().group("sleeper").withTimeout(Nodes.LIMIT).propose(VALUE);
    Nodes.await(sleepers::get, IDS.size());

    writeBeyondElectionTimeout();

    assertThat(reply).isNotDone();
    wakeUp.complete(null);
    assertThat(reply.join()).isEqualTo(VALUE);
    Nodes.await(this::terms, before);
  }

  @Test
  void aCallbackThatBlocksChangesNoTermAndItsNodeServesMeanwhile() throws Exception {
    Map<String, Long> before = termsOnceSettled();
    CompletableFuture<Void> release = new CompletableFuture<>();
    try {
      for (FlotillaNode node : nodes) {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        inCallback(node.client(), () -> {
          entered.complete(null);
          release.join();
        });
        Nodes.await(entered::isDone, true);
      }
      writeBeyondElectionTimeout();
    } finally {
      release.complete(null);
    }
    Nodes.await(this::terms, before);
  }

  @Test
  void aTransactionRunsInACallbackButRefusesToRunOnALoop() {
    CoordinationClient client = nodes.getFirst().client();
    Runnable transact = () -> client.transact(transaction -> transaction.get("key"));
    CompletableFuture<Void> trigger = new CompletableFuture<>();
    CompletableFuture<Void> inCallback = trigger.thenRun(transact);
    inCallback(client, () -> trigger.complete(null));
    CompletableFuture<Void> onLoop = CompletableFuture.runAsync(transact, Thread.ofPlatform().name("flotilla-loop-1")::start);

    assertThat(inCallback).succeedsWithin(Nodes.LIMIT);
    assertThatThrownBy(onLoop::join).cause().isInstanceOf(IllegalStateException.class).hasMessageContaining("transact blocks");
  }

  /** It runs last, because it changes terms. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aLeaderWhoseMachineHangsStepsAsideAndReturns() throws Exception {
    FlotillaNode n1 = nodes.getFirst();
    assertThat(termsOnceSettled()).containsKey("uneven_1");
    Nodes.await(() -> Nodes.send(n1, "POST", "/v1/groups/uneven_1/leader", "{\"node\":\"n1\"}").statusCode(), 200);

    assertThat(n1.group("uneven").withTimeout(Nodes.LIMIT).propose(VALUE).join()).isEqualTo(VALUE);

    Nodes.await(() -> Nodes.send(n1, "GET", "/readyz").body().contains("the state machine of uneven_1 is stalled"), true);
    wakeUpOnN1.complete(null);
    Nodes.await(() -> Nodes.send(n1, "GET", "/readyz").statusCode(), 200);
  }

  /** If a reply arrives before its callback is added, the caller runs the callback. So this then sends another request. */
  private static void inCallback(CoordinationClient client, Runnable action) {
    Thread caller = Thread.currentThread();
    CompletableFuture<Boolean> isInCallback = CompletableFuture.completedFuture(false);
    while (!isInCallback.join()) {
      CompletableFuture<Boolean> attempt = new CompletableFuture<>();
      client.put("callback", VALUE).whenComplete((reply, _) -> {
        attempt.complete(reply instanceof KvReply.Written && !Thread.currentThread().equals(caller));
        if (attempt.join()) {
          action.run();
        }
      });
      isInCallback = attempt;
    }
  }

  /** Sleeps in each command until the test wakes it. It has no state. */
  private final class Sleeper implements StateMachine {
    private final CompletableFuture<Void> end;

    Sleeper(CompletableFuture<Void> end) {
      this.end = end;
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      sleepers.incrementAndGet();
      end.join();
      return command;
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.of(query);
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> out.write(VALUE);
    }

    @Override
    public void restore(InputStream content) throws IOException {
      content.skipNBytes(VALUE.length);
    }

    @Override
    public long sizeBytes() {
      return 0;
    }
  }
}
