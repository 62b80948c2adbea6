package io.flotilla.testkit;

import io.flotilla.raft.PeerId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What the state machines of a group have returned and thrown. A follower's outcome reaches no client. Thread-safe. */
final class Outcomes {
  /** The reply is empty if the machine has thrown. */
  private record Applied(PeerId peer, Optional<ByteBuffer> reply) {}

  private final Map<Long, Applied> firstByIndex = new HashMap<>();
  private final Map<PeerId, Throwable> lastThrown = new HashMap<>();
  private Optional<AssertionError> divergence = Optional.empty();

  synchronized void onThrown(PeerId peer, Throwable thrown) {
    lastThrown.put(peer, thrown);
  }

  synchronized void forgetThrown(PeerId peer) {
    lastThrown.remove(peer);
  }

  synchronized void onApplied(PeerId peer, long index, Optional<byte[]> reply) {
    Applied applied = new Applied(peer, reply.map(bytes -> ByteBuffer.wrap(bytes.clone())));
    Applied first = firstByIndex.computeIfAbsent(index, _ -> applied);
    if (divergence.isEmpty() && !first.reply().equals(applied.reply())) {
      Throwable cause = Stream.of(first, applied).filter(one -> one.reply().isEmpty()).findAny()
          .map(one -> lastThrown.get(one.peer())).orElse(null);
      divergence = Optional.of(new AssertionError(("entry %d had different outcomes at %s and %s: the state machine is not "
          + "deterministic, or its snapshot is incomplete").formatted(index, first.peer(), peer), cause));
    }
  }

  synchronized void throwIfDiverged() {
    if (divergence.isPresent()) {
      throw new AssertionError(divergence.get().getMessage(), divergence.get().getCause());
    }
  }

  /** An error whose cause is the last exception of the node's machine. */
  synchronized AssertionError failure(PeerId peer, String problem) {
    Throwable cause = lastThrown.get(peer);
    return new AssertionError("%s %s: %s".formatted(peer, problem, Objects.toString(cause, "see the log")), cause);
  }
}
