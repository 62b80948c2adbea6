package io.flotilla.s3.checksum;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.zip.Checksum;

/** Lets a CRC be used like any other hash. The digest is the CRC, with the highest byte first. */
final class CrcDigest extends MessageDigest {
  private final Checksum crc;
  private final int digestBytes;

  CrcDigest(String name, Checksum crc, int digestBytes) {
    super(name);
    this.crc = crc;
    this.digestBytes = digestBytes;
  }

  @Override
  protected void engineUpdate(byte value) {
    crc.update(value);
  }

  @Override
  protected void engineUpdate(byte[] bytes, int offset, int length) {
    crc.update(bytes, offset, length);
  }

  @Override
  protected byte[] engineDigest() {
    byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(crc.getValue()).array();
    crc.reset();
    return Arrays.copyOfRange(value, Long.BYTES - digestBytes, Long.BYTES);
  }

  @Override
  protected int engineGetDigestLength() {
    return digestBytes;
  }

  @Override
  protected void engineReset() {
    crc.reset();
  }
}
