package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.DeleteRange;
import io.flotilla.kv.KvRequest.ReverseScan;
import io.flotilla.kv.RangeDeleted;
import io.flotilla.kv.SessionStamp;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A range of keys that only one client uses, and a plain map with what it must contain. The law <em>Exact ranges</em>
 * says that each page of a deletion, and each whole reverse scan, agrees with the map.
 */
final class ModelledRange {
  private static final String LAW = "Exact ranges";

  private final ShardStory story;
  private final KvClient client;
  private final UUID session;
  /** The version of each key. */
  private final NavigableMap<String, Long> model = new TreeMap<>();
  private long sequence;

  ModelledRange(ShardStory story, KvClient client, KeyRange owned) {
    this.story = story;
    this.client = client;
    session = UUID.nameUUIDFromBytes(owned.start().getBytes(UTF_8));
  }

  static ReverseScan reverseScan(KeyRange range, int limit, boolean withValues) {
    return new ReverseScan(new KvRequest.Scan(new byte[0], Optional.of(range.start().getBytes(UTF_8)),
        Optional.of(range.end().getBytes(UTF_8)), limit, Optional.empty(), KvRequest.Consistency.LINEARIZABLE), withValues);
  }

  /** Writes the keys in one batch. */
  void put(List<String> keys) {
    KvAnswer answer = write(new KvRequest.Batch(
        keys.stream().map(key -> new KvRequest.Put(Key.of(key), key.getBytes(UTF_8), KvRequest.Condition.ALWAYS)).toList()));
    require(answer instanceof KvReply.BatchApplied, "Contract", "a batch gets %s", answer);
    keys.forEach(key -> model.merge(key, 1L, Long::sum));
  }

  void delete(KeyRange range, int limit) {
    for (Optional<KeyRange> rest = Optional.of(range); rest.isPresent();) {
      rest = deletePage(new DeleteRange(rest.get(), limit));
    }
  }

  /** Returns the range for the next page. */
  Optional<KeyRange> deletePage(DeleteRange request) {
    return checkPage(request, write(request));
  }

  /** A page deletes the first keys. It has reached its limit, or it has left no key before the rest. */
  Optional<KeyRange> checkPage(DeleteRange request, KvAnswer answer) {
    if (!(answer instanceof RangeDeleted page)) {
      throw new LawBroken("Contract", "a deletion gets " + answer);
    }
    KeyRange range = request.range();
    boolean isFull = page.rest().equals(Optional.of(range));
    String end = isFull ? range.end() : page.rest().map(KeyRange::start).orElse(range.end());
    List<String> keys = List.copyOf(model.subMap(range.start(), end).keySet());
    boolean agrees = isFull ? page.deleted() == request.limit() && page.deleted() < keys.size()
        : page.deleted() == keys.size() && page.deleted() <= request.limit();
    require(agrees, LAW, "%s gets %s, but the keys were %s", request, page, keys);
    keys.subList(0, page.deleted()).forEach(model::remove);
    return page.rest();
  }

  void checkReverseScan(KeyRange range, int limit, boolean withValues) {
    List<String> expected = model.subMap(range.start(), true, range.end(), false).reversed().entrySet().stream()
        .map(entry -> entry.getKey() + "@" + entry.getValue()).toList();
    List<String> found = new ArrayList<>();
    Optional<ReverseScan> next = Optional.of(reverseScan(range, limit, withValues));
    while (next.isPresent() && found.size() <= expected.size()) {
      next = readPage(next.get(), found).map(next.get()::from);
    }
    require(found.equals(expected), LAW, "a reverse scan of %s gets %s instead of %s", range, found, expected);
  }

  /** Returns the page's cursor. */
  private Optional<String> readPage(ReverseScan scan, List<String> found) {
    return switch (untilKnown(() -> client.ask(scan))) {
      case KvReply.Scanned(var items, var cursor, _) when scan.withValues() -> {
        items.forEach(item -> found.add(new String(item.value(), UTF_8) + "@" + item.version()));
        yield cursor;
      }
      case KvReply.Listed(var items, var cursor) when !scan.withValues() -> {
        items.stream().map(KvReply.ListedKey.class::cast).forEach(item -> found.add(item.key() + "@" + item.version()));
        yield cursor;
      }
      case KvAnswer other -> throw new LawBroken("Contract", "a reverse scan gets " + other);
    };
  }

  private KvAnswer write(KvRequest.Write write) {
    SessionStamp stamp = new SessionStamp(session, sequence++);
    return untilKnown(() -> client.ask(write, stamp));
  }

  private KvAnswer untilKnown(Supplier<CompletionStage<KvAnswer>> request) {
    long untilNanos = story.world().nowNanos() + ShardStory.LIMIT.toNanos();
    KvAnswer answer = story.world().kernel().await(request.get());
    while (answer instanceof KvReply.OutcomeUnknown || answer instanceof KvReply.Unavailable) {
      require(story.world().nowNanos() < untilNanos, "Progress", "a request still gets %s", answer);
      story.advance(20);
      answer = story.world().kernel().await(request.get());
    }
    return answer;
  }
}
