package io.flotilla.s3.wire;

import io.flotilla.text.PercentEncoding;
import io.flotilla.traffic.Refusal.Kind;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The path and the query of a request. The path is decoded once and never normalized, so {@code //} and {@code ..} are parts
 * of keys.
 *
 * @param bucket empty for the list of buckets
 * @param key empty for the bucket itself
 * @param query decoded; a parameter without a value has the empty one
 */
public record S3Target(String rawPath, String bucket, String key, Map<String, String> query) {
  private static final int MAX_PARAMETERS = 100;

  public static S3Target parse(String target) {
    int mark = target.indexOf('?');
    String rawPath = mark < 0 ? target : target.substring(0, mark);
    String path = decode(rawPath);
    if (!rawPath.startsWith("/") || path.startsWith("//")) {
      throw S3Error.INVALID_URI.forValue("path", rawPath, "/, /bucket or /bucket/key").with("URI", rawPath);
    }
    Map<String, String> query = mark < 0 ? Map.of() : parseQuery(target.substring(mark + 1));
    int slash = path.indexOf('/', 1);
    return slash < 0 ? new S3Target(rawPath, path.substring(1), "", query)
        : new S3Target(rawPath, path.substring(1, slash), path.substring(slash + 1), query);
  }

  /** For a request whose bucket is in its host name. Its path is the key. */
  public static S3Target parseIn(String bucket, String target) {
    if (!target.startsWith("/")) {
      throw S3Error.INVALID_URI.forValue("path", target, "/ or /key").with("URI", target);
    }
    S3Target inPath = parse("/_" + target);
    return new S3Target(inPath.rawPath.substring(2), bucket, inPath.key, inPath.query);
  }

  /** Whether the bucket is in the host name. */
  public boolean isVirtualHosted() {
    return decode(rawPath).equals("/" + key) && !bucket.isEmpty();
  }

  /** Here a plus is a space, because form encoders write it so. */
  private static Map<String, String> parseQuery(String text) {
    String[] pairs = text.replace('+', ' ').split("&", MAX_PARAMETERS + 1);
    if (pairs.length > MAX_PARAMETERS) {
      throw S3Error.INVALID_URI.because("A query may have at most " + MAX_PARAMETERS + " parameters").with("URI", text).as(Kind.LIMIT);
    }
    Map<String, String> query = new HashMap<>();
    for (String pair : pairs) {
      String[] sides = pair.split("=", 2);
      String name = decode(sides[0]);
      if (!pair.isEmpty() && query.put(name, sides.length == 1 ? "" : decode(sides[1])) != null) {
        throw S3Error.INVALID_ARGUMENT.forValue(name, query.get(name), "given only once");
      }
    }
    return Collections.unmodifiableMap(query);
  }

  public Optional<String> parameter(String name) {
    return Optional.ofNullable(query.get(name));
  }

  /** Decodes a percent-encoded part of a request. A plus stays a plus. */
  public static String decode(String encoded) {
    try {
      return new String(PercentEncoding.decode(encoded), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      throw S3Error.INVALID_URI.because(encoded + ": " + malformed.getMessage()).with("URI", encoded);
    }
  }
}
