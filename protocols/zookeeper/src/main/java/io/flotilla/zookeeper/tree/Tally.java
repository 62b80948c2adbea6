package io.flotilla.zookeeper.tree;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The count and the checksum of a sequence of znodes. Both ends of an import compute it, whatever the pages are.
 *
 * @param checksum the SHA-256 of the previous checksum and the last znode, in hexadecimal. So a snapshot can hold it
 */
public record Tally(long znodes, String checksum) {
  public static final Tally EMPTY = new Tally(0, "0".repeat(64));

  public Tally plus(SavedZnode znode) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(HexFormat.of().parseHex(checksum));
      return new Tally(znodes + 1, HexFormat.of().formatHex(digest.digest(SavedZnode.CODEC.encode(znode))));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }
}
