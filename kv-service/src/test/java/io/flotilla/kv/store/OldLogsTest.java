package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveCommand.Step;
import io.flotilla.kv.Part;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Old logs are replayed, so a command keeps the effect of its level. Each table has the levels before and from a change. */
class OldLogsTest {
  private static final int MIB = 1 << 20;

  private final Machine group = new Machine();

  @ParameterizedTest
  @CsvSource({"1, Busy", "2, TryLater"})
  void fromLevel2OnAFullTableKeepsItsEarlierReservations(int level, String replyToLast) {
    group.machine.useLevel(level);
    group.prepare(new Part(new UUID(7, 1), "g1", 0, Long.MAX_VALUE), "key");
    for (int owner = 0; owner < 256; owner++) {
      assertThat(read("key", owner)).isEqualTo(new KvResult.Busy());
    }

    assertThat(read("key", 256).getClass().getSimpleName()).isEqualTo(replyToLast);
  }

  @ParameterizedTest
  @CsvSource({"1, 17, true", "2, 16, true", "2, 17, false"})
  void fromLevel2OnAStepOfAMoveDeletesAtMost16MiB(int level, int valuesMib, boolean deletesAll) {
    group.machine.useLevel(level);
    for (int i = 0; i < valuesMib; i++) {
      group.apply(new WriteCommand(new SessionStamp(new UUID(0, 1), i), i, new WriteCommand.Bounds(MIB, 60_000, 64 * MIB, 0),
          new KvRequest.Put(Key.of("m" + i), new byte[MIB], KvRequest.Condition.ALWAYS)));
    }

    for (Step step : List.of(Step.HAND_OVER, Step.FREEZE, Step.RELEASE)) {
      group.applyRaw(KvCommand.CODEC.encode(new MoveCommand.Advance(5, new KeyRange("m", "n"), "g2", step)));
    }

    assertThat(group.machine.sizeBytes() < MIB).isEqualTo(deletesAll);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void fromLevel2OnRecordsMaySpill(int level, boolean maySpill) {
    group.machine.useLevel(level);

    assertThat(group.machine.spilling().orElseThrow().usage().maySpill()).isEqualTo(maySpill);
  }

  /** The leaders of level 1 appended any bytes, and its replicas skipped what they could not decode. */
  @ParameterizedTest
  @CsvSource({"1, NotFound", "2, Found"})
  void aCommandOfLevel2HasNoEffectInALogOfLevel1(int level, String reply) {
    group.machine.useLevel(level);

    group.ask(new KvRequest.Add(Key.of("sum"), 1));

    assertThat(group.get("sum").getClass().getSimpleName()).isEqualTo(reply);
  }

  private KvResult read(String key, int owner) {
    KvRequest.Get get = new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE);
    KvCommand read = new KvCommand.ClaimedRead(get, new Claim(new UUID(0, owner), 0, false));
    return KvResult.CODEC.decodeTrusted(group.applyRaw(KvCommand.CODEC.encode(read)));
  }
}
