package io.flotilla.cluster.machines;

import static io.flotilla.raft.machine.StateView.hashesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionMachineTest {
  private static final UUID SESSION = new UUID(1, 2);

  /** Counts its commands, and replies with each one. It has an alarm. */
  private static final class Echo implements StateMachine {
    int applied;
    long alarmMillis = 5;
    Optional<String> failure = Optional.empty();
    final List<Integer> versions = new ArrayList<>();

    @Override
    public void useMachineVersion(int version) {
      maybeThrow();
      versions.add(version);
    }

    private void maybeThrow() {
      if (failure.isPresent()) {
        throw new IllegalStateException(failure.get());
      }
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      maybeThrow();
      applied++;
      return command;
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.of(query);
    }

    @Override
    public SnapshotContent snapshot() {
      int frozen = applied;
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream content) throws IOException {
      applied = content.read();
    }

    @Override
    public long sizeBytes() {
      return 0;
    }

    @Override
    public Optional<Alarm> alarm() {
      return Optional.of(new Alarm(alarmMillis, new byte[] {Byte.MIN_VALUE}));
    }
  }

  private final Echo echo = new Echo();
  private final SessionMachine machine = new SessionMachine("echo", echo);

  private MachineReply apply(UUID session, long sequence, long timeMillis, byte[] command) {
    byte[] stamped = MachineCommand.CODEC.encode(new MachineCommand.Stamped(session, sequence, sequence, command));
    return MachineReply.CODEC.decodeTrusted(machine.apply(1, timeMillis, stamped));
  }

  private static byte[] bytesOf(MachineReply reply) {
    return ((MachineReply.Returned) reply).bytes();
  }

  @ParameterizedTest
  @CsvSource({"7, true", "8, false"})
  void anotherCommandWithAUsedStampGetsTheFirstReplyOnlyInOldLogs(int level, boolean getsFirstReply) {
    machine.useLevel(level);
    apply(SESSION, 0, 0, new byte[] {1});

    assertThat(apply(SESSION, 0, 0, new byte[] {2}) instanceof MachineReply.Returned).isEqualTo(getsFirstReply);
    assertThat(bytesOf(apply(SESSION, 0, 0, new byte[] {1}))).containsExactly(1);
    assertThat(echo.applied).isEqualTo(1);
  }

  @Test
  void anyBytesPassThroughAndNoneEnterTheLogWithoutAStamp() {
    Random random = new Random(1);
    for (int sequence = 0; sequence < 2_000; sequence++) {
      byte[] bytes = new byte[random.nextInt(40)];
      random.nextBytes(bytes);
      assertThat(bytesOf(apply(SESSION, sequence, 0, bytes))).isEqualTo(bytes);
      assertThat(bytesOf(MachineReply.CODEC.decodeTrusted(machine.query(SessionMachine.wrapQuery(bytes)).orElseThrow()))).isEqualTo(bytes);
      assertThat(machine.commandCheck().refusalOf(bytes)).isPresent();
    }
    assertThat(machine.sizeBytes()).as("only the last reply is kept").isLessThan(500);
  }

  @Test
  void aSessionEndsAnHourAfterItsLastCommand() {
    long hourMillis = MachineSessions.TIMEOUT.toMillis();
    apply(SESSION, 0, 0, new byte[10_000]);
    apply(SESSION, 0, hourMillis, new byte[10_000]);
    assertThat(echo.applied).isEqualTo(1);
    apply(new UUID(3, 4), 0, 2 * hourMillis, new byte[0]);
    assertThat(machine.sizeBytes()).isGreaterThan(10_000);
    apply(new UUID(3, 4), 1, 2 * hourMillis + 1, new byte[0]);
    assertThat(machine.sizeBytes()).isLessThan(500);
  }

  /** A full node refuses all commands except those of alarms. */
  @ParameterizedTest
  @CsvSource({"5, 2", "9999999999, 1"})
  void anAlarmEndsASessionEvenIfTheMachineHasItsOwn(long ownAlarmMillis, int applied) {
    echo.alarmMillis = ownAlarmMillis;
    apply(SESSION, 0, 7, new byte[10_000]);
    long lastMillis = 7 + MachineSessions.TIMEOUT.toMillis();
    StateMachine.Alarm alarm = machine.alarm().orElseThrow();
    assertThat(alarm.timeMillis()).isEqualTo(Math.min(ownAlarmMillis, lastMillis));
    assertThat(machine.commandCheck().refusalOf(alarm.command())).isEmpty();

    machine.apply(2, lastMillis + 1, alarm.command());
    assertThat(machine.sizeBytes()).isZero();
    assertThat(echo.applied).isEqualTo(applied);
    assertThat(machine.alarm().orElseThrow().timeMillis()).isEqualTo(ownAlarmMillis);
  }

  @Test
  void aReplyThatFitsNoMessageIsReportedAndNotKept() {
    int sizeBytes = SessionMachine.MAX_REPLY_BYTES + 1;
    assertThat(apply(SESSION, 0, 0, new byte[sizeBytes])).isEqualTo(new MachineReply.Oversized(sizeBytes));
    assertThat(machine.sizeBytes()).isLessThan(500);
  }

  @Test
  void anAlarmReachesTheMachine() {
    byte[] command = machine.alarm().orElseThrow().command();
    assertThat(machine.commandCheck().refusalOf(command)).isEmpty();
    assertThat(bytesOf(MachineReply.CODEC.decodeTrusted(machine.apply(1, 5, command)))).containsExactly(Byte.MIN_VALUE);
  }

  /** A replica whose only command has thrown an exception with this text, or has not thrown. */
  private static SessionMachine afterCommand(int level, Optional<String> failure) {
    Echo inner = new Echo();
    inner.failure = failure;
    SessionMachine replica = new SessionMachine("echo", inner);
    replica.useLevel(level);
    replica.apply(1, 0, MachineCommand.CODEC.encode(new MachineCommand.Stamped(SESSION, 0, 0, new byte[0])));
    return replica;
  }

  @ParameterizedTest
  @CsvSource({"4, true", "5, false"})
  void fromLevel5OnAThrowChangesTheHashesAlsoAfterARestore(int level, boolean isEqual) throws IOException {
    SessionMachine threw = afterCommand(level, Optional.of("a bug"));
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    threw.snapshot().writeTo(written);
    machine.useLevel(level);
    machine.restore(new ByteArrayInputStream(written.toByteArray()));

    assertThat(hashesOf(machine)).isEqualTo(hashesOf(threw));
    assertThat(hashesOf(machine).equals(hashesOf(afterCommand(level, Optional.empty())))).isEqualTo(isEqual);
  }

  @ParameterizedTest
  @CsvSource({"4, false", "5, true"})
  void fromLevel5OnAnExceptionsTextDoesNotDecideWhetherTheSessionsAreFull(int level, boolean isEqual) {
    SessionMachine brief = afterCommand(level, Optional.of(""));
    SessionMachine wordy = afterCommand(level, Optional.of("x".repeat(900)));
    byte[] next = MachineCommand.CODEC.encode(
        new MachineCommand.Guarded(0, 700, new MachineCommand.Stamped(new UUID(3, 4), 0, 0, new byte[0])));
    brief.apply(2, 0, next);
    wordy.apply(2, 0, next);

    assertThat(hashesOf(brief).equals(hashesOf(wordy))).isEqualTo(isEqual);
  }

  private SessionMachine withCode(int version) {
    return new SessionMachine("echo", 7, echo, new MachineHost(version, () -> { }, _ -> { }));
  }

  private static byte[] raise(long generation, int version) {
    return MachineCommand.CODEC.encode(new MachineCommand.RaiseVersion(generation, version));
  }

  @ParameterizedTest
  @CsvSource({"5, 7, 2, true", "4, 7, 2, false", "5, 6, 2, false", "5, 7, 3, false"})
  void aRaiseNeedsTheLevelTheGenerationAndTheLeadersCode(int level, long generation, int version, boolean isAppended) {
    SessionMachine leader = withCode(2);
    leader.useLevel(level);

    assertThat(leader.commandCheck().refusalOf(raise(generation, version)).isEmpty()).isEqualTo(isAppended);
  }

  @ParameterizedTest
  @CsvSource({"2, false, false", "3, true, false", "4, true, false", "5, true, true"})
  void guardsNeedLevel3AndAMinimumVersionNeedsLevel5(int level, boolean takesGuards, boolean takesVersion) {
    SessionMachine leader = withCode(1);
    leader.useLevel(level);
    MachineCommand.Stamped stamped = new MachineCommand.Stamped(SESSION, 0, 0, new byte[0]);
    List<MachineCommand> commands =
        List.of(new MachineCommand.Guarded(7, 700, stamped), new MachineCommand.Versioned(1, MachineCommand.CODEC.encode(stamped)));

    assertThat(commands).map(command -> leader.commandCheck().refusalOf(MachineCommand.CODEC.encode(command)).isEmpty())
        .containsExactly(takesGuards, takesVersion);
  }

  @Test
  void aLateOrRepeatedRaiseChangesNothing() {
    SessionMachine replica = withCode(3);
    List.of(3, 2, 3).forEach(version -> replica.apply(1, 0, raise(7, version)));

    assertThat(echo.versions).containsExactly(3);
  }

  @Test
  void anExceptionAtAChangeOfVersionStopsTheReplica() {
    echo.failure = Optional.of("a bug");

    assertThatThrownBy(() -> withCode(2).apply(1, 0, raise(7, 2))).isInstanceOf(Error.class).hasMessageContaining("a bug");
  }

  @Test
  void aBackupThatCannotBeConvertedIsOnlyRefused() throws IOException {
    ByteArrayOutputStream backup = new ByteArrayOutputStream();
    machine.snapshotForBackup().writeTo(backup);
    echo.failure = Optional.of("a bug");

    assertThatThrownBy(() -> withCode(2).restoreBackup(new ByteArrayInputStream(backup.toByteArray()), 2))
        .isInstanceOf(IOException.class).hasMessageContaining("a bug");
  }

  @Test
  void twoVersionsOfTheCodeOfferDifferentNamesEvenWithoutOwnParts() {
    assertThat(hashesOf(withCode(2)).keySet()).isNotEqualTo(hashesOf(machine).keySet());
  }

  @Test
  void theFormatOfASnapshotNeverChanges() throws IOException {
    byte[] recorded = HexFormat.of().parseHex("000000210100000000000000010000000000000002080601060b0852657475726e6564010501");
    apply(SESSION, 3, 4, new byte[] {5});
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    machine.snapshot().writeTo(written);
    assertThat(written.toByteArray()).isEqualTo(recorded);

    apply(SESSION, 4, 4, new byte[0]);
    machine.restore(new ByteArrayInputStream(recorded));
    assertThat(bytesOf(apply(SESSION, 3, 4, new byte[0]))).containsExactly(5);
    assertThat(echo.applied).isEqualTo(1);
  }
}
