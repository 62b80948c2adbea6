package io.flotilla.scenarios.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A million seeded frames, while another client works. */
@Tag("slow")
@Tag("zookeeper")
class RandomFramesTest {
  private static final int CONNECTIONS = 2_000;
  private static final int FRAMES_EACH = 500;
  private static final int AT_A_TIME = 50;
  /** The lines of a class histogram that belong to a connection, a request or a watch. */
  private static final Pattern PER_CONNECTION = Pattern.compile(
      "(?m)^.* io\\.(flotilla\\.zookeeper\\.\\w+\\.(NettySocket|Inbox|Connection|Runs|Waiting|Notice|Watch)|netty\\S+\\.NioSocketChannel)$");

  @TempDir
  private Path folder;
  private final Map<Integer, Long> errors = new ConcurrentHashMap<>();
  private final BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();

  @Test
  void randomFramesHurtNoOtherClientAndLeakNothing() throws Exception {
    // The raw clients send no pings. On a busy machine, their answers may take longer than a usual session lasts.
    try (OneNode node = new OneNode(folder, "flotilla.zookeeper.min-session-timeout=1 h", "flotilla.zookeeper.max-session-timeout=1 h");
        ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME)) {
      ZooKeeper other = prepare(node);
      assertThat(objectsOfConnections(node)).as("what a leak would show").contains("NettySocket", "Watch", "NioSocketChannel");

      List<Future<?>> connections = IntStream.range(0, CONNECTIONS).<Future<?>>mapToObj(seed -> threads.submit(() -> {
        sendFrames(node.port(), seed);
        return null;
      })).toList();
      for (int round = 0; round < CONNECTIONS / AT_A_TIME; round++) {
        for (Future<?> connection : connections.subList(round * AT_A_TIME, (round + 1) * AT_A_TIME)) {
          connection.get();
        }
        other.setData("/other", new byte[0], round);
        assertThat(events.poll(Await.LIMIT.toSeconds(), TimeUnit.SECONDS).getType()).isEqualTo(EventType.NodeDataChanged);
      }

      assertThat(events).as("no further event, such as a lost connection").isEmpty();
      assertThat(errors).containsKeys(0, -5, -8, -101, -102, -103, -108, -110, -111, -114, -121, -123);
      other.close();
      node.disconnect();
      Await.until("the heap has nothing of any connection", () -> {
        String left = objectsOfConnections(node);
        if (!left.isEmpty()) {
          throw new IOException(left);
        }
        return true;
      });
      assertThat(node.log()).doesNotContain("ERROR");
    }
  }

  /** The random clients may do anything below their own root, but not change its ACL. */
  private ZooKeeper prepare(OneNode node) throws Exception {
    ZooKeeper other = ZooKeeperCluster.connect(node.cluster().connectionString(), events::add);
    other.addAuthInfo("digest", "other:secret".getBytes(UTF_8));
    ACL allButAdmin = new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE);
    other.create(RandomFrames.ROOT, null, new ArrayList<>(List.of(allButAdmin)), CreateMode.PERSISTENT);
    other.create("/other", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
    other.setACL("/", ZooDefs.Ids.CREATOR_ALL_ACL, -1);
    other.addWatch("/other", AddWatchMode.PERSISTENT);
    assertThat(events.take().getType()).isEqualTo(EventType.None);
    return other;
  }

  /** Each request must get exactly one answer. */
  private void sendFrames(int port, int seed) throws IOException {
    RandomFrames frames = new RandomFrames(seed);
    try (RawClient stranger = new RawClient(port); RawClient client = RawClient.withSession(port)) {
      stranger.write(frames.damagedHandshake());
      ByteArrayOutputStream requests = new ByteArrayOutputStream();
      IntStream.range(0, FRAMES_EACH).forEach(_ -> requests.writeBytes(frames.request(client)));
      client.write(requests.toByteArray());
      BitSet answered = new BitSet();
      while (answered.cardinality() < FRAMES_EACH) {
        RawClient.Answer answer = client.next().orElseThrow(() -> new AssertionError("seed %d: closed too early".formatted(seed)));
        if (answer.xid() != -1) {
          assertThat(answer.xid() >= 1 && answer.xid() <= FRAMES_EACH && !answered.get(answer.xid())).as("seed %d", seed).isTrue();
          answered.set(answer.xid());
          errors.merge(answer.error(), 1L, Long::sum);
        }
      }
      client.write(frames.ending(client));
    }
  }

  /** The histogram counts only what survives a full collection. */
  private static String objectsOfConnections(OneNode node) throws IOException, InterruptedException {
    String histogram = NodeJvm.ask(node.cluster().nodes(), OneNode.ID, "GC.class_histogram");
    return String.join("\n", PER_CONNECTION.matcher(histogram).results().map(line -> line.group()).toList());
  }
}
