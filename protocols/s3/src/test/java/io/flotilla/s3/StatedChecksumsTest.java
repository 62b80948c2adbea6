package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.NamespaceReply.PartInfo;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlElement;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatedChecksumsTest {
  private static final String CRC32 = "x-amz-checksum-crc32";

  @Test
  void crcsOfPartsGiveThatOfTheWhole() {
    for (ChecksumKind kind : List.of(ChecksumKind.CRC32, ChecksumKind.CRC32C, ChecksumKind.CRC64NVME)) {
      for (String last : List.of("", "c", "xyz".repeat(33_333))) {
        Map<String, String> claim = Map.of(kind.header(), hash(kind, "ab" + last));
        complete(claim, "", kind, "a", "b", last);
        assertRefused(S3Error.BAD_DIGEST, () -> complete(claim, "", kind, "b", "a", last));
      }
    }
  }

  @Test
  void aCompositeIsTheHashOfTheHashes() {
    ChecksumKind kind = ChecksumKind.SHA256;
    Map<String, String> claim = Map.of(kind.header(), "5aAf7hTg7VxIcU8iGA8lrYNltT+XefedxKPX6Tlj+Uo=-2");
    complete(claim, "", kind, "a", "b");
    assertRefused(S3Error.BAD_DIGEST, () -> complete(claim, "", kind, "a", "c"));
    assertRefused(S3Error.NOT_IMPLEMENTED, () -> complete(claim, "", ChecksumKind.CRC32, "a", "b"));
    assertRefused(S3Error.NOT_IMPLEMENTED, () -> complete(Map.of(kind.header(), hash(kind, "ab")), "", kind, "a", "b"));
  }

  @Test
  void theSizeAndEachPartAreChecked() {
    ChecksumKind kind = ChecksumKind.CRC32;
    Map<String, String> size = Map.of("x-amz-mp-object-size", "2");
    complete(size, hash(kind, "a"), kind, "a", "a");
    assertRefused(S3Error.INVALID_REQUEST, () -> complete(size, "", kind, "a"));
    assertRefused(S3Error.INVALID_PART, () -> complete(Map.of(), hash(kind, "a"), kind, "a", "b"));
  }

  @Test
  void aChecksumInTheQueryCountsUnlessItIsThatOfNoBytes() {
    assertThat(headers(Map.of("X-Amz-Checksum-Crc32", "AAAAAQ==")).withChecksumOfQuery().get(CRC32)).isEqualTo("AAAAAQ==");
    assertThat(headers(Map.of(CRC32, "AAAAAA==")).withChecksumOfQuery().get(CRC32)).isNull();
  }

  private static void complete(Map<String, String> whole, String ofEachPart, ChecksumKind kind, String... parts) {
    XmlElement element = new XmlElement("Part", "", List.of(new XmlElement("Checksum" + kind, ofEachPart, List.of())));
    CompletionClaims claims = new CompletionClaims(headers(whole), Collections.nCopies(parts.length, element));
    assertThat(claims.arePresent()).isTrue();
    claims.check(Stream.of(parts)
        .map(part -> new PartInfo(1, part.length(), 0, "", Optional.of(new Checksum(kind.name(), hash(kind, part))))).toList());
  }

  private static S3Headers headers(Map<String, String> query) {
    return new S3Headers(new DefaultHttpHeaders(), query);
  }

  private static String hash(ChecksumKind kind, String text) {
    return Base64.getEncoder().encodeToString(kind.newDigest().digest(text.getBytes(UTF_8)));
  }

  private static void assertRefused(S3Error error, Runnable call) {
    assertThatThrownBy(call::run).isInstanceOfSatisfying(S3Exception.class, refusal -> assertThat(refusal.error()).isEqualTo(error));
  }
}
