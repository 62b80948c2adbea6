package io.flotilla.convert.format1;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.ByteWriter;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The rules that the recorded cluster does not show. */
class OldStoreTest {
  private static final long TIMEOUT_MILLIS = 1000;
  private static final int MAX_SESSIONS = 2;

  private final OldStore store = new OldStore();

  @Test
  void aRetryIsAppliedAgainOnlyAfterItsSessionHasExpired() {
    store.apply(5000, append(1));
    store.apply(5000 + TIMEOUT_MILLIS, append(1));
    store.apply(0, append(1)); // the clock of a new leader is behind
    store.apply(5000 + 2 * TIMEOUT_MILLIS, append(1));
    assertThat(store.revision()).isEqualTo(1);

    store.apply(5001 + 3 * TIMEOUT_MILLIS, append(1));
    assertThat(store.revision()).isEqualTo(2);
  }

  @Test
  void theLeastRecentlyUsedSessionMakesRoom() {
    for (long session : new long[] {1, 2, 1, 3, 1}) {
      store.apply(0, append(session));
    }
    assertThat(store.revision()).isEqualTo(3);

    store.apply(0, append(2));
    assertThat(store.revision()).isEqualTo(4);
  }

  @Test
  void aCommandWithAnotherLengthHasNoEffectAndNoBytesAreFatal() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 5000; round++) {
      byte[] valid = append(round);
      byte[] changed = Arrays.copyOf(valid, random.nextInt(valid.length + 3));
      long before = store.revision();
      store.apply(0, changed);
      assertThat(store.revision() - before).isEqualTo(changed.length == valid.length ? 1 : 0);

      valid[random.nextInt(valid.length)] = (byte) random.nextInt();
      store.apply(0, valid);
    }
  }

  /** The first write of a session: it appends one byte to a key, without a condition. */
  private static byte[] append(long session) {
    ByteWriter out = new ByteWriter(64);
    out.writeByte(1).writeLong(0).writeLong(session).writeVarLong(1).writeVarLong(0);
    out.writeVarLong(1 << 20).writeVarLong(TIMEOUT_MILLIS).writeVarLong(MAX_SESSIONS);
    return out.writeByte(2).writeByte(0).writeBytes(new byte[] {'k'}).writeBytes(new byte[] {'v'}).toByteArray();
  }
}
