package io.flotilla.cli.files;

import io.flotilla.signer.RequestSigner;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;

/**
 * An S3 request, without its node and its signature. It can be sent more than once.
 *
 * @param headers by name in lower case
 */
record StoreRequest(String method, S3Url url, Map<String, String> query, Map<String, String> headers, byte[] body,
    Optional<ByteRange> range) {
  static StoreRequest of(String method, S3Url url) {
    return new StoreRequest(method, url, Map.of(), Map.of(), new byte[0], Optional.empty());
  }

  StoreRequest withQuery(String name, String value) {
    return new StoreRequest(method, url, with(query, name, value), headers, body, range);
  }

  StoreRequest withHeader(String name, String value) {
    return new StoreRequest(method, url, query, with(headers, name, value), body, range);
  }

  StoreRequest withBody(byte[] bytes) {
    Map<String, String> all = method.equals("PUT") ? with(headers, "content-md5", RequestSigner.contentMd5Of(bytes)) : headers;
    return new StoreRequest(method, url, query, all, bytes, range);
  }

  /** A successful response then has exactly these bytes, as far as the object has them. */
  StoreRequest withRange(ByteRange wanted) {
    return new StoreRequest(method, url, query, with(headers, "range", wanted.toString()), body, Optional.of(wanted));
  }

  /** Marks the request as AWS's SDKs do. So the store can tell a late attempt from a new call. */
  StoreRequest asAttempt(UUID call, int number) {
    return withHeader("amz-sdk-invocation-id", call.toString()).withHeader("amz-sdk-request", "attempt=" + number);
  }

  boolean isChange() {
    return !method.equals("GET") && !method.equals("HEAD");
  }

  /** A store sends the status of a copy or of an upload's completion early, and the outcome later in the body. */
  boolean hasLateOutcome() {
    return headers.containsKey("x-amz-copy-source") || (method.equals("POST") && query.containsKey("uploadId"));
  }

  /** Path and query, in the form that is signed. */
  String resource() {
    StringJoiner parameters = new StringJoiner("&", "?", "").setEmptyValue("");
    query.forEach((name, value) -> parameters.add(name + "=" + RequestSigner.encode(value)));
    return url.path() + parameters;
  }

  /** The same without the bucket, for a host name that contains it. */
  String resourceInBucket() {
    return resource().replaceFirst("/[^/?]*/?", "/");
  }

  private static Map<String, String> with(Map<String, String> old, String name, String value) {
    Map<String, String> sorted = new TreeMap<>(old);
    sorted.put(name, value);
    return sorted;
  }
}
