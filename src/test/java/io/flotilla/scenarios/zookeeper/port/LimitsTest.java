package io.flotilla.scenarios.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of frames and memory, with the default settings. */
@Tag("slow")
@Tag("zookeeper")
class LimitsTest {
  private static final int MAX_FRAME_BYTES = 1_048_575;
  /** For requests. Unsent answers have twice as much. */
  private static final long ROOM_BYTES = 4 << 20;

  private static OneNode node;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    node = new OneNode(folder);
    assertThat(node.session().create("/medium", 20_000)).isZero();
    assertThat(node.session().create("/large", 1_000_000)).isZero();
  }

  @AfterEach
  void nothingIsLeft() throws IOException {
    node.disconnect();
    assertThat(node.log()).doesNotContain("ERROR");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, Integer.MIN_VALUE, MAX_FRAME_BYTES + 1, Integer.MAX_VALUE})
  void aWrongLengthClosesTheSocket(int length) throws Exception {
    for (RawClient client : List.of(node.socket(), node.session())) {
      node.expectClose("bad_frame", () -> {
        client.writeInt(length);
        assertThat(client.next()).isEmpty();
        client.close();
      });
    }
  }

  @Test
  void theLogNamesWhatTheSocketRefuses() throws Exception {
    node.session().writeInt(2_000_000);
    node.socket().write(new byte[] {0x16, 3, 1, 2});
    node.ask("cons");

    node.awaitRefusal("kind=limit", "address=127.0.0.1:", "2000000 bytes", "setting=flotilla.zookeeper.max-frame-size");
    node.awaitRefusal("kind=unsupported", "uses TLS");
    node.awaitRefusal("kind=unsupported", "word cons");
  }

  @Test
  void aCutHeaderOrHandshakeClosesTheSocket() throws Exception {
    for (RawClient client : List.of(node.socket(), node.session())) {
      node.expectClose("bad_frame", () -> {
        client.write(RawClient.framed(new byte[7]));
        assertThat(client.next()).isEmpty();
      });
    }
  }

  @Test
  void theLargestFrameIsServedAndItsDataComesBack() throws IOException {
    RawClient client = node.session();
    assertThat(client.create("/l", 0)).isZero();
    byte[] data = new byte[MAX_FRAME_BYTES - 8 - RawClient.bytesOf(new SetDataRequest("/l", new byte[0], -1)).length];

    assertThat(client.call(OpCode.setData, new SetDataRequest("/l", data, -1))).isZero();

    client.send(OpCode.getData, new GetDataRequest("/l", false));
    assertThat(client.next().orElseThrow().bodyBytes()).isGreaterThan(data.length);
  }

  @Test
  void aMalformedBodyIsAnsweredInItsTurnAndAnUnknownOpcodeEndsTheConnection() throws IOException {
    RawClient client = node.session();

    client.send(OpCode.create, new CreateRequest("/turn", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0));
    client.write(client.request(OpCode.setData, new byte[] {127, -1, -1, -1, 1}));
    client.send(OpCode.exists, new GetDataRequest("/turn", false));
    client.send(77);
    client.send(OpCode.exists, new GetDataRequest("/turn", false));

    RawClient.Answer created = client.next().orElseThrow();
    assertThat(client.next()).contains(new RawClient.Answer(2, created.zxid(), -5, 0));
    assertThat(client.next()).contains(new RawClient.Answer(3, created.zxid(), 0, 68));
    assertThat(client.next()).contains(new RawClient.Answer(4, created.zxid(), -6, 0));
    assertThat(client.next()).isEmpty();
  }

  /** The longer pipeline pauses the reads, so the node's answers meet a closed socket before it has read all requests. */
  @ParameterizedTest
  @ValueSource(ints = {1, 1_500})
  void theRequestsOfAClosedSocketAreAppliedAndEndItsSession(int writes) throws Exception {
    String path = "/closing" + writes;
    RawClient other = node.session();
    RawClient client = node.session();
    assertThat(other.create(path, 0)).isZero();
    assertThat(client.call(OpCode.create, new CreateRequest(path + "/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 1))).isZero();
    ByteArrayOutputStream requests = new ByteArrayOutputStream();
    for (int version = 0; version < writes; version++) {
      requests.writeBytes(client.request(OpCode.setData, RawClient.bytesOf(new SetDataRequest(path, null, version))));
    }
    requests.writeBytes(client.request(OpCode.closeSession, new byte[0]));

    node.expectClose("session_closed", () -> {
      client.write(requests.toByteArray());
      client.close();
    });

    assertThat(other.exists(path + "/lock")).isEqualTo(-101);
    assertThat(other.call(OpCode.delete, new DeleteRequest(path, writes))).isZero();
  }

  @Test
  void anAnswerMayExceedTheLargestFrameButNotTheNodesRoom() throws IOException {
    RawClient client = node.session();
    assertThat(client.create("/wide", 0)).isZero();
    for (int child = 0; child < 8; child++) {
      assertThat(client.create("/wide/" + child + "x".repeat(499_995), 0)).isZero();
    }

    client.send(OpCode.getChildren, new GetDataRequest("/wide", false));
    assertThat(client.next().orElseThrow().bodyBytes()).isEqualTo(4 + 8 * 500_000);
    assertThat(client.create("/wide/" + "x".repeat(500_000), 0)).isZero();
    assertThat(client.call(OpCode.getChildren, new GetDataRequest("/wide", false))).isEqualTo(-5);
    assertThat(client.exists("/wide")).isZero();
  }

  @Test
  void onlyTheFrameLimitsTheOperationsOfAMulti() throws IOException {
    RawClient client = node.session();

    assertThat(client.call(OpCode.multi, checks(58_000))).isZero();
  }

  private static Record[] checks(int count) {
    Stream<Record> parts = IntStream.range(0, count).boxed()
        .flatMap(_ -> Stream.of(new MultiHeader(OpCode.check, false, -1), new CheckVersionRequest("/", -1)));
    return Stream.concat(parts, Stream.of(new MultiHeader(-1, true, -1))).toArray(Record[]::new);
  }

  @Test
  void identitiesAndTheAclsMadeOfThemAreLimited() throws IOException {
    RawClient client = node.session();
    List<ACL> acl = IntStream.range(0, 200).mapToObj(permissions -> new ACL(permissions, new Id("auth", ""))).toList();

    assertThat(client.call(OpCode.auth, digestOf("a".repeat(7_000)))).isZero();
    assertThat(client.call(OpCode.create, new CreateRequest("/acl", null, acl, 0))).isEqualTo(-114);
    assertThat(client.call(OpCode.create, new CreateRequest("/acl", null, acl.subList(0, 3), 0))).isEqualTo(-114);
    assertThat(client.call(OpCode.create, new CreateRequest("/acl", null, acl.subList(0, 2), 0))).isZero();
    assertThat(client.call(OpCode.auth, digestOf("b".repeat(2_000)))).isEqualTo(-115);
    assertThat(client.next()).isEmpty();
  }

  private static AuthPacket digestOf(String user) {
    return new AuthPacket(0, "digest", (user + ":password").getBytes(UTF_8));
  }

  /** Both need ten seconds, so they share them. The reader takes longer than its session's timeout, and sends no ping. */
  @Test
  void aSlowReaderIsPausedAndKeepsItsSessionWhileASocketWithoutAHandshakeIsClosed() throws Exception {
    int count = 12_000;
    RawClient silent = node.socket();
    silent.writeInt(45);
    RawClient reader = node.socket();
    assertThat(reader.openSession(10_000)).isTrue();
    ByteArrayOutputStream requests = new ByteArrayOutputStream();
    IntStream.range(0, count)
        .forEach(_ -> requests.writeBytes(reader.request(OpCode.getData, RawClient.bytesOf(new GetDataRequest("/medium", false)))));

    node.expectClose("silent", () -> {
      FutureTask<Object> sending = new FutureTask<>(() -> {
        reader.write(requests.toByteArray());
        return null;
      });
      Thread.startVirtualThread(sending);
      Await.until("the reads pause", () -> node.ask("mntr").contains("zk_outstanding_requests\t1000\n"));
      for (int xid = 1; xid <= count; xid++) {
        assertThat(reader.next().orElseThrow().xid()).isEqualTo(xid);
        Await.pass(Duration.ofMillis(xid < count - 1_500 ? 1 : 0));
      }
      sending.get();
      assertThat(reader.exists("/medium")).isZero();
      assertThat(silent.next()).isEmpty();
    });
  }

  @Test
  void aClientThatDoesNotReadItsEventsIsClosed() throws Exception {
    String path = "/" + "e".repeat(100_000);
    RawClient writer = node.session();
    assertThat(writer.create(path, 0)).isZero();
    assertThat(node.session().call(OpCode.addWatch, new AddWatchRequest(path, 0))).isZero();

    node.expectClose("slow_reader", () -> {
      for (int event = 0; event < 250; event++) {
        assertThat(writer.call(OpCode.setData, new SetDataRequest(path, null, -1))).isZero();
      }
    });
  }

  @Test
  void clientsThatDoNotReadTheirAnswersShareALimit() throws Exception {
    node.expectClose("slow_reader", () -> {
      for (int number = 0; number < 30; number++) {
        RawClient client = node.session();
        for (int request = 0; request < 20; request++) {
          client.send(OpCode.getData, new GetDataRequest("/large", false));
        }
      }
    });

    assertThat(node.metric("buffer_bytes")).isLessThan(2 * ROOM_BYTES * 3 / 2); // Netty rounds each buffer up.
    assertThat(node.session().call(OpCode.getData, new GetDataRequest("/medium", false))).isZero();
  }

  @Test
  void clientsThatStallInsideFramesStarveNoOther() throws Exception {
    RawClient other = node.session();

    node.expectClose("slow_writer", () -> {
      for (int number = 0; number < 40; number++) {
        node.session().write(ByteBuffer.allocate(200_000).putInt(MAX_FRAME_BYTES).array());
        assertThat(other.exists("/large")).isZero();
      }
      assertThat(node.metric("request_bytes_in_flight")).isLessThan(ROOM_BYTES + 2 * MAX_FRAME_BYTES);
      assertThat(other.call(OpCode.setData, new SetDataRequest("/large", new byte[1_000_000], -1))).isZero();
    });
  }

  @Test
  void theFourLetterWordsHaveZooKeepersLayout() throws IOException {
    String figures = """
        Latency min/avg/max: \\d+/\\d+\\.\\d+/\\d+
        Received: \\d+
        Sent: \\d+
        Connections: \\d+
        Outstanding: 0
        Zxid: 0x\\p{XDigit}+
        Mode: leader
        Node count: \\d+
        """;

    assertThat(node.ask("ruok")).isEqualTo("imok");
    assertThat(node.ask("isro")).isEqualTo("rw");
    assertThat(node.ask("srvr")).matches("Zookeeper version: 3\\.9\\.0-flotilla-\\S+, built on \\d\\d/\\d\\d/20\\d\\d \\S+ GMT\n" + figures);
    assertThat(node.ask("stat")).matches("Zookeeper version: .+\nClients:\n\n" + figures);
    assertThat(node.ask("mntr")).matches("zk_version\t.+\n(zk_[a-z_]+\t\\S+\n)+")
        .contains("zk_server_state\tleader\n", "zk_synced_followers\t0\n");
    Await.until("mntr and the metrics count the same znodes",
        () -> node.ask("mntr").contains("zk_znode_count\t" + node.metric("znodes") + "\n"));
    assertThat(node.ask("conf")).matches("(\\w+=-?\\d+\n)+serverId=n1\n")
        .contains("clientPort=" + node.port() + "\n", "maxSessionTimeout=40000\n");
    assertThat(node.ask("envi").replaceFirst("built on \\d\\d/\\d\\d/", "")).as("no paths")
        .startsWith("Environment:\nzookeeper.version=3.9.0-flotilla-").doesNotContain("/");
    assertThat(node.ask("dump")).isEqualTo("dump is not executed because it is not in the whitelist.\n");
    assertThat(node.ask("help")).isEmpty();
  }
}
