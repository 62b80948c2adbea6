package io.flotilla.s3;

/**
 * Puts a prefix before upload ids and continuation tokens. Otherwise a client that guesses the types of XML elements, such as
 * MinIO's SDK for JavaScript, would read {@code 7} as a number. Both forms are valid in requests.
 */
final class OpaqueIds {
  /** No number, bucket name or Base64 text begins with it. */
  private static final String PREFIX = "Id.";

  private OpaqueIds() {}

  static String textOf(Object id) {
    return PREFIX + id;
  }

  static String withoutPrefix(String text) {
    return text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text;
  }
}
