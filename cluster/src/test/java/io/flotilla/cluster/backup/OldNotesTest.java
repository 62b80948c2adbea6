package io.flotilla.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.RecordCodec;
import io.flotilla.raft.machine.StateMachine;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Old logs are replayed, so a note keeps the effect of its level. */
class OldNotesTest {
  private static final long FAR_AHEAD_MILLIS = 7_200_000;

  @ParameterizedTest
  @CsvSource({"6, 7200000", "7, 1000"})
  void fromLevel7OnANoteReplacesOneThatIsFarAhead(int level, long keptMillis) {
    assertThat(stateAfter(new BackupNotesMachine(), level, BackupNotes.CODEC, complete(FAR_AHEAD_MILLIS), complete(1000)))
        .isEqualTo(complete(keptMillis));
    assertThat(stateAfter(new PartialBackupMachine(), level, PartialBackup.CODEC, partial(FAR_AHEAD_MILLIS), partial(1000)))
        .isEqualTo(partial(keptMillis));
  }

  private static <T> T stateAfter(StateMachine machine, int level, RecordCodec<T> codec, T first, T second) {
    machine.useLevel(level);
    machine.apply(1, 0, codec.encode(first));
    machine.apply(2, 0, codec.encode(second));
    return codec.decodeTrusted(machine.query(new byte[0]).orElseThrow());
  }

  private static BackupNotes complete(long timeMillis) {
    return new BackupNotes(Optional.of(timeMillis), false);
  }

  private static PartialBackup partial(long timeMillis) {
    return new PartialBackup(timeMillis, List.of("files"));
  }
}
