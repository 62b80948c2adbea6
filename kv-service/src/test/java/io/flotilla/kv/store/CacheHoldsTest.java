package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CacheHoldsTest {
  private static final CacheHold HOLD = hold(0, "a/");

  private final Machine group = atLevelTwo();

  private static Machine atLevelTwo() {
    Machine group = new Machine();
    group.machine.useLevel(2);
    return group;
  }

  private static CacheHold hold(int number, String prefix) {
    return new CacheHold(new UUID(5, number), prefix);
  }

  private static CacheHold.Reply take(Machine group, CacheHold hold) {
    return CacheHold.Reply.CODEC.decodeTrusted(group.applyRaw(KvCommand.CODEC.encode(new CacheHold.Take(hold))));
  }

  /** A write without a claim, as each client sends it first. */
  private static KvResult put(Machine group, String key) {
    WriteCommand put = new WriteCommand(new SessionStamp(UUID.randomUUID(), 0), 0, Machine.BOUNDS,
        Machine.putOf(key, "value", KvRequest.Condition.ALWAYS));
    return KvResult.CODEC.decodeTrusted(group.applyRaw(KvCommand.CODEC.encode(put)));
  }

  private static boolean isWanted(Machine group, CacheHold hold) {
    return group.machine.query(KvQuery.CODEC.encode(new CacheHold.AwaitWanted(hold))).isPresent();
  }

  @Test
  void aWriteWantsOnlyTheHoldsOfItsKeyAndWaitsForTheirRelease() {
    CacheHold other = hold(1, "b/");
    assertThat(take(group, HOLD)).isEqualTo(new CacheHold.Taken(List.of(KeyRange.prefix("a/"))));
    take(group, other);
    assertThat(put(group, "a0")).isInstanceOf(KvReply.Written.class);
    assertThat(isWanted(group, HOLD)).isFalse();

    assertThat(put(group, "a/1")).isEqualTo(new KvResult.Busy());
    assertThat(List.of(isWanted(group, HOLD), isWanted(group, other))).containsExactly(true, false);
    assertThat(take(group, HOLD)).isEqualTo(new CacheHold.Wanted());

    group.applyRaw(KvCommand.CODEC.encode(new CacheHold.Release(HOLD)));
    assertThat(put(group, "a/1")).isInstanceOf(KvReply.Written.class);
  }

  @Test
  void aSnapshotKeepsTheDeadlinesAndWhatIsWanted() throws IOException {
    CacheHold later = hold(1, "b/");
    take(group, HOLD);
    group.timeMillis += 1_000;
    take(group, later);
    put(group, "b/1");
    Machine copy = atLevelTwo();
    copy.restore(group.snapshot());
    assertThat(copy.snapshot()).isEqualTo(group.snapshot());
    assertThat(List.of(isWanted(copy, HOLD), isWanted(copy, later))).containsExactly(false, true);

    copy.timeMillis = group.timeMillis + 1_000;
    assertThat(put(copy, "a/1")).isEqualTo(new KvResult.Busy());
    copy.timeMillis++;
    assertThat(put(copy, "a/1")).isInstanceOf(KvReply.Written.class);
    assertThat(put(copy, "b/1")).isEqualTo(new KvResult.Busy());
  }

  @Test
  void aGroupAtItsLimitStillRenewsItsHolds() {
    IntStream.range(0, CacheHold.MAX_PER_GROUP).forEach(number -> take(group, hold(number, "a/")));
    assertThat(take(group, hold(-1, "a/"))).isEqualTo(new CacheHold.TooMany());
    assertThat(take(group, HOLD)).isInstanceOf(CacheHold.Taken.class);
  }
}
