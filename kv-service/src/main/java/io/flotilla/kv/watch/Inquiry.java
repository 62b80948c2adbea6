package io.flotilla.kv.watch;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.ChangesQuery;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An open question to one group. It collects the answer, which may need several messages. */
final class Inquiry {
  /** Watchers with an equal subject share an inquiry. {@code after} has only the parts of their ids that the group serves. */
  record Subject(String group, Topic topic, WatchId after) {}

  private final Subject subject;
  private final List<HistoryEntry> entries = new ArrayList<>();
  private List<KeyRange> ranges = List.of();

  Inquiry(Subject subject) {
    this.subject = subject;
  }

  Subject subject() {
    return subject;
  }

  boolean isPartlyAnswered() {
    return !entries.isEmpty();
  }

  ChangesQuery.Question question() {
    return new ChangesQuery.Question(subject.topic, subject.after, entries.size());
  }

  /** Returns the whole answer, or empty if the group must be asked for more. */
  Optional<ChangesQuery.Answer> onAnswer(ChangesQuery.Answer answer) {
    if (!(answer instanceof ChangesQuery.Changes part)) {
      return Optional.of(answer);
    }
    if (isPartlyAnswered() && !part.ranges().equals(ranges)) {
      entries.clear(); // A shard has moved between two messages, so they do not fit together.
      return Optional.empty();
    }
    entries.addAll(part.entries());
    ranges = part.ranges();
    return part.isWhole() ? Optional.of(new ChangesQuery.Changes(entries, ranges, part.revision(), true, part.ageMillis())) : Optional.empty();
  }
}
