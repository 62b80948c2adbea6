package io.flotilla.scenarios.zookeeper.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.port.TcpServer;
import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node at its limits of connections, sessions, watches and state. */
@Tag("slow")
@Tag("zookeeper")
class FullNodeTest {
  private static OneNode node;

  private final List<RawClient> sessions = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new OneNode(folder, "flotilla.zookeeper.max-connections=5", "flotilla.zookeeper.max-sessions=3",
        "flotilla.zookeeper.max-watches=10", "flotilla.raft.max-state-size=4 MiB",
        "flotilla.zookeeper.min-session-timeout=1 h", "flotilla.zookeeper.max-session-timeout=1 h");
  }

  @AfterEach
  void endSessions() throws IOException {
    for (RawClient client : sessions) {
      assertThat(client.call(OpCode.closeSession)).isZero();
    }
    node.disconnect();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private RawClient session() throws IOException {
    sessions.add(node.session());
    return sessions.getLast();
  }

  @Test
  void aFurtherConnectionIsClosed() throws Exception {
    RawClient served = session();

    node.expectClose("too_many_connections", () -> {
      for (int number = 0; number < 5; number++) {
        node.socket();
      }
    });

    node.awaitRefusal("setting=flotilla.zookeeper.max-connections");
    assertThat(node.metric("connections")).isLessThanOrEqualTo(5);
    assertThat(served.exists("/")).isZero();
  }

  @Test
  void aFullPortAnswersFourLetterWordsButOpensNoSession() throws Exception {
    Await.until("silent connections fill the port", () -> {
      for (int number = 0; number < 2 * TcpServer.SPARE_CONNECTIONS; number++) {
        node.socket();
      }
      assertThat(node.ask("ruok")).isEqualTo("imok");
      assertThat(node.ask("mntr")).contains("zk_version");
      RawClient further = node.socket();
      boolean hasSession = further.openSession(); // On a slow machine, the silent ones may have timed out.
      if (hasSession) {
        assertThat(further.call(OpCode.closeSession)).isZero();
      }
      return !hasSession;
    });
  }

  /** The client must not hear "expired", because it may try again. */
  @Test
  void aFurtherSessionGetsNoAnswer() throws Exception {
    RawClient first = session();

    node.expectClose("too_many_sessions", () -> {
      for (RawClient next = node.socket(); next.openSession(); next = node.socket()) {
        sessions.add(next);
      }
    });

    node.awaitMetric("sessions", 3);
    assertThat(first.call(OpCode.closeSession)).isZero();
    sessions.remove(first);
    assertThat(session().exists("/")).isZero();
  }

  @Test
  void aFurtherWatchClosesOnlyItsConnection() throws Exception {
    RawClient served = session();
    for (int number = 0; number < 10; number++) {
      assertThat(served.call(OpCode.exists, new GetDataRequest("/watched" + number, true))).isEqualTo(-101);
    }
    RawClient further = node.session();

    node.expectClose("too_many_watches", () -> {
      further.send(OpCode.exists, new GetDataRequest("/further", true));
      assertThat(further.next()).isEmpty();
    });

    node.awaitMetric("watches", 10);
    assertThat(served.call(OpCode.exists, new GetDataRequest("/watched0", true))).isEqualTo(-101);
  }

  @Test
  void aFullGroupRefusesWritesButLetsClientsConnectAndDelete() throws IOException {
    RawClient writer = session();
    int created = 0;
    int error = writer.create("/full0", 200_000);
    while (error == 0 && created < 100) {
      error = writer.create("/full" + ++created, 200_000);
    }
    assertThat(error).isEqualTo(-125);

    RawClient cleaner = session();
    assertThat(cleaner.exists("/full" + created)).isEqualTo(-101);
    for (int number = 0; number < created; number++) {
      assertThat(cleaner.call(OpCode.delete, new DeleteRequest("/full" + number, -1))).isZero();
    }
    Await.until("there is room again", () -> writer.create("/after", 200_000) == 0);
  }
}
