package io.flotilla.scenarios.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.testkit.TestGroup;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Lesson 2: a leader without a majority commits nothing, and its successor overwrites its entries (Raft §5.3). */
class PartitionedLeaderTest extends Lesson {
  @Test
  void aWriteToAPartitionedLeaderIsNeverApplied() {
    TestGroup group = TestGroup.start(testKit, 3, Notebook::new);
    group.write(bytes("a"));
    String old = group.leader();

    // The old leader appends the command to its log, but no follower receives it.
    group.cut(old);
    CompletableFuture<Reply> lost = group.proposeAt(old, bytes("x"));

    // The other two nodes elect a leader and continue. The old leader's state is now stale.
    assertThat(group.leader()).isNotEqualTo(old);
    group.write(bytes("b"));
    assertThat(group.readAt(old, Notebook.TEXT)).asString(UTF_8).isEqualTo("a");
    assertThat(lost).isNotDone();

    // The old leader sees a higher term and steps down. It cannot know yet whether its entry has survived.
    group.heal();
    assertThat(lost.join()).isInstanceOf(Reply.OutcomeUnknown.class);

    group.awaitCatchUp(old);
    assertThat(group.readAt(old, Notebook.TEXT)).asString(UTF_8).isEqualTo("ab");
  }
}
