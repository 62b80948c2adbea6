package io.flotilla.scenarios.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.testkit.TestGroup;
import org.junit.jupiter.api.Test;

/** Lesson 3: a replica recovers from its latest snapshot and the journal after it (Raft §7). */
class SnapshotRestartTest extends Lesson {
  @Test
  void theStateSurvivesACrashOfAllNodes() {
    TestGroup group = TestGroup.start(testKit, 3, Notebook::new);
    group.write(bytes("a"));
    group.write(bytes("b"));
    group.nodes().forEach(group::snapshot);
    group.write(bytes("c"));
    long term = group.term(group.leader());

    // No state machine survives, so the state can only come from Pekko Persistence.
    group.nodes().forEach(group::crash);
    group.nodes().forEach(group::restart);

    // The term is durable too. Otherwise two leaders could share one.
    assertThat(group.term(group.leader())).isGreaterThan(term);

    // The snapshot brings "ab", and the journal "c".
    for (String node : group.nodes()) {
      group.awaitCatchUp(node);
      assertThat(group.readAt(node, Notebook.RESTORED)).asString(UTF_8).isEqualTo("ab");
      assertThat(group.readAt(node, Notebook.TEXT)).asString(UTF_8).isEqualTo("abc");
    }
  }
}
