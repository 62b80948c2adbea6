package io.flotilla.backup.repository;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The checksum of everything in a repository. */
public final class Sha256 {
  static final int BYTES = 32;

  private Sha256() {}

  public static byte[] of(ByteBuffer bytes) {
    MessageDigest digest = create();
    digest.update(bytes.duplicate());
    return digest.digest();
  }

  static MessageDigest create() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }
}
