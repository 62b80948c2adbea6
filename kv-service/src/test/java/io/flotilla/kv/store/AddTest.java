package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.ConditionFailed;
import io.flotilla.kv.KvReply.Found;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Add;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddTest {
  private static final Key A = Key.of("a");
  private static final Key B = Key.of("b");

  private final Machine group = new Machine();

  @BeforeEach
  void raiseLevel() {
    group.machine.useLevel(Level.HIGHEST);
  }

  @Test
  void anAbsentKeyCountsAsZeroAndTheSumIsStoredInItsShortestForm() {
    assertFound(group.apply(new Add(A, -5)), "-5", 1, 1);
    group.put("a", "+007\n");
    assertFound(group.apply(new Add(A, 3)), "10", 3, 3);
    assertFound(group.get("a"), "10", 3, 3);
  }

  @Test
  void aSumMayReachABoundButNotPassIt() {
    assertThat(group.apply(new Add(A, -1).withMin(0))).isEqualTo(new ConditionFailed(0, 0, 0));
    assertThat(group.get("a")).isEqualTo(new KvReply.NotFound());
    assertFound(group.apply(new Add(A, 7).withMax(7)), "7", 1, 1);
    assertThat(((ConditionFailed) group.apply(new Add(A, 1).withMax(7))).number()).isEqualTo(7);
    assertFound(group.apply(new Add(A, -7).withMin(0)), "0", 2, 2);
    assertThatIllegalArgumentException().isThrownBy(() -> new Add(A, 1, 2, 1)).withMessageContaining("min = 2");
  }

  @ParameterizedTest
  @CsvSource({"five, 1, must be a whole decimal number", "'', 1, must be a whole decimal number",
      "9223372036854775807, 1, must fit into 64 bits", "-2, -9223372036854775807, must fit into 64 bits"})
  void withoutASumNothingOfTheBatchIsApplied(String value, long by, String rule) {
    group.put("a", value);
    KvReply reply = group.apply(new Batch(List.of(new Add(B, 1), new Add(A, by))));
    assertThat(((KvReply.Conflict) reply).detail()).startsWith("key 'a'").contains(rule);
    assertFound(group.get("a"), value, 1, 1);
    assertThat(group.get("b")).isEqualTo(new KvReply.NotFound());
  }

  @Test
  void aRefusedBatchNamesTheAddAndTheNumberThatItFound() {
    group.put("a", "50");
    Add take = new Add(A, -30).withMin(0);
    ConditionFailed failed = (ConditionFailed) group.apply(new Batch(List.of(new Add(B, 60), take, take)));
    assertThat(List.of(failed.failedWrite(), failed.number(), failed.revision())).containsExactly(2, 20L, 1L);
    assertFound(group.get("a"), "50", 1, 1);
    assertThat(group.get("b")).isEqualTo(new KvReply.NotFound());
  }

  @Test
  void aRepeatedAddGetsTheFirstReply() {
    UUID session = new UUID(2, 2);
    group.apply(session, 0, 0, new Add(A, 1));
    group.apply(new Add(A, 10));
    assertFound(group.apply(session, 0, 0, new Add(A, 1)), "1", 1, 1);
    assertFound(group.get("a"), "11", 2, 2);
  }

  @Test
  void theKeyKeepsItsLease() {
    KvReply put = group.apply(new KvRequest.Put(A, Machine.bytes("1"), Condition.ALWAYS, new Lifetime.Ttl(Duration.ofMinutes(1))));
    LeaseId lease = ((KvReply.Written) put).newLease().orElseThrow();
    assertFound(group.apply(new Add(A, 1)), "2", 2, 2);
    group.apply(new KvRequest.Revoke(lease));
    assertThat(group.get("a")).isEqualTo(new KvReply.NotFound());
  }

  private static void assertFound(KvReply reply, String value, long version, long revision) {
    assertThat(reply).usingRecursiveComparison().isEqualTo(new Found(Machine.bytes(value), version, revision));
  }
}
