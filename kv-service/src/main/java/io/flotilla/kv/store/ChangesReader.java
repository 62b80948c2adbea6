package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.ChangesQuery;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.WatchId;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Answers one {@link ChangesQuery}. While the query is parked, it is asked after each batch of commands. So the reader remembers how far it has
 * looked, and "not yet" costs one lookup for each new change. It is valid only while the group serves the same ranges.
 */
final class ChangesReader {
  private static final long REPLY_BYTES = 256 * 1024;
  /** With more changes in its ranges, a query is answered even if no question wants them. Otherwise each repetition would check them again. */
  private static final int MAX_UNWANTED = 100;

  private record Wanted(Span span, long after) {}

  /** A question, reduced to the ranges that this group serves. {@code oldest} is the lowest revision in its id. */
  private record Served(int index, ChangesQuery.Question question, List<KeyRange> ranges, WatchId after, List<Wanted> wanted, long oldest) {
    boolean wants(HistoryEntry entry) {
      for (Wanted part : wanted) {
        if (entry.revision() > part.after && part.span.contains(entry.change().key().utf8())) {
          return question.topic().includes(entry.change());
        }
      }
      return false;
    }
  }

  private final Store store;
  private final List<Served> questions = new ArrayList<>();
  /** The ends of the wanted spans by their starts, without spans that lie inside others. So one lookup tells whether a key is wanted. */
  private final NavigableMap<byte[], byte[]> reach = new TreeMap<>(Arrays::compareUnsigned);
  private final long oldest;
  private long lookedUpTo;
  private long replyBytes;

  ChangesReader(Store store, ChangesQuery query) {
    this.store = store;
    IntStream.range(0, query.questions().size()).forEach(index -> maybeAccept(index, query.questions().get(index)));
    // Watchers that are up to date come first. Otherwise those that catch up would fill each reply.
    questions.sort(Comparator.comparingLong(Served::oldest).reversed());
    oldest = questions.isEmpty() ? Long.MAX_VALUE : questions.getLast().oldest;
    lookedUpTo = oldest;
    questions.stream().flatMap(served -> served.wanted.stream()).map(Wanted::span).sorted(Comparator.comparing(Span::start, Arrays::compareUnsigned))
        .filter(span -> reach.isEmpty() || Arrays.compareUnsigned(span.end(), reach.lastEntry().getValue()) > 0)
        .forEachOrdered(span -> reach.put(span.start(), span.end()));
  }

  /** Ignores a question that lacks a shard which has just moved here. Otherwise it could get half a batch. Its node soon asks again. */
  private void maybeAccept(int index, ChangesQuery.Question question) {
    List<KeyRange> ranges = store.ranges.served(question.topic().range());
    WatchId after = question.after().within(ranges);
    if (!ranges.isEmpty() && KeyRange.united(after.parts().stream().map(WatchId.Part::range).toList()).equals(ranges)) {
      List<Wanted> wanted = after.parts().stream().map(part -> new Wanted(Spans.of(part.range()), part.revision())).toList();
      questions.add(new Served(index, question, ranges, after, wanted, wanted.stream().mapToLong(Wanted::after).min().orElseThrow()));
    }
  }

  /** From time to time, it also answers without changes. Otherwise idle watchers would fall out of the history. */
  Optional<ChangesQuery.Reply> maybeAnswer() {
    long latest = store.revisions.latest();
    List<HistoryEntry> found = store.history.between(lookedUpTo, latest, this::isWanted);
    boolean hasNews = found.size() > MAX_UNWANTED || found.stream().anyMatch(entry -> questions.stream().anyMatch(served -> served.wants(entry)));
    if (!hasNews && !store.history.isFallingBehind(oldest, latest)) {
      lookedUpTo = Math.max(lookedUpTo, latest);
      return Optional.empty();
    }
    SortedMap<Integer, ChangesQuery.Answer> answers = new TreeMap<>();
    for (Served served : questions) {
      // This replica may be behind the one that gave out the id.
      if (served.oldest < latest && served.wanted.stream().allMatch(part -> part.after <= latest)) {
        store.history.refusalOf(served.after, latest).map(ChangesQuery.Answer.class::cast).or(() -> changes(served, found))
            .ifPresent(answer -> answers.put(served.index, answer));
      }
    }
    return Optional.of(new ChangesQuery.Reply(answers));
  }

  private boolean isWanted(byte[] key) {
    Map.Entry<byte[], byte[]> span = reach.floorEntry(key);
    return span != null && Arrays.compareUnsigned(key, span.getValue()) < 0;
  }

  /** Empty if the reply has no room for the first change. */
  private Optional<ChangesQuery.Answer> changes(Served served, List<HistoryEntry> found) {
    List<HistoryEntry> taken = new ArrayList<>();
    int skipped = 0;
    for (HistoryEntry entry : found.subList(History.firstAfter(found, served.oldest), found.size())) {
      if (!served.wants(entry) || skipped++ < served.question.skip()) {
        continue;
      }
      boolean beginsRevision = !taken.isEmpty() && entry.revision() > taken.getLast().revision();
      boolean isFull = replyBytes > 0 && replyBytes + entry.sizeBytes() > REPLY_BYTES;
      if (isFull || (beginsRevision && served.question.skip() > 0)) {
        return taken.isEmpty() ? Optional.empty() : Optional.of(answer(served, taken, taken.getLast().revision(), beginsRevision));
      }
      replyBytes += entry.sizeBytes();
      taken.add(entry);
    }
    return Optional.of(answer(served, taken, store.revisions.latest(), true));
  }

  private ChangesQuery.Answer answer(Served served, List<HistoryEntry> taken, long revision, boolean isWhole) {
    long ageMillis = taken.isEmpty() ? 0 : store.revisions.timeMillis() - taken.getFirst().timeMillis();
    return new ChangesQuery.Changes(taken, served.ranges, revision, isWhole, ageMillis);
  }
}
