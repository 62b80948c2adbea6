package io.flotilla.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.PublicKey;
import java.util.Arrays;

/** The little of DER (ITU-T X.690) that writes a certificate, and turns a traditional RSA or EC key into PKCS #8, which the JDK reads. */
final class Der {
  static final int OCTET_STRING = 0x04;
  static final int UTC_TIME = 0x17;
  static final int GENERALIZED_TIME = 0x18;

  private static final int BIT_STRING = 0x03;
  private static final int SEQUENCE = 0x30;
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
  private static final int LONG_FORM = 0x80;

  private Der() {}

  /** Wraps the key with the algorithm of its public key, which also names the curve (RFC 5208 §5). */
  static byte[] pkcs8(byte[] traditional, PublicKey publicKey) {
    byte[] info = publicKey.getEncoded();
    int start = headerBytes(info, 0);
    byte[] algorithm = Arrays.copyOfRange(info, start, start + headerBytes(info, start) + contentBytes(info, start));
    return sequence(VERSION_0, algorithm, element(OCTET_STRING, traditional));
  }

  private static int headerBytes(byte[] der, int at) {
    int first = der[at + 1] & 0xFF;
    return first < LONG_FORM ? 2 : 2 + first - LONG_FORM;
  }

  private static int contentBytes(byte[] der, int at) {
    int header = headerBytes(der, at);
    return header == 2 ? der[at + 1] : new BigInteger(1, der, at + 2, header - 2).intValueExact();
  }

  static byte[] sequence(byte[]... parts) {
    return element(SEQUENCE, parts);
  }

  /** The first byte is the number of unused bits. */
  static byte[] bitString(byte[] bytes) {
    return element(BIT_STRING, new byte[1], bytes);
  }

  static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int lengthBytes = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(length), Byte.SIZE);
    if (length >= LONG_FORM) {
      out.write(LONG_FORM + lengthBytes);
    }
    for (int i = Math.max(1, lengthBytes) - 1; i >= 0; i--) {
      out.write(length >>> (Byte.SIZE * i));
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
