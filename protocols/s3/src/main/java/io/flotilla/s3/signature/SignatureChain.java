package io.flotilla.s3.signature;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.wire.S3Error;
import java.security.MessageDigest;
import java.util.HexFormat;

/** The signatures of one request. Each covers the one before it, so chunks cannot be dropped or reordered. */
public final class SignatureChain {
  private static final HexFormat HEX = HexFormat.of();
  private static final String EMPTY_HASH = hashOf("");

  private final SigningKey key;
  private final Authorization authorization;
  private String previous;

  SignatureChain(SigningKey key, Authorization authorization) {
    this.key = key;
    this.authorization = authorization;
    previous = authorization.signature();
  }

  boolean signsRequest(String canonicalRequest) {
    return matches("", hashOf(canonicalRequest), authorization.signature());
  }

  public void verifyChunk(byte[] sha256, String signature) {
    advance("-PAYLOAD", EMPTY_HASH + "\n" + HEX.formatHex(sha256), signature);
  }

  /** {@code trailer} has a line {@code name:value} for each header, each ended by a line feed. */
  public void verifyTrailer(String trailer, String signature) {
    advance("-TRAILER", hashOf(trailer), signature);
  }

  private void advance(String kind, String hashes, String signature) {
    if (!matches(kind, previous + "\n" + hashes, signature)) {
      throw S3Error.SIGNATURE_DOES_NOT_MATCH.because("A signature within the body does not match");
    }
    previous = signature;
  }

  /** Takes the same time wherever the signatures differ. */
  private boolean matches(String kind, String content, String signature) {
    String text = Authorization.ALGORITHM + kind + "\n" + authorization.timestamp() + "\n" + authorization.scope() + "\n" + content;
    return MessageDigest.isEqual(HEX.formatHex(key.sign(text)).getBytes(ISO_8859_1), signature.getBytes(ISO_8859_1));
  }

  private static String hashOf(String text) {
    return HEX.formatHex(ChecksumKind.SHA256.newDigest().digest(text.getBytes(ISO_8859_1)));
  }
}
