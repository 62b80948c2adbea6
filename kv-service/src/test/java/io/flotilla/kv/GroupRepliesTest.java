package io.flotilla.kv;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupRepliesTest {
  @Test
  void onlyAFailedWriteReportsAnException() {
    assertThat(GroupReplies.isException(KvResult.CODEC.encode(new KvReply.Failed()))).isTrue();
    assertThat(GroupReplies.isException(KvResult.CODEC.encode(new KvReply.ConditionFailed(1, 2, 0)))).isFalse();
  }
}
