package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Claim;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Part;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyLocksTest {
  private final Machine group = new Machine();

  @ParameterizedTest
  @CsvSource({"7, 0, 500", "7, 750, 1250", "7, 9223372036854775807, 2500", "6, 750, 500"})
  void aReservationLastsLongerForARequestThatHasWaited(int level, long ageMillis, long reservedMillis) {
    group.machine.useLevel(level);
    group.prepare(part(1), "key");
    KvRequest.Get get = new KvRequest.Get(Key.of("key"), KvRequest.Consistency.LINEARIZABLE);
    byte[] waiter = KvCommand.CODEC.encode(new KvCommand.ClaimedRead(get, new Claim(new UUID(0, 0), ageMillis, false)));
    assertThat(KvResult.CODEC.decodeTrusted(group.applyRaw(waiter))).isEqualTo(new KvResult.Busy());
    group.vote(new VoteCommand.Abort(part(1), false));

    group.timeMillis += reservedMillis;
    assertThat(group.prepare(part(3), "key")).isEqualTo(new Vote.No(new KvResult.Busy()));
    group.timeMillis++;
    assertThat(group.prepare(part(2), "key")).isInstanceOf(Vote.Yes.class);
  }

  private static Part part(int number) {
    return new Part(new UUID(7, number), "g1", 0, Long.MAX_VALUE);
  }
}
