package io.flotilla.kv.watch;

import io.flotilla.kv.ChangesQuery;
import io.flotilla.kv.HistoryEntry;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Answers that arrived while their watcher was busy with the events of another group. They wait here for its next request. Otherwise a slow watcher
 * would only ever receive the events of the fastest group. The oldest answers are dropped, and can be read again from the history.
 */
final class UnclaimedAnswers {
  private static final long MAX_BYTES = 8 << 20;

  private final LinkedHashMap<Inquiry.Subject, ChangesQuery.Answer> answers = new LinkedHashMap<>();
  private long sizeBytes;

  void keep(Inquiry.Subject subject, ChangesQuery.Answer answer) {
    if (answers.putIfAbsent(subject, answer) == null) {
      sizeBytes += sizeOf(subject, answer);
    }
    while (sizeBytes > MAX_BYTES) {
      var _ = take(answers.firstEntry().getKey());
    }
  }

  Optional<ChangesQuery.Answer> take(Inquiry.Subject subject) {
    Optional<ChangesQuery.Answer> answer = Optional.ofNullable(answers.remove(subject));
    answer.ifPresent(found -> sizeBytes -= sizeOf(subject, found));
    return answer;
  }

  private static long sizeOf(Inquiry.Subject subject, ChangesQuery.Answer answer) {
    long objectBytes = 512;
    return objectBytes + subject.after().sizeBytes()
        + (answer instanceof ChangesQuery.Changes changes ? changes.entries().stream().mapToLong(HistoryEntry::sizeBytes).sum() : 0);
  }
}
