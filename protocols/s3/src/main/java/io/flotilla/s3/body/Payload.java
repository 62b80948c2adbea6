package io.flotilla.s3.body;

import io.flotilla.files.namespace.Checksum;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.signature.Authorization;
import io.flotilla.s3.signature.SignatureChain;
import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The bytes of a request, in any of the five forms of {@code x-amz-content-sha256}. The read that would return the last byte
 * first checks the length, the signatures and the checksum. Every fault of the client is an {@link S3Exception}.
 */
public final class Payload extends BlockInputStream {
  private static final String SIGNED_CHUNKS = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD";
  private static final String SIGNED_CHUNKS_AND_TRAILER = SIGNED_CHUNKS + "-TRAILER";
  private static final String UNSIGNED_CHUNKS_AND_TRAILER = "STREAMING-UNSIGNED-PAYLOAD-TRAILER";
  private static final String TRAILER = "x-amz-trailer";
  private static final List<ChecksumKind> KINDS = List.of(ChecksumKind.values());

  private final List<ExpectedHash> hashes = new ArrayList<>();
  private final InputStream source;
  private final long length;
  private final Optional<ExpectedHash> md5;
  private Optional<ExpectedHash> checksum = Optional.empty();
  private long receivedBytes;
  private boolean isVerified;

  /** Checks the headers, and reads nothing yet. */
  public Payload(InputStream body, HttpHeaders headers, String payloadHash, SignatureChain signatures) {
    if (headers.contains(TRAILER) != payloadHash.endsWith("-TRAILER")) {
      throw S3Error.INVALID_REQUEST.because(TRAILER + " must be given if, and only if, x-amz-content-sha256 ends in -TRAILER");
    }
    source = switch (payloadHash) {
      case Authorization.UNSIGNED_PAYLOAD -> body;
      case SIGNED_CHUNKS -> new AwsChunks(body, Optional.of(signatures), Optional.empty());
      case SIGNED_CHUNKS_AND_TRAILER -> withTrailer(body, Optional.of(signatures), headers.get(TRAILER));
      case UNSIGNED_CHUNKS_AND_TRAILER -> withTrailer(body, Optional.empty(), headers.get(TRAILER));
      default -> {
        hashes.add(ExpectedHash.ofSignature(payloadHash));
        yield body;
      }
    };
    length = lengthIn(headers, source instanceof AwsChunks ? "x-amz-decoded-content-length" : "Content-Length");
    md5 = Optional.ofNullable(headers.get("content-md5")).map(ExpectedHash::ofContentMd5);
    for (ChecksumKind kind : KINDS) {
      if (headers.contains(kind.header())) {
        expectChecksum(ExpectedHash.ofChecksum(kind, headers.get(kind.header())));
      }
    }
  }

  private AwsChunks withTrailer(InputStream body, Optional<SignatureChain> signatures, String name) {
    ChecksumKind kind = ChecksumKind.ofHeader(name)
        .orElseThrow(() -> S3Error.INVALID_REQUEST.forValue(TRAILER, name, "a checksum such as x-amz-checksum-crc32"));
    AwsChunks chunks = new AwsChunks(body, signatures, Optional.of(kind.header()));
    expectChecksum(ExpectedHash.ofTrailer(kind, chunks::trailerValue));
    return chunks;
  }

  private void expectChecksum(ExpectedHash hash) {
    if (checksum.isPresent()) {
      throw S3Error.INVALID_REQUEST.because("A request may have only one x-amz-checksum- value");
    }
    checksum = Optional.of(hash);
    hashes.add(hash);
  }

  private static long lengthIn(HttpHeaders headers, String name) {
    if (!headers.contains(name)) {
      throw S3Error.MISSING_CONTENT_LENGTH.because("The request must have the header " + name);
    }
    return Digits.require(name, headers.get(name));
  }

  /** Without the framing of chunks. */
  public long length() {
    return length;
  }

  /** The client's checksum, if it has sent one. Known once all bytes are read. */
  public Optional<Checksum> checksum() {
    return checksum.map(ExpectedHash::asChecksum);
  }

  /** That of the client's checksum. */
  public Optional<String> statedAlgorithm() {
    return checksum.map(ExpectedHash::algorithm);
  }

  /** Checks {@code Content-MD5}. The stream does not compute this slow hash, because the store needs it anyway. */
  public void verifyMd5(byte[] actual) {
    md5.ifPresent(expected -> expected.compareWith(actual));
  }

  @Override
  protected int readSome(byte[] bytes, int offset, int most) {
    try {
      int count = receivedBytes == length ? -1 : receive(bytes, offset, (int) Math.min(most, length - receivedBytes));
      if (receivedBytes == length && !isVerified) {
        verify();
      }
      return count;
    } catch (SocketTimeoutException _) {
      throw S3Error.REQUEST_TIMEOUT.because("The client stopped sending after " + progress());
    } catch (IOException broken) {
      throw S3Error.INCOMPLETE_BODY.because("The body is truncated after " + progress() + ": " + broken.getMessage())
          .with("NumberBytesExpected", length).with("NumberBytesProvided", receivedBytes);
    }
  }

  private int receive(byte[] bytes, int offset, int most) throws IOException {
    int count = source.read(bytes, offset, most);
    if (count < 0) {
      throw new EOFException("it is shorter than stated");
    }
    for (ExpectedHash hash : hashes) {
      hash.update(bytes, offset, count);
    }
    receivedBytes += count;
    return count;
  }

  private void verify() throws IOException {
    if (source.read() >= 0) {
      throw S3Error.INCOMPLETE_BODY.because("The body has more than the stated " + length + " bytes").with("NumberBytesExpected", length);
    }
    hashes.forEach(ExpectedHash::verify);
    isVerified = true;
  }

  private String progress() {
    return receivedBytes + " of " + length + " bytes";
  }
}
