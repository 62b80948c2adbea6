package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.codec.Level;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.raft.machine.UnknownEntryException;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UndecodableCommandsTest {
  /** A command with the name "Later". */
  private static final byte[] UNKNOWN = {5, 'L', 'a', 't', 'e', 'r'};

  private final Machine store = new Machine();

  @Test
  void atLevelOneTheEntryHasNoEffectAsInTheReleasedVersion() {
    assertThat(Machine.decoded(store.applyRaw(UNKNOWN))).isEqualTo(new KvReply.Invalid("there is no KvCommand Later"));
  }

  @Test
  void atAHigherLevelTheLeaderRefusesTheCommandAndTheEntryStopsTheReplica() {
    store.machine.useLevel(2);

    assertThat(store.machine.commandCheck().refusalOf(UNKNOWN).map(Machine::decoded)).containsInstanceOf(KvReply.Invalid.class);
    assertThatThrownBy(() -> store.applyRaw(UNKNOWN)).isInstanceOf(UnknownEntryException.class).hasMessageContaining("there is no KvCommand Later");
  }

  /** Otherwise a client could stop all replicas of a group. */
  @Test
  void noDamagedCommandThatPassesTheCheckStopsTheReplica() {
    store.machine.useLevel(Level.HIGHEST);
    Random random = new Random(1);
    KvRequest.Batch batch = KvRequest.Batch.when(new Check.ValueIs(Key.of("a"), new byte[2]))
        .orElse(Machine.putOf("b", "value", KvRequest.Condition.ALWAYS), new KvRequest.Get(Key.of("a"), KvRequest.Consistency.STALE));
    int passed = 0;
    for (int run = 0; run < 20_000; run++) {
      byte[] bytes = KvCommand.CODEC.encode(new WriteCommand(new SessionStamp(new UUID(1, run), 0), 0, Machine.BOUNDS, batch));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      if (store.machine.commandCheck().refusalOf(bytes).isEmpty()) {
        assertThat(store.applyRaw(bytes)).isNotEmpty();
        passed++;
      }
    }
    assertThat(passed).isBetween(1_000, 19_000);
  }
}
