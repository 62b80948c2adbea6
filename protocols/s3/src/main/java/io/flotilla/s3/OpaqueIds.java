package io.flotilla.s3;

import java.util.function.IntSupplier;

/**
 * Puts a prefix before upload ids and continuation tokens. Otherwise a client that guesses the types of XML elements, such as
 * MinIO's SDK for JavaScript, would read {@code 7} as a number. Both forms are valid in requests.
 *
 * @param folderLevel that of this node
 */
record OpaqueIds(IntSupplier folderLevel) {
  /** Below this level, the next request may reach a node that does not know the prefix. */
  private static final int LEVEL = 7;
  /** No number, bucket name or Base64 text begins with it. */
  private static final String PREFIX = "Id.";

  String textOf(Object id) {
    return folderLevel.getAsInt() >= LEVEL ? PREFIX + id : id.toString();
  }

  static String withoutPrefix(String text) {
    return text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text;
  }
}
