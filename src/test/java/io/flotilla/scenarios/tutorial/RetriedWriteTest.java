package io.flotilla.scenarios.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvResult;
import org.junit.jupiter.api.Test;

/** Lesson 4: Raft commits a retry like any command, so the state machine must recognise it (Raft §8). */
class RetriedWriteTest extends Lesson {
  @Test
  void aRetryAtTheNextLeaderIsAppliedOnce() {
    Store store = Store.start(testKit, "g1");

    // Suppose that the leader crashes before this reply reaches the client.
    KvResult lostReply = store.append(0, "cart", "apple;");
    store.group().crash(store.group().leader());

    // The client retries with the same sequence number. Sessions are replicated, so the next leader has the reply.
    assertThat(store.append(0, "cart", "apple;")).isEqualTo(lostReply);
    assertThat(store.valueOf("cart")).isEqualTo("apple;");

    // With the next sequence number, the same request is a new write.
    assertThat(store.append(1, "cart", "apple;")).isNotEqualTo(lostReply);
    assertThat(store.valueOf("cart")).isEqualTo("apple;apple;");
  }
}
