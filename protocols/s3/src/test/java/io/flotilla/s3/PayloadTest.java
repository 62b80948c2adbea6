package io.flotilla.s3;

import static io.flotilla.s3.Examples.outcomeOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.s3.body.Payload;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.signature.SignatureChain;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadTest {
  private static final String SIGNED = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD";
  private static final String EXAMPLE = "a".repeat(66_560);
  /** Each star stands for 1,024 bytes, so that most damage hits the framing. */
  private static final String FRAMING = "10000;chunk-signature=%s\r\n" + "*".repeat(64)
      + "\r\n400;chunk-signature=%s\r\n*\r\n0;chunk-signature=%s\r\n";
  private static final String CHUNKS = FRAMING.formatted("ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648",
      "0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497",
      "b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9") + "\r\n";
  private static final String CHUNKS_AND_TRAILER = FRAMING.formatted("b474d8862b1487a5145d686f57f013e54db672cee1c953b3010fb58501ef5aa2",
      "1c1344b170168f8e65b41376b44b20fe354e373826ccbbe2c1d40a8cae51e5c7",
      "2ca2aba2005185cf7159c6277faf83795951dd77a3a99e6e65d5c9f85863f992") + "x-amz-checksum-crc32c:sOO8/Q==\r\n"
      + "x-amz-trailer-signature:d81f82fc3505edab99d459891051a732e8730629a2e4a59689829ca17fe2e435\r\n\r\n";
  private static final String UNSIGNED_CHUNKS = "4\r\n1234\r\n5\r\n56789\r\n0\r\nx-amz-checksum-crc32:y/Q5Jg==\r\n\r\n";

  /** Reads only the stated length, so the checks must not wait for a read at the end. */
  private static String read(String body, HttpHeaders headers, SignatureChain chain) throws IOException {
    InputStream bytes = new ByteArrayInputStream(body.replace("*", "a".repeat(1024)).getBytes(ISO_8859_1));
    Payload payload = new Payload(bytes, headers, headers.get("x-amz-content-sha256", "UNSIGNED-PAYLOAD"), chain);
    byte[] received = payload.readNBytes((int) payload.length());
    payload.verifyMd5(ChecksumKind.MD5.newDigest().digest(received));
    return new String(received, ISO_8859_1);
  }

  private static String readSigned(String body, boolean hasTrailer) throws IOException {
    HttpHeaders headers = Examples.signed(hasTrailer ? "106e2a8a18243abcf37539882f36619c00e2dfc72633413f02d3b74544bfeb8e"
            : "4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9", hasTrailer ? SIGNED + "-TRAILER" : SIGNED,
        "host", "s3.amazonaws.com", "x-amz-storage-class", "REDUCED_REDUNDANCY", "content-encoding", "aws-chunked",
        "x-amz-decoded-content-length", "66560",
        hasTrailer ? "x-amz-trailer" : "content-length", hasTrailer ? "x-amz-checksum-crc32c" : "66824");
    return read(body, headers, Examples.verify("PUT", "/examplebucket/chunkObject.txt", headers));
  }

  private static String readUnsigned(String body) throws IOException {
    return read(body, Examples.headers("x-amz-content-sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
        "x-amz-trailer", "x-amz-checksum-crc32", "x-amz-decoded-content-length", "9"), null);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void awsExamplesOfSignedChunksAreAcceptedOnlyUndamaged(boolean hasTrailer) throws IOException {
    String body = hasTrailer ? CHUNKS_AND_TRAILER : CHUNKS;

    assertThat(readSigned(body, hasTrailer)).isEqualTo(EXAMPLE);
    assertThat(outcomeOf(() -> readSigned(body.replaceFirst("\\*", "b".repeat(1024)), hasTrailer))).isEqualTo("SignatureDoesNotMatch");
    assertThat(Damage.countRefusals(body, 1000, damaged -> assertThat(readSigned(damaged, hasTrailer)).isEqualTo(EXAMPLE)))
        .isGreaterThan(970);
  }

  @ParameterizedTest
  @CsvSource({"1234, 1234, OK", "1234, 1235, BadDigest", "1234, 12345, InvalidRequest", "crc32, sha1, MalformedTrailerError",
      "5, ffffffffffffffff, InvalidRequest", "5, -5, InvalidRequest", "5, ff, IncompleteBody", "y/Q5Jg==, y, InvalidRequest"})
  void unsignedChunksMustFitTheirSizesAndTheirTrailer(String part, String replacement, String outcome) {
    assertThat(outcomeOf(() -> readUnsigned(UNSIGNED_CHUNKS.replaceFirst(part, replacement)))).isEqualTo(outcome);
  }

  @Test
  void damagedUnsignedChunksNeverGiveOtherBytes() {
    assertThat(Damage.countRefusals(UNSIGNED_CHUNKS, 10_000, damaged -> assertThat(readUnsigned(damaged)).isEqualTo("123456789")))
        .isGreaterThan(9000);
  }

  /** The values are the algorithms' published ones for this text. */
  @ParameterizedTest
  @CsvSource({"x-amz-checksum-crc32, cbf43926", "x-amz-checksum-crc32c, e3069283", "x-amz-checksum-crc64nvme, ae8b14860a799888",
      "x-amz-checksum-sha1, f7c3bc1d808e04732adf679965ccc34ca7ae3441", "content-md5, 25f9e794323b453885f5181f1b624d0b",
      "x-amz-checksum-sha256, 15e2b0d3c33891ebb0f1ef609ec419420c20e320ce94c65fbc8c3312448eb225"})
  void eachChecksumIsChecked(String name, String hex) throws IOException {
    HttpHeaders headers = Examples.headers("content-length", "9", name, Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex)));

    assertThat(read("123456789", headers, null)).isEqualTo("123456789");
    assertThat(outcomeOf(() -> read("123456780", headers, null))).isEqualTo("BadDigest");
    assertThat(outcomeOf(() -> read("12345678", headers, null))).isEqualTo("IncompleteBody");
  }

  @Test
  void theFastCrc64EqualsTheOneOfSingleBytes() {
    byte[] bytes = new byte[10_003];
    new SplittableRandom(1).nextBytes(bytes);
    MessageDigest slow = ChecksumKind.CRC64NVME.newDigest();
    for (byte value : bytes) {
      slow.update(value);
    }

    assertThat(ChecksumKind.CRC64NVME.newDigest().digest(bytes)).isEqualTo(slow.digest());
  }
}
