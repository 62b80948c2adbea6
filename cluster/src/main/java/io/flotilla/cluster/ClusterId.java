package io.flotilla.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * Identifies a cluster for its whole life. It is derived from the ids of the founders' data folders, which are random.
 * So a cluster has an id even if it was founded by a program that knows none, and a cluster that is founded again with
 * the same configuration has another.
 */
public record ClusterId(long value) {
  private static final Pattern TEXT = Pattern.compile("[0-9a-f]{16}");

  /** The id of the cluster with these founders, which are folder ids by node. Empty if the founders are not known. */
  public static Optional<ClusterId> of(SortedMap<String, String> founders) {
    if (founders.isEmpty()) {
      return Optional.empty();
    }
    MessageDigest digest = sha256();
    founders.forEach((node, folderId) -> digest.update((node + "=" + folderId + "\n").getBytes(StandardCharsets.UTF_8)));
    return Optional.of(new ClusterId(ByteBuffer.wrap(digest.digest()).getLong()));
  }

  /** Reads what {@link #toString} wrote. Empty if the text has another form. */
  public static Optional<ClusterId> parse(String text) {
    return Optional.of(text).filter(TEXT.asMatchPredicate()).map(HexFormat::fromHexDigitsToLong).map(ClusterId::new);
  }

  /** The stamp on the messages of a node or client that has this id, or none yet. */
  public static OptionalLong stampOf(Optional<ClusterId> id) {
    return id.isPresent() ? OptionalLong.of(id.get().value) : OptionalLong.empty();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }

  /** Sixteen hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(value);
  }
}
