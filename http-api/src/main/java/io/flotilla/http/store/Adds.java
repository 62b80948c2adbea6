package io.flotilla.http.store;

import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RefusedException;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads {@code by}, {@code min} and {@code max} from a query, or from an operation of a batch. */
final class Adds {
  private Adds() {}

  static KvRequest.Add of(Key key, QueryParameters query) {
    return of(key, name -> query.string(name).map(text -> number(name, text)), Adds::refused);
  }

  static KvRequest.Add of(Key key, JsonFields op) {
    return of(key, name -> Optional.of(name).filter(op::has).map(_ -> op.number(name, Long.MIN_VALUE, Long.MAX_VALUE)),
        op::refused);
  }

  private static KvRequest.Add of(Key key, Function<String, Optional<Long>> numbers,
      BiFunction<String, String, RefusedException> refusal) {
    long by = numbers.apply("by").orElseThrow(() -> refusal.apply("by", "missing"));
    long min = numbers.apply("min").orElse(Long.MIN_VALUE);
    long max = numbers.apply("max").orElse(Long.MAX_VALUE);
    if (min > max) {
      throw refusal.apply("min", "must be at most max, which is " + max + ", not " + min);
    }
    return new KvRequest.Add(key, by, min, max);
  }

  /** The rule for stored values also accepts {@code by=+5}, whose plus arrives as a space. */
  private static long number(String name, String text) {
    return Decimal.parse(text.getBytes(StandardCharsets.UTF_8)).orElseThrow(() ->
        refused(name, "must be a whole number from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE + ", not '" + text + "'"));
  }

  private static RefusedException refused(String name, String rule) {
    return Problem.badRequest("query parameter " + name + ": " + rule).refused();
  }
}
