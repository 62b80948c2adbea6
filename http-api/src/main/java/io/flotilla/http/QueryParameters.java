package io.flotilla.http;

import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Consistency;
import io.flotilla.text.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The query of a request. Unknown and repeated parameters are refused. */
public final class QueryParameters {
  private static final QueryParameters NONE = new QueryParameters(Map.of());
  /** Less than the time after which an idle connection is closed. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(50);

  private final Map<String, byte[]> values;

  private QueryParameters(Map<String, byte[]> values) {
    this.values = values;
  }

  /** Parses {@code query}. Refuses parameters that are not in {@code allowed}. */
  public static QueryParameters parse(String query, List<String> allowed) {
    if (query.isEmpty()) {
      return NONE;
    }
    Map<String, byte[]> values = new LinkedHashMap<>();
    for (String pair : query.split("&", -1)) {
      int equals = pair.indexOf('=');
      String name = text(decode("query", equals < 0 ? pair : pair.substring(0, equals)));
      if (!allowed.contains(name)) {
        throw Problem.badRequest("query: unknown parameter '%s', %s".formatted(name, among(allowed))).refused();
      }
      byte[] value = decode("query parameter " + name, equals < 0 ? "" : pair.substring(equals + 1));
      if (values.put(name, value) != null) {
        throw Problem.badRequest("query: parameter '%s' is given more than once".formatted(name)).refused();
      }
    }
    return new QueryParameters(values);
  }

  /** Decodes a part of a query. A {@code +} is a space there, because form encoders write spaces as {@code +}. */
  static byte[] decode(String what, String encoded) {
    return decodeSegment(what, encoded.replace('+', ' '));
  }

  /** Decodes a segment of a path. {@code what} names it in the error message. */
  static byte[] decodeSegment(String what, String encoded) {
    try {
      return PercentEncoding.decode(encoded);
    } catch (IllegalArgumentException malformed) {
      throw Problem.badRequest(what + ": " + malformed.getMessage()).refused();
    }
  }

  private static String among(List<String> allowed) {
    return allowed.isEmpty() ? "this path has no parameters" : "must be one of " + String.join(", ", allowed);
  }

  /** A whole number from {@code min} to {@code max}. */
  public OptionalLong number(String name, long min, long max) {
    byte[] value = values.get(name);
    return value == null ? OptionalLong.empty()
        : OptionalLong.of(Numbers.parse("query parameter " + name, text(value), min, max));
  }

  public Optional<String> string(String name) {
    return Optional.ofNullable(values.get(name)).map(QueryParameters::text);
  }

  /** A key or key prefix. An empty value counts as not given. */
  public Optional<byte[]> keyBytes(String name) {
    byte[] value = values.get(name);
    if (value == null || value.length == 0) {
      return Optional.empty();
    }
    if (value.length > KvLimits.MAX_KEY_BYTES) {
      throw Problem.badRequest("query parameter %s: %d bytes of UTF-8, but at most %d are allowed"
          .formatted(name, value.length, KvLimits.MAX_KEY_BYTES)).refused();
    }
    return Optional.of(value);
  }

  public KvRequest.Scan scan() {
    return new KvRequest.Scan(keyBytes("prefix").orElse(new byte[0]), keyBytes("start"), keyBytes("end"),
        (int) number("limit", 1, KvLimits.MAX_SCAN_ITEMS).orElse(KvLimits.DEFAULT_SCAN_ITEMS),
        string("cursor").filter(cursor -> !cursor.isEmpty()), consistency());
  }

  /** How long the request may wait for a change. */
  public Optional<Duration> waitLimit() {
    return string("wait").map(text -> Durations.parse("query parameter wait", text, Duration.ZERO, MAX_WAIT));
  }

  public Consistency consistency() {
    return string("consistency").map(text -> consistency("query parameter consistency", text))
        .orElse(Consistency.LINEARIZABLE);
  }

  /** {@code place} names the text in the error message. */
  public static Consistency consistency(String place, String text) {
    return switch (text) {
      case "linearizable" -> Consistency.LINEARIZABLE;
      case "lease" -> Consistency.LEASE;
      case "stale" -> Consistency.STALE;
      default -> throw Problem.badRequest("%s: must be one of %s, not '%s'".formatted(place,
          Arrays.stream(Consistency.values()).map(c -> c.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(", ")), text))
          .refused();
    };
  }

  private static String text(byte[] utf8) {
    return new String(utf8, StandardCharsets.UTF_8);
  }
}
