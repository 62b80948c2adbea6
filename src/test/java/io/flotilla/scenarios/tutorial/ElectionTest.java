package io.flotilla.scenarios.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.testkit.TestGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lesson 1: a majority elects a leader (Raft §5.2), which has all committed entries (§5.4.1). */
class ElectionTest extends Lesson {
  @Test
  void onlyANodeWithAllCommittedEntriesSucceedsACrashedLeader() {
    TestGroup group = TestGroup.start(testKit, 3, Notebook::new);
    String first = group.leader();
    long firstTerm = group.term(first);
    List<String> followers = group.nodes().stream().filter(node -> !node.equals(first)).toList();
    String upToDate = followers.getFirst();
    String behind = followers.getLast();

    // Only the leader accepts commands.
    assertThat(group.proposeAt(behind, bytes("x")).join()).isInstanceOf(Reply.NotLeader.class);

    // Two of three nodes are a majority, so they commit without the third.
    group.cut(behind);
    group.write(bytes("a"));

    // Each survivor needs the other's vote, and no node votes for a log that is behind its own.
    group.crash(first);
    group.heal();

    assertThat(group.leader()).isEqualTo(upToDate);
    assertThat(group.term(upToDate)).isGreaterThan(firstTerm);
    assertThat(group.read(Notebook.TEXT)).asString(UTF_8).isEqualTo("a");
  }
}
