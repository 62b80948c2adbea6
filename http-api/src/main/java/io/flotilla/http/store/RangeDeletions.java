package io.flotilla.http.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.http.Answers;
import io.flotilla.http.Caller;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.Response;
import io.flotilla.kv.DeletionCursor;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RangeDeleted;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads the request {@code DELETE /v1/kv}, and makes its response. */
final class RangeDeletions {
  private record Page(int deleted, Optional<String> cursor, long revision) {}

  private RangeDeletions() {}

  /** The caller must be allowed to write the whole range, and not only this page. */
  static KvRequest.DeleteRange of(Caller caller, QueryParameters query) {
    int limit = (int) query.number("limit", 1, KvLimits.MAX_DELETED_KEYS).orElse(KvLimits.DEFAULT_DELETED_KEYS);
    KeyRange range = rangeOf(query);
    caller.checkWriteRange("query", range);
    Optional<String> cursor = query.string("cursor").filter(text -> !text.isEmpty());
    return new KvRequest.DeleteRange(cursor.isEmpty() ? range : restOf(range, cursor.get()), limit);
  }

  private static KeyRange rangeOf(QueryParameters query) {
    String prefix = textOf(query, "prefix");
    String start = textOf(query, "start");
    String end = textOf(query, "end");
    if (prefix.isEmpty() && (start.isEmpty() || end.isEmpty())) {
      throw Problem.badRequest("query: must have a prefix, or both start and end").refused();
    }
    return KeyRange.prefix(prefix).intersect(new KeyRange(start, end)).orElseThrow(() ->
        Problem.badRequest("query: the range is empty; start must be before end, and both must fit the prefix").refused());
  }

  /** Refuses an empty parameter. Otherwise an unset variable in a script would widen the range. */
  private static String textOf(QueryParameters query, String name) {
    if (query.string(name).filter(String::isEmpty).isPresent()) {
      throw Problem.badRequest("query parameter %s: must not be empty in a deletion".formatted(name)).refused();
    }
    return query.keyBytes(name).map(utf8 -> new String(utf8, StandardCharsets.UTF_8)).orElse("");
  }

  private static KeyRange restOf(KeyRange range, String cursor) {
    return DeletionCursor.restOf(range, cursor).orElseThrow(() ->
        Problem.badRequest("query parameter cursor: must come from an earlier page of the same deletion").refused());
  }

  static Response responseTo(KvAnswer answer) {
    return answer instanceof RangeDeleted(var deleted, var rest, var revision)
        ? Answers.json(new Page(deleted, rest.map(DeletionCursor::of), revision))
        : StoreAnswers.of(KvAnswer.toReply(answer));
  }
}
