package io.flotilla.s3.signature;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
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

  S3Exception mismatchOf(String canonicalRequest, String message) {
    return mismatch(message, "", hashOf(canonicalRequest), authorization.signature()).with("CanonicalRequest", canonicalRequest);
  }

  public void verifyChunk(byte[] sha256, String signature) {
    advance("-PAYLOAD", EMPTY_HASH + "\n" + HEX.formatHex(sha256), signature);
  }

  /** {@code trailer} has a line {@code name:value} for each header, each ended by a line feed. */
  public void verifyTrailer(String trailer, String signature) {
    advance("-TRAILER", hashOf(trailer), signature);
  }

  private void advance(String kind, String hashes, String signature) {
    String content = previous + "\n" + hashes;
    if (!matches(kind, content, signature)) {
      throw mismatch("A signature within the body does not match", kind, content, signature);
    }
    previous = signature;
  }

  /** Takes the same time wherever the signatures differ. */
  private boolean matches(String kind, String content, String signature) {
    return MessageDigest.isEqual(HEX.formatHex(key.sign(textOf(kind, content))).getBytes(ISO_8859_1), signature.getBytes(ISO_8859_1));
  }

  private S3Exception mismatch(String message, String kind, String content, String signature) {
    return S3Error.SIGNATURE_DOES_NOT_MATCH.because(message).with("AWSAccessKeyId", authorization.accessKeyId())
        .with("StringToSign", textOf(kind, content)).with("SignatureProvided", signature);
  }

  private String textOf(String kind, String content) {
    return Authorization.ALGORITHM + kind + "\n" + authorization.timestamp() + "\n" + authorization.scope() + "\n" + content;
  }

  private static String hashOf(String text) {
    return HEX.formatHex(ChecksumKind.SHA256.newDigest().digest(text.getBytes(ISO_8859_1)));
  }
}
