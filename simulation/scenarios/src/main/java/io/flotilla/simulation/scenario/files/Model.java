package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Refusal;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** What the store should contain: a sorted map of objects, the latest success of each session, and the snapshot in progress. */
final class Model {
  private record Receipt(long sequence, Answer answer) {}

  private record Copying(long id, Call snapshot) {}

  private final SortedMap<String, Body> objects = new TreeMap<>(Call.KEY_ORDER);
  private final Map<UUID, Receipt> receipts = new HashMap<>();
  private Optional<Copying> copying = Optional.empty();

  SortedMap<String, Body> objects() {
    return Collections.unmodifiableSortedMap(objects);
  }

  Optional<Call> snapshotInProgress() {
    return copying.map(Copying::snapshot);
  }

  /** Changes nothing. */
  Answer predict(Call call) {
    return Answer.of(() -> call.applyTo(new TreeMap<>(objects)));
  }

  /** Returns the answer that the client must get. The namespace's reply decides only what depends on timing. */
  Answer apply(Call call, NamespaceReply reply) {
    return call instanceof StampedCall stamped ? applyOnce(stamped, reply) : applyFirst(call, reply);
  }

  private Answer applyOnce(StampedCall call, NamespaceReply reply) {
    long sequence = call.stamp().sequence();
    Receipt latest = receipts.get(call.stamp().session());
    if (latest != null && latest.sequence >= sequence) {
      return latest.sequence == sequence ? latest.answer : new Answer.Refused(Refusal.STALE_STAMP);
    }
    Answer answer = applyFirst(call, reply);
    if (answer instanceof Answer.Returned || reply instanceof NamespaceReply.SnapshotState) {
      receipts.put(call.stamp().session(), new Receipt(sequence, answer));
    }
    return answer;
  }

  private Answer applyFirst(Call call, NamespaceReply reply) {
    if (reply instanceof NamespaceReply.SnapshotState(long id, _)) {
      copying = Optional.of(new Copying(id, call));
      return predict(call);
    }
    return reply instanceof NamespaceReply.Refused(var refusal, _) && call.mayMeet(refusal)
        ? new Answer.Refused(refusal) : Answer.of(() -> call.applyTo(objects));
  }

  /** A snapshot takes effect at once, with the command after which the namespace no longer works on it. */
  boolean maybeEndSnapshot(LatestNamespace namespace) {
    Optional<Copying> ended = copying.filter(current -> !namespace.isCopying(current.id));
    ended.ifPresent(current -> {
      copying = Optional.empty();
      var _ = Answer.of(() -> current.snapshot.applyTo(objects));
    });
    return ended.isPresent();
  }
}
