package io.flotilla.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LeveledStateMachineTest {
  sealed interface Command {}

  record Add(long amount) implements Command {}

  @Since(2)
  record Triple() implements Command {}

  record Sum(long value) {}

  record Reply(String text) {}

  private static final RecordCodec<Command> COMMANDS = RecordCodec.of(Command.class);
  private static final RecordCodec<Reply> REPLIES = RecordCodec.of(Reply.class);

  /** A query is answered once the sum is not 0. */
  private static final class Counter extends RecordStateMachine<Sum, Command, Reply> {
    Counter() {
      super(new Sum(0), RecordCodec.of(Sum.class), COMMANDS, REPLIES);
    }

    @Override
    protected RecordStateMachine.Outcome<Sum, Reply> apply(Sum sum, Command command) {
      long next = command instanceof Add(var amount) ? sum.value() + amount : 3 * sum.value();
      return new RecordStateMachine.Outcome<>(new Sum(next), new Reply(Long.toString(next)));
    }

    @Override
    protected Reply refuse(MalformedException malformed) {
      return new Reply(malformed.getMessage());
    }

    @Override
    protected boolean isNews(Sum sum, byte[] query) {
      return sum.value() != 0;
    }

    @Override
    protected long sizeBytes(Sum sum) {
      return 0;
    }
  }

  private final StateMachine machine = new LeveledStateMachine(new Counter());

  @Test
  void aCommandAboveTheLevelIsRefusedAsByAProgramThatLacksIt() {
    apply(machine, new Add(5));
    assertThat(apply(machine, new Triple())).isEqualTo("there is no Command Triple");
    assertThat(raise(2, Optional.empty())).isEqualTo(2);
    assertThat(apply(machine, new Triple())).isEqualTo("15");
  }

  @Test
  void theLevelNeverFallsAndNeverExceedsTheProgram() {
    assertThat(raise(Level.HIGHEST + 1, Optional.empty())).isEqualTo(1);
    assertThat(raise(2, Optional.empty())).isEqualTo(2);
    assertThat(raise(1, Optional.empty())).isEqualTo(2);
  }

  @Test
  void theLevelStaysIfTheConditionHasAnAnswer() {
    apply(machine, new Add(1));
    assertThat(raise(2, Optional.of(new byte[0]))).isEqualTo(1);
    apply(machine, new Add(-1));
    assertThat(raise(2, Optional.of(new byte[0]))).isEqualTo(2);
  }

  @Test
  void aSnapshotOfLevel1IsThatOfTheInnerMachine() throws IOException {
    StateMachine older = new Counter();
    apply(older, new Add(5));
    apply(machine, new Add(5));
    assertThat(snapshotOf(machine)).isEqualTo(snapshotOf(older));
  }

  @Test
  void aSnapshotRestoresItsLevel() throws IOException {
    apply(machine, new Add(5));
    byte[] before = snapshotOf(machine);
    raise(2, Optional.empty());
    StateMachine restored = new LeveledStateMachine(new Counter());

    restored.restore(new ByteArrayInputStream(snapshotOf(machine)));
    assertThat(apply(restored, new Triple())).isEqualTo("15");
    restored.restore(new ByteArrayInputStream(before));
    assertThat(apply(restored, new Triple())).isEqualTo("there is no Command Triple");
  }

  @Test
  void aSnapshotOfAnUnknownLevelIsRefused() {
    byte[] future = LevelProtocol.reply(Level.HIGHEST + 1);
    assertThatIOException().isThrownBy(() -> machine.restore(new ByteArrayInputStream(future))).withMessageContaining("knows only levels");
  }

  @Test
  void randomBytesAfterTheTagNeverThrow() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 2_000; i++) {
      byte[] command = new byte[1 + random.nextInt(6)];
      random.nextBytes(command);
      command[0] = LevelProtocol.TAG;
      assertThat(LevelProtocol.levelIn(machine.apply(1, 0, command))).isBetween(Level.FIRST, Level.HIGHEST);
    }
  }

  @Test
  void aCheckIsRefusedBelowItsLevelAndThenRepliesWithItsIndex() {
    assertThat(raise(CheckEntry.LEVEL - 1, Optional.empty())).isEqualTo(CheckEntry.LEVEL - 1);
    assertThat(CheckEntry.indexIn(machine.commandCheck().refusalOf(CheckEntry.command()).orElseThrow())).isEmpty();

    assertThat(raise(CheckEntry.LEVEL, Optional.empty())).isEqualTo(CheckEntry.LEVEL);
    assertThat(machine.commandCheck().refusalOf(CheckEntry.command())).isEmpty();
    assertThat(CheckEntry.indexIn(machine.apply(7, 0, CheckEntry.command()))).hasValue(7);
  }

  private int raise(int level, Optional<byte[]> unless) {
    return LevelProtocol.levelIn(machine.apply(1, 0, LevelProtocol.raise(level, unless)));
  }

  private static String apply(StateMachine target, Command command) {
    return REPLIES.decodeTrusted(target.apply(1, 0, COMMANDS.encode(command))).text();
  }

  private static byte[] snapshotOf(StateMachine source) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    source.snapshot().writeTo(bytes);
    return bytes.toByteArray();
  }
}
