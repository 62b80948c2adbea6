package io.flotilla.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Misuse and faulty state machines. The tutorial in the root's {@code src/test} covers the ordinary use. */
class TestGroupTest {
  private static final byte[] ONE = {1};
  private static ActorTestKit testKit;

  private volatile String faultyMethod = "";

  /** Keeps the latest command. */
  private final class Cell implements StateMachine {
    private byte[] value = {};

    Cell() {
      maybeThrow("constructor");
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      maybeThrow("apply");
      value = command;
      return null;
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      maybeThrow("query");
      return Optional.of(value).filter(bytes -> bytes.length > 0);
    }

    @Override
    public SnapshotContent snapshot() {
      maybeThrow("snapshot");
      byte[] frozen = value;
      return out -> {
        maybeThrow("writeTo");
        out.write(frozen);
        out.close();
      };
    }

    @Override
    public void restore(InputStream content) throws IOException {
      maybeThrow("restore");
      value = content.readAllBytes();
    }

    @Override
    public long sizeBytes() {
      maybeThrow("sizeBytes");
      return value.length;
    }

    private void maybeThrow(String method) {
      if (method.equals(faultyMethod)) {
        throw new ArithmeticException("a bug in " + method);
      }
    }
  }

  @BeforeAll
  static void createKit(@TempDir Path folder) {
    testKit = ActorTestKit.create(TestGroup.config(folder));
  }

  @AfterAll
  static void shutDown() {
    testKit.shutdownTestKit();
  }

  @ParameterizedTest
  @ValueSource(strings = {"constructor", "apply", "query", "snapshot", "writeTo", "restore", "sizeBytes"})
  void anExceptionOfTheMachineFailsTheTestWithItsCause(String method) {
    faultyMethod = method;

    assertThatThrownBy(this::callEachMethod).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("n1", "a bug in " + method).hasRootCauseInstanceOf(ArithmeticException.class);
  }

  private void callEachMethod() {
    TestGroup group = TestGroup.start(testKit, 1, Cell::new);
    group.write(ONE);
    group.read(ONE);
    group.snapshot("n1");
    group.crash("n1");
    group.restart("n1");
  }

  @Test
  void anExceptionAtOneFollowerFailsTheTest() {
    TestGroup group = TestGroup.start(testKit, 3, Cell::new);
    group.crash("n3");
    group.write(ONE);
    group.awaitCatchUp("n1");
    group.awaitCatchUp("n2");
    faultyMethod = "apply";
    group.restart("n3");

    assertThatThrownBy(() -> group.awaitCatchUp("n3")).hasMessageContainingAll("not deterministic", "n3")
        .hasRootCauseMessage("a bug in apply");
  }

  @Test
  void aFollowerBehindTheLeadersSnapshotRestoresIt() {
    TestGroup group = TestGroup.start(testKit, 3, Cell::new);
    group.cut("n3");
    group.write(ONE);
    group.snapshot(group.leader());
    faultyMethod = "restore";
    group.heal();

    assertThatThrownBy(() -> group.awaitCatchUp("n3")).hasMessageContainingAll("n3", "a bug in restore");
  }

  @Test
  void misuseIsRefusedWithTheRemedy() {
    assertThatThrownBy(() -> TestGroup.start(testKit, 0, Cell::new)).hasMessage("size = 0: must be from 1 to 9");
    Cell shared = new Cell();
    assertThatThrownBy(() -> TestGroup.start(testKit, 3, () -> shared)).hasMessageContaining("a new state machine");
    TestGroup group = TestGroup.start(testKit, 3, Cell::new);
    assertThatThrownBy(() -> group.read(ONE)).hasMessageContaining("Optional.empty()");
    assertThatThrownBy(() -> group.write(new byte[3 << 20])).hasMessageContaining("TooLarge");
    group.crash("n1");
    group.cut("n2");

    assertThatThrownBy(() -> group.cut("n4")).hasMessage("node n4 does not exist; existing nodes: [n1, n2, n3]");
    assertThatThrownBy(() -> group.restart("n3")).hasMessage("n3 is running; crash it first");
    assertThatThrownBy(() -> group.crash("n1")).hasMessage("n1 has crashed; restart it first");
    assertThatThrownBy(() -> group.awaitCatchUp("n2")).hasMessage("n2 is cut off; heal it first");
    assertThatThrownBy(() -> group.write(ONE)).hasMessageStartingWith("no majority: only [n3] of [n1, n2, n3]");
  }

  @Test
  void aKitWithoutTheConfigurationIsRefused() {
    ActorTestKit plain = ActorTestKit.create();
    try {
      assertThatThrownBy(() -> TestGroup.start(plain, 1, Cell::new)).hasMessageContaining("TestGroup.config(folder)");
    } finally {
      plain.shutdownTestKit();
    }
  }

  @Test
  void aCrashEndsAPendingProposal() {
    TestGroup group = TestGroup.start(testKit, 3, Cell::new);
    String leader = group.leader();
    group.cut(leader);
    CompletableFuture<Reply> reply = group.proposeAt(leader, ONE);

    group.crash(leader);

    assertThat(reply.join()).isInstanceOf(Reply.OutcomeUnknown.class);
  }

  @Test
  void aNodeCatchesUpAfterTheLeaderHasTakenSnapshots() {
    TestGroup group = TestGroup.start(testKit, 3, Cell::new);
    group.crash("n3");
    for (byte value = 1; value <= 3; value++) {
      assertThat(group.write(new byte[] {value})).isEmpty();
      group.snapshot(group.leader());
      group.snapshot(group.leader());
    }

    group.restart("n3");
    group.awaitCatchUp("n3");

    assertThat(group.readAt("n3", ONE)).containsExactly(3);
  }
}
