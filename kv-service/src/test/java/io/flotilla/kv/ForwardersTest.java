package io.flotilla.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvRequest.KeyWrite;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The deprecated members must behave as they did in commit c516f53. */
@SuppressWarnings("deprecation")
class ForwardersTest {
  private static final Key KEY = Key.of("Köln");

  @Test
  void aKeyIsCreatedFromItsBytes() {
    assertThat(Key.ofUtf8("Köln".getBytes(StandardCharsets.UTF_8))).isEqualTo(KEY);
  }

  @Test
  void aBatchReturnsItsWritesInOrder() {
    KeyWrite put = new KvRequest.Put(KEY, new byte[1], Condition.ALWAYS);
    KeyWrite delete = new KvRequest.Delete(KEY, Condition.ALWAYS);
    KvRequest.Get get = new KvRequest.Get(KEY, KvRequest.Consistency.LINEARIZABLE);
    assertThat(new Batch(List.of(put, get, delete)).writes()).containsExactly(put, delete);
  }

  @Test
  void repliesAreCreatedWithoutTheirNewerComponents() {
    assertThat(new KvReply.BatchApplied(List.of())).isEqualTo(new KvReply.BatchApplied(true, List.of()));
    assertThat(new KvReply.Scanned(List.of(), Optional.of("next")).cursor()).contains("next");
  }
}
