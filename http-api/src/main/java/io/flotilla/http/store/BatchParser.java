package io.flotilla.http.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.http.Caller;
import io.flotilla.http.Json;
import io.flotilla.http.JsonFields;
import io.flotilla.http.QueryParameters;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Parses the body of {@code POST /v1/batch}. Error messages begin with the JSON pointer (RFC 6901) of the wrong value. */
public final class BatchParser {
  private BatchParser() {}

  public static KvRequest.Batch parse(byte[] body, long maxValueBytes, Caller caller) {
    JsonFields document = JsonFields.of("", Json.parse(body));
    document.checkNames(List.of("if", "then", "else", "ops"));
    String then = document.oneOf("then", "ops");
    List<JsonFields> checks = document.objects("if");
    List<JsonFields> operations = document.objects(then);
    List<JsonFields> otherwise = document.objects("else");
    int steps = checks.size() + operations.size() + otherwise.size();
    if (steps == 0 || steps > KvLimits.MAX_BATCH_STEPS) {
      throw document.refused(then, "the batch has %d checks and operations, must be 1 to %d".formatted(steps, KvLimits.MAX_BATCH_STEPS));
    }
    KvRequest.Batch batch = new KvRequest.Batch(checks.stream().map(check -> check(check, maxValueBytes)).toList(),
        operations.stream().map(op -> operation(op, List.of(), maxValueBytes, caller)).toList(),
        Optional.of(otherwise.stream().map(op -> operation(op, List.of(), maxValueBytes, caller)).toList()).filter(_ -> document.has("else")));
    StoreAccess.checkBatch(caller, batch, then);
    return batch;
  }

  private static Check check(JsonFields check, long maxValueBytes) {
    return switch (check.oneOf("key", "lock", "prefix", "start")) {
      case "key" -> keyCheck(check, maxValueBytes);
      case "lock" -> {
        check.checkNames(List.of("lock", "token"));
        yield new Check.LockHeld(check.key("lock"), check.number("token"));
      }
      case "prefix" -> {
        check.checkNames(List.of("prefix", "count", "revision"));
        yield rangeCheck(check, KeyRange.prefix(border(check, "prefix")));
      }
      default -> {
        check.checkNames(List.of("start", "end", "count", "revision"));
        KeyRange range = new KeyRange(border(check, "start"), end(check));
        yield rangeCheck(check, range.intersect(KeyRange.ALL).orElseThrow(() -> check.refused("end", "must be after start")));
      }
    };
  }

  private static Check keyCheck(JsonFields check, long maxValueBytes) {
    check.checkNames(List.of("key", "version", "revision", "value", "absent"));
    Key key = check.key("key");
    return switch (check.oneOf("version", "revision", "value", "absent")) {
      case "value" -> new Check.ValueIs(key, check.base64("value", maxValueBytes));
      case "absent" -> {
        if (!check.bool("absent")) {
          throw check.refused("absent", "must be true; put the operations for an existing key into else");
        }
        yield new Check.KeyIs(key, new Condition.Absent());
      }
      default -> new Check.KeyIs(key, condition(check));
    };
  }

  private static Check rangeCheck(JsonFields check, KeyRange range) {
    return new Check.RangeIs(range, (int) check.number("count", 0, KvLimits.MAX_CHECKED_RECORDS), check.number("revision"));
  }

  private static String border(JsonFields check, String name) {
    return check.optionalString(name).orElse("").isEmpty() ? "" : check.key(name).toString();
  }

  /** The end of a prefix's range can be one byte longer than the longest key. */
  private static String end(JsonFields check) {
    String end = check.optionalString("end").orElse("");
    return end.getBytes(StandardCharsets.UTF_8).length == KvLimits.MAX_KEY_BYTES + 1 ? end : border(check, "end");
  }

  /** {@code moreFields} are allowed too. A line of a pipeline has some. */
  static KvRequest.Operation operation(JsonFields op, List<String> moreFields, long maxValueBytes, Caller caller) {
    String name = op.string("op");
    return switch (name) {
      case "put" -> {
        op.checkNames(List.of("op", "key", "value", "version", "revision", "ttl", "lease"), moreFields);
        Key key = op.key("key");
        yield new KvRequest.Put(key, op.base64("value", maxValueBytes), condition(op), Lifetimes.of(caller, key, op));
      }
      case "append" -> {
        op.checkNames(List.of("op", "key", "value", "version", "revision"), moreFields);
        yield new KvRequest.Append(op.key("key"), op.base64("value", maxValueBytes), condition(op));
      }
      case "add" -> {
        op.checkNames(List.of("op", "key", "by", "min", "max"), moreFields);
        yield Adds.of(op.key("key"), op);
      }
      case "delete" -> {
        op.checkNames(List.of("op", "key", "version", "revision"), moreFields);
        yield new KvRequest.Delete(op.key("key"), condition(op));
      }
      case "get" -> {
        op.checkNames(List.of("op", "key"), moreFields);
        yield new KvRequest.Get(op.key("key"), op.optionalString("consistency")
            .map(text -> QueryParameters.consistency(op.pointer("consistency"), text))
            .orElse(KvRequest.Consistency.LINEARIZABLE));
      }
      default -> throw op.refused("op", "must be one of put, append, add, delete, get, not '%s'".formatted(name));
    };
  }

  private static Condition condition(JsonFields op) {
    if (op.has("version") && op.has("revision")) {
      throw op.refused("revision", "must not be combined with version: each operation has at most one condition");
    }
    if (op.has("version")) {
      return new Condition.VersionIs(op.number("version"));
    }
    return op.has("revision") ? new Condition.RevisionIs(op.number("revision")) : Condition.ALWAYS;
  }
}
