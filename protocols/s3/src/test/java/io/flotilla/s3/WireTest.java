package io.flotilla.s3;

import static io.flotilla.s3.Examples.outcomeOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.s3.wire.ByteRange;
import io.flotilla.s3.wire.ReadConditions;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import io.flotilla.text.PercentEncoding;
import java.net.URLDecoder;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WireTest {
  @ParameterizedTest
  @CsvSource({"/, '', ''", "/b, b, ''", "/b/, b, ''", "/b//, b, /", "/b/a+b%20c, b, a+b c", "/b/../x//./, b, ../x//./",
      "/b/%2541?x=1, b, %41", "/b/%F0%9F%9A%A2, b, 🚢"})
  void aPathIsDecodedOnceAndNotNormalized(String target, String bucket, String key) {
    assertThat(S3Target.parse(target)).extracting(S3Target::bucket, S3Target::key).containsExactly(bucket, key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "*", "//key", "/b/%", "/b/%4", "/b/%zz", "/b/%FF", "/b/%C0%AF", "/b/%ED%A0%80", "/b?prefix=%FF"})
  void aMalformedTargetIsRefused(String target) {
    assertThat(outcomeOf(() -> S3Target.parse(target))).isEqualTo("InvalidURI");
  }

  @Test
  void theKeyOfADamagedTargetSurvivesEncoding() {
    assertThat(Damage.countRefusals("/bucket/a%20b/%C3%A4+%F0%9F%9A%A2?prefix=a%2Fb&uploads", 10_000, damaged -> {
      String key = S3Target.parse(damaged).key();
      assertThat(URLDecoder.decode(PercentEncoding.encode(key), UTF_8)).isEqualTo(key);
      assertThat(S3Target.decode(PercentEncoding.encodePath(key))).isEqualTo(key);
    })).isBetween(1000, 9000);
  }

  @ParameterizedTest
  @CsvSource({"GET, /b/k?x-id=GetObject, false, GetObject", "PUT, /b/k, true, CopyObject", "PUT, /b/k?acl, false, PutObjectAcl",
      "PUT, /b/k?partNumber=1, false,", "DELETE, /b?website, false, DeleteBucketWebsite", "DELETE, /b?metrics, false,",
      "PUT, /b/k?restore, false,", "DELETE, /b/k?retention, false,",
          "POST, /b/k, false,",
      "GET, /b/?list-type=2&prefix=, false, ListObjectsV2", "PUT, /b/k?uploadId=1&partNumber=1, true, UploadPartCopy"})
  void anUnknownParameterSelectsNoCall(String method, String target, boolean hasSource, String call) {
    assertThat(S3Call.of(method, S3Target.parse(target), hasSource).map(S3Call::title)).isEqualTo(Optional.ofNullable(call));
  }

  @ParameterizedTest
  @CsvSource({"GET, /b/a.css?v=4, GetObject", "HEAD, /b/a.css?1801388000, HeadObject",
      "GET, /b/k?utm_source=a&versionId=null&prefix=, GetObject", "GET, /b/k?tagging, GetObjectTagging",
      "GET, /b/k?uploadId=1, ListParts", "GET, /b/k?torrent,", "GET, /b/k?v=4&torrent,", "GET, /b/k?v=4&acl, GetObjectAcl",
      "HEAD, /b/k?tagging,", "GET, /b/k?versions,", "GET, /b/k?response-etag=a,", "GET, /b?v=4, ListObjects",
      "GET, /b?unknown,", "PUT, /b/k?v=4,",
      "DELETE, /b/k?versionid=1,"})
  void onlyAReadIgnoresAParameterThatNamesNoCall(String method, String target, String call) {
    assertThat(S3Call.of(method, S3Target.parse(target), false).map(S3Call::title)).isEqualTo(Optional.ofNullable(call));
  }

  @ParameterizedTest
  @CsvSource({"bytes=0-0, bytes 0-0/10", "bytes=2-, bytes 2-9/10", "bytes=-3, bytes 7-9/10", "bytes=-30, bytes 0-9/10",
      "bytes=9-99999999999999999999999, bytes 9-9/10", "bytes=5-4,", "bytes=-,", "'bytes=0-1,3-4',", "lines=1-2,", "bytes=+1-2,"})
  void aRangeIsCutToTheObjectOrIgnored(String header, String expected) {
    assertThat(ByteRange.parse(header, 10).map(range -> range.toContentRange(10))).isEqualTo(Optional.ofNullable(expected));
  }

  @ParameterizedTest
  @CsvSource({"bytes=10-, 10", "bytes=-0, 10", "bytes=0-, 0"})
  void aRangeWithoutBytesIsRefused(String header, long size) {
    assertThat(outcomeOf(() -> ByteRange.parse(header, size))).isEqualTo("InvalidRange");
  }

  @Test
  void aDamagedRangeLiesWithinTheObject() {
    assertThat(Damage.countRefusals("bytes=123-922337203685477580", 10_000, damaged -> ByteRange.parse(damaged, 500).ifPresent(range -> {
      assertThat(range.first()).isNotNegative();
      assertThat(range.length()).isBetween(1L, 500 - range.first());
    }))).isPositive();
  }

  /** The object has the ETag e, and was changed half a second after the time 0. */
  @ParameterizedTest
  @CsvSource({",,,, 200", "'\"x\", \"e\"',,,, 200", "*,,,, 200", "x,,,, 412", ",W/\"e\",,, 304", ",*,,, 304", ",,0,, 304", ",,-1,, 200",
      ",,,0, 200", ",,,-1, 412", "e,,,-1, 200", ",x,0,, 200", ",e,-1,, 304"})
  void etagsOverrideTimes(String match, String noneMatch, Long modifiedSince, Long unmodifiedSince, int status) {
    ReadConditions conditions = new ReadConditions(Optional.ofNullable(match), Optional.ofNullable(noneMatch),
        Optional.ofNullable(modifiedSince).map(Instant::ofEpochSecond), Optional.ofNullable(unmodifiedSince).map(Instant::ofEpochSecond));
    Instant modified = Instant.ofEpochMilli(500);

    assertThat(conditions.fails("e", modified) ? 412 : conditions.isNotModified("e", modified) ? 304 : 200).isEqualTo(status);
  }

  @Test
  void datesAgreeWithTheJdk() {
    new SplittableRandom(1).longs(1000, 0, 1L << 32).mapToObj(Instant::ofEpochSecond).forEach(time -> {
      assertThat(DateTimeFormatter.RFC_1123_DATE_TIME.parse(S3Dates.forHeader(time), Instant::from)).isEqualTo(time);
      assertThat(Instant.parse(S3Dates.forXml(time))).isEqualTo(time);
      assertThat(S3Dates.ofHeader(S3Dates.forHeader(time))).contains(time);
      assertThat(S3Dates.ofSignature(S3Dates.forSignature(time))).contains(time);
    });
  }

  @Test
  void textSurvivesXml() {
    String key = " <a>\"']]>\r\n\tä🚢 " + "&".repeat(200_000);

    assertThat(XmlElement.parse(XmlWriter.of("A").add("Key", key).toBytes(), "A").require("Key")).isEqualTo(key);
  }

  static Stream<String> refusedDocuments() {
    return Stream.of("", "<A>", "<A/>", "<B><Key/></B>", "<A><Key/><Key/></A>", "<A><Key>a<b/>c</Key></A>",
        "<!DOCTYPE A [<!ENTITY e 'x'>]><A><Key>&e;</Key></A>", "<A><Key/>" + "<b/>".repeat(80_000) + "</A>",
        "<A><Key/>" + "<b>".repeat(20) + "</b>".repeat(20) + "</A>");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("refusedDocuments")
  void ambiguousOrExcessiveXmlIsRefused(String document) {
    assertThat(outcomeOf(() -> XmlElement.parse(document.getBytes(UTF_8), "A").require("Key"))).isEqualTo("MalformedXML");
  }

  @Test
  void damagedXmlIsReadOrRefused() {
    byte[] document = XmlWriter.of("Delete").add("Quiet", true).begin("Object").add("Key", "a&ä").toBytes();

    assertThat(Damage.countRefusals(new String(document, ISO_8859_1), 2000,
        damaged -> XmlElement.parse(damaged.getBytes(ISO_8859_1), "Delete"))).isBetween(1000, 1990);
  }
}
