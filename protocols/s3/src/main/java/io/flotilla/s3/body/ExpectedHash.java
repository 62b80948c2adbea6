package io.flotilla.s3.body;

import io.flotilla.files.namespace.Checksum;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.signature.Authorization;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.Supplier;

/** A hash that the client has stated, and the one of the bytes so far. */
final class ExpectedHash {
  private final String header;
  private final MessageDigest digest;
  private final Supplier<byte[]> expected;
  private final S3Error mismatch;

  private ExpectedHash(String header, MessageDigest digest, Supplier<byte[]> expected, S3Error mismatch) {
    this.header = header;
    this.digest = digest;
    this.expected = expected;
    this.mismatch = mismatch;
  }

  static ExpectedHash ofSignature(String hex) {
    MessageDigest digest = ChecksumKind.SHA256.newDigest();
    if (hex.length() != 2 * digest.getDigestLength() || !hex.chars().allMatch(HexFormat::isHexDigit)) {
      throw S3Error.INVALID_ARGUMENT.forValue(Authorization.CONTENT_SHA256, hex,
          "a SHA-256 in hexadecimal, UNSIGNED-PAYLOAD, or a STREAMING- form of Signature Version 4");
    }
    return new ExpectedHash(Authorization.CONTENT_SHA256, digest, () -> HexFormat.of().parseHex(hex),
        S3Error.X_AMZ_CONTENT_SHA256_MISMATCH);
  }

  static ExpectedHash ofContentMd5(String base64) {
    return ofHeader("Content-MD5", ChecksumKind.MD5.newDigest(), base64, S3Error.INVALID_DIGEST);
  }

  static ExpectedHash ofChecksum(ChecksumKind kind, String base64) {
    return ofHeader(kind.header(), kind.newDigest(), base64, S3Error.INVALID_REQUEST);
  }

  /** The value arrives only after the bytes. */
  static ExpectedHash ofTrailer(ChecksumKind kind, Supplier<String> base64) {
    MessageDigest digest = kind.newDigest();
    return new ExpectedHash(kind.header(), digest, () -> decode(kind.header(), digest, base64.get(), S3Error.INVALID_REQUEST),
        S3Error.BAD_DIGEST);
  }

  private static ExpectedHash ofHeader(String header, MessageDigest digest, String base64, S3Error malformed) {
    byte[] expected = decode(header, digest, base64, malformed);
    return new ExpectedHash(header, digest, () -> expected, S3Error.BAD_DIGEST);
  }

  private static byte[] decode(String header, MessageDigest digest, String base64, S3Error malformed) {
    try {
      byte[] bytes = Base64.getDecoder().decode(base64);
      if (bytes.length == digest.getDigestLength()) {
        return bytes;
      }
    } catch (IllegalArgumentException _) {
      // Refused below.
    }
    throw malformed.forValue(header, base64, digest.getDigestLength() + " bytes in Base64");
  }

  void update(byte[] bytes, int offset, int length) {
    digest.update(bytes, offset, length);
  }

  InputStream watching(InputStream bytes) {
    return new DigestInputStream(bytes, digest);
  }

  void verify() {
    compareWith(digest.digest());
  }

  void compareWith(byte[] actual) {
    byte[] stated = expected.get();
    if (!MessageDigest.isEqual(stated, actual)) {
      S3Exception refusal = mismatch.because("The received bytes do not match " + header);
      Base64.Encoder base64 = Base64.getEncoder();
      HexFormat hex = HexFormat.of();
      throw mismatch == S3Error.BAD_DIGEST
          ? refusal.with("ExpectedDigest", base64.encodeToString(stated)).with("CalculatedDigest", base64.encodeToString(actual))
          : refusal.with("ClientComputedContentSHA256", hex.formatHex(stated)).with("S3ComputedContentSHA256", hex.formatHex(actual));
    }
  }

  String algorithm() {
    return ChecksumKind.ofHeader(header).orElseThrow().name();
  }

  Checksum asChecksum() {
    return new Checksum(algorithm(), Base64.getEncoder().encodeToString(expected.get()));
  }
}
