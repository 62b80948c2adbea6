package io.flotilla.files.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.machine.StateView;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

class CheckedPartsTest {
  @Test
  void theKindOfARefusalCountsButNotItsText() {
    assertThat(hashesWith(Refusal.FULL, "is full")).isEqualTo(hashesWith(Refusal.FULL, "has no room"))
        .isNotEqualTo(hashesWith(Refusal.LOCKED, "is full"));
  }

  private static SortedMap<String, String> hashesWith(Refusal refusal, String text) {
    NamespaceReply.Refused refused = new NamespaceReply.Refused(refusal, text);
    Namespace namespace = new Namespace();
    namespace.attempts.rows.put(KeyBytes.of(1), new Attempts.Outcome(1, NamespaceReply.CODEC.encode(refused), 9));
    namespace.snapshots.outcomes.put(KeyBytes.of(1), new Snapshots.Outcome(0, Optional.of(refused), 9));
    try (StateView view = new StateView()) {
      new CheckedParts(namespace).offer(view);
      return view.hashes(_ -> { });
    }
  }
}
