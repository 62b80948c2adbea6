package io.flotilla.s3.checksum;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The algorithms of the headers {@code x-amz-checksum-}. The constants have the names that the protocol uses. */
public enum ChecksumKind {
  CRC32, CRC32C, CRC64NVME, MD5, SHA1, SHA256, SHA512;

  public static final String HEADER_PREFIX = "x-amz-checksum-";

  private final String header = HEADER_PREFIX + name().toLowerCase(Locale.ROOT);

  public static Optional<ChecksumKind> ofHeader(String name) {
    return Arrays.stream(values()).filter(kind -> kind.header.equalsIgnoreCase(name)).findFirst();
  }

  public String header() {
    return header;
  }

  public MessageDigest newDigest() {
    try {
      return switch (this) {
        case CRC32 -> new CrcDigest(name(), new CRC32(), Integer.BYTES);
        case CRC32C -> new CrcDigest(name(), new CRC32C(), Integer.BYTES);
        case CRC64NVME -> new CrcDigest(name(), new Crc64Nvme(), Long.BYTES);
        case MD5 -> MessageDigest.getInstance("MD5");
        case SHA1 -> MessageDigest.getInstance("SHA-1");
        case SHA256 -> MessageDigest.getInstance("SHA-256");
        case SHA512 -> MessageDigest.getInstance("SHA-512");
      };
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK lacks " + this, e);
    }
  }
}
