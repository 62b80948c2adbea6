package io.flotilla.s3.checksum;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Computes the CRC of a whole from the CRCs and sizes of its parts. Polynomials are reflected: the highest bit stands for 1. */
public final class JoinedCrc {
  private final long polynomial;
  private final int widthBytes;
  private final long one;
  private long value;

  private JoinedCrc(long polynomial, int widthBytes) {
    this.polynomial = polynomial;
    this.widthBytes = widthBytes;
    one = 1L << (Byte.SIZE * widthBytes - 1);
  }

  /** Empty if the kind is no CRC. */
  public static Optional<JoinedCrc> of(ChecksumKind kind) {
    return switch (kind) {
      case CRC32 -> Optional.of(new JoinedCrc(0xEDB88320L, Integer.BYTES));
      case CRC32C -> Optional.of(new JoinedCrc(0x82F63B78L, Integer.BYTES));
      case CRC64NVME -> Optional.of(new JoinedCrc(Crc64Nvme.REFLECTED_POLYNOMIAL, Long.BYTES));
      case MD5, SHA1, SHA256, SHA512 -> Optional.empty();
    };
  }

  /** Each byte of the part multiplies the CRC so far by x^8. */
  public void append(byte[] crc, long sizeBytes) {
    long factor = one >>> Byte.SIZE;
    for (long rest = sizeBytes; rest > 0; rest >>= 1) {
      if ((rest & 1) == 1) {
        value = multiply(value, factor);
      }
      factor = multiply(factor, factor);
    }
    value ^= new BigInteger(1, crc).longValue();
  }

  public byte[] digest() {
    return Arrays.copyOfRange(ByteBuffer.allocate(Long.BYTES).putLong(value).array(), Long.BYTES - widthBytes, Long.BYTES);
  }

  private long multiply(long left, long right) {
    long product = 0;
    long term = right;
    for (long bit = one; bit != 0; bit >>>= 1) {
      product ^= (left & bit) == 0 ? 0 : term;
      term = (term >>> 1) ^ ((term & 1) * polynomial);
    }
    return product;
  }
}
