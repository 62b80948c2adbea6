package io.flotilla.http.files;

import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.s3.S3Permissions;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the names of objects from requests, and checks the same permissions as the S3 port. */
final class ObjectNames {
  private static final List<String> CONDITIONS = List.of("If-Match", "If-None-Match");

  private ObjectNames() {}

  /** The bucket of the path. Refuses the request unless the caller may read this prefix in it. */
  static String readableBucket(Call call, String prefix) {
    String bucket = bucketOf(call);
    if (!new S3Permissions(call.caller().permissions()).mayRead(bucket, prefix)) {
      throw call.caller().forbidden("bucket", "read for '%s'".formatted(S3Permissions.urlOf(bucket, prefix)));
    }
    return bucket;
  }

  /** The bucket of the path. Refuses the request unless the caller has some permission in it. */
  static String visibleBucket(Call call) {
    String bucket = bucketOf(call);
    if (!new S3Permissions(call.caller().permissions()).maySee(bucket)) {
      throw call.caller().forbidden("bucket", "read for a prefix in '%s'".formatted(S3Permissions.urlOf(bucket, "")));
    }
    return bucket;
  }

  static ObjectName readable(Call call, QueryParameters query) {
    String key = requiredKey(query);
    return new ObjectName(readableBucket(call, key), key);
  }

  static ObjectName writable(Call call, QueryParameters query) {
    refuseConditions(call);
    String key = requiredKey(query);
    String bucket = bucketOf(call);
    if (!new S3Permissions(call.caller().permissions()).mayWrite(bucket, key)) {
      throw call.caller().forbidden("bucket", "write for '%s'".formatted(S3Permissions.urlOf(bucket, key)));
    }
    return new ObjectName(bucket, key);
  }

  /** These routes take their condition as a parameter, because a link or an image cannot send a header. */
  static void refuseConditions(Call call) {
    CONDITIONS.stream().filter(name -> call.request().header(name).isPresent()).findFirst().ifPresent(name -> {
      throw Problem.badRequest("header %s: not supported here; use the parameter etag".formatted(name)).refused();
    });
  }

  /** A write replaces only the object with the parameter {@code etag}. Without that parameter, it replaces no object. */
  static Condition replacementCondition(QueryParameters query) {
    return query.string("etag").<Condition>map(etag -> new Condition.IfMatch(List.of(etag))).orElseGet(Condition.IfAbsent::new);
  }

  /** Empty if the parameter is missing. */
  static String keyIn(QueryParameters query, String name) {
    return textIn(query, name, ObjectName.MAX_KEY_BYTES);
  }

  /** Empty if the parameter is missing. */
  static String textIn(QueryParameters query, String name, int maxBytes) {
    String text = query.string(name).orElse("");
    if (text.indexOf('\0') >= 0 || text.getBytes(StandardCharsets.UTF_8).length > maxBytes) {
      throw Problem.badRequest("query parameter %s: must have at most %d bytes of UTF-8, and no NUL".formatted(name, maxBytes)).refused();
    }
    return text;
  }

  private static String requiredKey(QueryParameters query) {
    String key = keyIn(query, "key");
    if (key.isEmpty()) {
      throw Problem.badRequest("query parameter key: must be given, and not be empty").refused();
    }
    return key;
  }

  private static String bucketOf(Call call) {
    String bucket = call.text("bucket");
    if (bucket.isEmpty() || bucket.contains("/")) {
      throw Problem.badRequest("bucket: must be a name without a slash, not '%s'".formatted(bucket)).refused();
    }
    return bucket;
  }
}
