package io.flotilla.s3.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.signature.SignatureChain;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Optional;

/**
 * Decodes the encoding {@code aws-chunked}. A chunk's bytes are passed on before its signature is checked, so a chunk of any
 * size needs no memory. The bytes count only if the stream reaches its end.
 *
 * <pre>
 * 400;chunk-signature=…      the size in hexadecimal, and the signature if the body is signed
 * (1,024 bytes)
 * 0;chunk-signature=…
 * x-amz-checksum-crc32:…     the trailer, if there is one
 * x-amz-trailer-signature:…
 * </pre>
 */
final class AwsChunks extends BlockInputStream {
  private static final String CHUNK_SIGNATURE = ";chunk-signature=";
  private static final String TRAILER_SIGNATURE = "x-amz-trailer-signature";
  private static final int MAX_LINE_BYTES = 256;
  private static final int MAX_TRAILER_BYTES = 512;
  private static final int MAX_SIZE_DIGITS = 16;

  private final InputStream encoded;
  private final Optional<SignatureChain> signatures;
  private final Optional<String> trailerName;
  private final MessageDigest chunkHash = ChecksumKind.SHA256.newDigest();
  private String chunkSignature = "";
  private long leftInChunk;
  private String trailerValue = "";
  private boolean hasEnded;

  /** {@code trailerName} is in lower case. */
  AwsChunks(InputStream encoded, Optional<SignatureChain> signatures, Optional<String> trailerName) {
    this.encoded = encoded;
    this.signatures = signatures;
    this.trailerName = trailerName;
  }

  /** Known once the stream has ended. */
  String trailerValue() {
    return trailerValue;
  }

  @Override
  protected int readSome(byte[] bytes, int offset, int length) throws IOException {
    if (leftInChunk == 0 && !hasEnded) {
      beginChunk();
    }
    if (hasEnded) {
      return -1;
    }
    int count = encoded.read(bytes, offset, (int) Math.min(length, leftInChunk));
    if (count < 0) {
      throw new EOFException("it ends within a chunk");
    }
    if (signatures.isPresent()) {
      chunkHash.update(bytes, offset, count);
    }
    leftInChunk -= count;
    if (leftInChunk == 0) {
      endChunk();
    }
    return count;
  }

  private void beginChunk() throws IOException {
    String line = readLine();
    int sizeEnd = signatures.isPresent() ? line.indexOf(CHUNK_SIGNATURE) : line.length();
    boolean hasSize = sizeEnd > 0 && sizeEnd <= MAX_SIZE_DIGITS && line.chars().limit(sizeEnd).allMatch(HexFormat::isHexDigit);
    leftInChunk = hasSize ? HexFormat.fromHexDigitsToLong(line, 0, sizeEnd) : -1;
    if (leftInChunk < 0) {
      throw malformed("a chunk must begin with its size" + (signatures.isPresent() ? " and its signature" : ""));
    }
    chunkSignature = line.substring(line.indexOf('=') + 1);
    if (leftInChunk == 0) {
      verifyChunk();
      readTrailer();
      hasEnded = true;
    }
  }

  private void endChunk() throws IOException {
    if (!readLine().isEmpty()) {
      throw malformed("a chunk is longer than its size");
    }
    verifyChunk();
  }

  private void verifyChunk() {
    signatures.ifPresent(chain -> chain.verifyChunk(chunkHash.digest(), chunkSignature));
  }

  /** Clients differ in the ends of these lines, and in the empty lines between them. */
  private void readTrailer() throws IOException {
    byte[] rest = encoded.readNBytes(MAX_TRAILER_BYTES);
    Iterator<String> lines = new String(rest, ISO_8859_1).lines().filter(line -> !line.isEmpty()).iterator();
    trailerName.ifPresent(name -> {
      trailerValue = nextValue(lines, name);
      signatures.ifPresent(chain -> chain.verifyTrailer(name + ":" + trailerValue + "\n", nextValue(lines, TRAILER_SIGNATURE)));
    });
    if (lines.hasNext() || rest.length == MAX_TRAILER_BYTES) {
      throw S3Error.MALFORMED_TRAILER_ERROR.because("Only the header that x-amz-trailer names may follow the last chunk");
    }
  }

  private static String nextValue(Iterator<String> lines, String name) {
    String line = lines.hasNext() ? lines.next() : "";
    if (!line.regionMatches(true, 0, name + ":", 0, name.length() + 1)) {
      throw S3Error.MALFORMED_TRAILER_ERROR.because("The trailer lacks " + name);
    }
    return line.substring(name.length() + 1).trim();
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = readByte(); next != '\r'; next = readByte()) {
      if (line.append((char) next).length() > MAX_LINE_BYTES) {
        throw malformed("a line may have at most " + MAX_LINE_BYTES + " bytes");
      }
    }
    if (readByte() != '\n') {
      throw malformed("a line must end with CR and LF");
    }
    return line.toString();
  }

  private int readByte() throws IOException {
    int value = encoded.read();
    if (value < 0) {
      throw new EOFException("its last chunk is missing");
    }
    return value;
  }

  private static S3Exception malformed(String rule) {
    return S3Error.INVALID_REQUEST.because("The aws-chunked body is malformed: " + rule);
  }
}
