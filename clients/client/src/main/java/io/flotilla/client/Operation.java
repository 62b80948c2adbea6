package io.flotilla.client;

import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Text;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * An operation on one key, for {@link Flotilla#execute(Operation)} or a {@link Batch}. Immutable: each option returns a new
 * operation. An option that does not fit the operation throws an {@link IllegalStateException}.
 *
 * <pre>{@code
 * store.execute(Operation.put("owner", "n1").ifAbsent().withTtl(Duration.ofSeconds(10)));
 * store.execute(Operation.add("stock", -3).withMin(0));
 * }</pre>
 */
public final class Operation {
  enum Kind {
    GET, PUT, APPEND, ADD, DELETE;

    final String word = name().toLowerCase(Locale.ROOT);
  }

  private static final Set<Kind> CONDITIONAL = EnumSet.of(Kind.PUT, Kind.APPEND, Kind.DELETE);
  /** A larger value is sent in its own request, where it needs no base64. */
  private static final int MAX_PIPELINED_BYTES = 16 * 1024;
  private static final byte[] NO_VALUE = new byte[0];

  final Kind kind;
  final String key;
  final byte[] value;
  /** Numbers and strings, by their names in the REST API. */
  private final Map<String, Object> options;

  private Operation(Kind kind, String key, byte[] value, Map<String, Object> options) {
    this.kind = kind;
    this.key = Keys.checked(key);
    this.value = value;
    this.options = options;
  }

  /** Reads the key. See {@link Result#entry}. */
  public static Operation get(String key) {
    return new Operation(Kind.GET, key, NO_VALUE, Map.of());
  }

  /** Sets the value. The key becomes permanent, unless an option gives it a lease. */
  public static Operation put(String key, byte[] value) {
    return new Operation(Kind.PUT, key, value.clone(), Map.of());
  }

  /** Sets the value to this text in UTF-8. */
  public static Operation put(String key, String text) {
    return new Operation(Kind.PUT, key, text.getBytes(StandardCharsets.UTF_8), Map.of());
  }

  /** Appends to the value. An absent key counts as empty. */
  public static Operation append(String key, byte[] suffix) {
    return new Operation(Kind.APPEND, key, suffix.clone(), Map.of());
  }

  /** Adds to the decimal number in the key. An absent key counts as 0. See {@link Result#number}. */
  public static Operation add(String key, long by) {
    return new Operation(Kind.ADD, key, NO_VALUE, Map.of("by", by));
  }

  /** Deletes the key. See {@link Result#wasDeleted}. */
  public static Operation delete(String key) {
    return new Operation(Kind.DELETE, key, NO_VALUE, Map.of());
  }

  /** A put, append or delete applies only if the key does not exist. */
  public Operation ifAbsent() {
    return ifVersion(0);
  }

  /** A put, append or delete applies only if the key has this {@link Entry#version}. */
  public Operation ifVersion(long version) {
    return with(CONDITIONAL, "version", version, "revision");
  }

  /** A put, append or delete applies only if the key has this {@link Entry#revision}. */
  public Operation ifRevision(long revision) {
    return with(CONDITIONAL, "revision", revision, "version");
  }

  /** The key of a put ends after this time, from 1 s to 1 day. */
  public Operation withTtl(Duration ttl) {
    return with(Set.of(Kind.PUT), "ttl", Text.of(ttl), "lease");
  }

  /** The key of a put ends with the lease. It must be in the lease's unit. */
  public Operation withLease(Lease lease) {
    return with(Set.of(Kind.PUT), "lease", lease.id(), "ttl");
  }

  /** The key of a put keeps the lease that it has. */
  public Operation keepingLease() {
    return with(Set.of(Kind.PUT), "lease", "keep", "ttl");
  }

  /** An add applies only if the sum is at least this. */
  public Operation withMin(long min) {
    return with(Set.of(Kind.ADD), "min", min, "min");
  }

  /** An add applies only if the sum is at most this. */
  public Operation withMax(long max) {
    return with(Set.of(Kind.ADD), "max", max, "max");
  }

  Operation withConsistency(Consistency consistency) {
    return with(Set.of(Kind.GET), "consistency", consistency.parameter(), "consistency");
  }

  private Operation with(Set<Kind> kinds, String name, Object option, String rival) {
    if (!kinds.contains(kind)) {
      throw new IllegalStateException(this + ": cannot have the option " + name);
    }
    if (options.containsKey(name) || options.containsKey(rival)) {
      throw new IllegalStateException(this + ": already has the option " + (options.containsKey(name) ? name : rival));
    }
    Map<String, Object> more = new LinkedHashMap<>(options);
    more.put(name, option);
    return new Operation(kind, key, value, more);
  }

  long number(String option, long ifAbsent) {
    return options.get(option) instanceof Long number ? number : ifAbsent;
  }

  boolean isWrite() {
    return kind != Kind.GET;
  }

  /** The operation in a batch or a pipeline. */
  String json() {
    JsonText json = new JsonText().with("op", kind.word).with("key", key);
    if (kind == Kind.PUT || kind == Kind.APPEND) {
      json.with("value", value);
    }
    options.forEach((name, option) -> {
      if (option instanceof Long number) {
        json.with(name, number.longValue());
      } else {
        json.with(name, option.toString());
      }
    });
    return json.toString();
  }

  Result resultOf(JsonObject json) {
    return new Result(kind, key, json);
  }

  /** The operation by itself. {@code view} picks what the caller needs from the result. */
  <T> Request<T> request(Function<Result, T> view) {
    String subject = kind.word + " '" + key + "'";
    Function<Answer, T> reader = answer -> view.apply(answer.status() == 404 ? new Result() : resultOf(answer.body()));
    Request<T> request = isWrite() ? Request.write(kind.word, subject, message(), reader)
        : Request.read(kind.word, subject, message(), reader).expecting(404);
    return value.length <= MAX_PIPELINED_BYTES ? request.orLine(json()) : request;
  }

  private Message message() {
    Message message = switch (kind) {
      case GET, PUT, DELETE -> Message.of(kind.name(), "/v1/kv").withSegment(key);
      case APPEND, ADD -> Message.of("POST", "/v1/kv").withSegment(key).withSegment(kind.word);
    };
    for (Map.Entry<String, Object> option : options.entrySet()) {
      message = option.getKey().equals("revision") ? message.withHeader("If-Match", "\"" + option.getValue() + '"')
          : message.withParameter(option.getKey(), option.getValue());
    }
    return message.withBody(value);
  }

  @Override
  public String toString() {
    return kind.word + " '" + Text.printable(key) + "'";
  }
}
