package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each request tries to replace or delete the object {@code a}. It must get its error, and change nothing. */
abstract class BadInputCases extends BucketFixture {
  private static final String DELETE = "<Delete><Object><Key>a</Key></Object>%s</Delete>";

  BadInputCases(FilesCluster cluster) {
    super(cluster);
  }

  @BeforeEach
  void putObject() {
    put("a", "old");
  }

  @Test
  void withoutAFaultTheRequestsSucceed() throws IOException {
    assertThat(replace().send()).startsWith("HTTP/1.1 200");
    assertThat(text("a")).isEqualTo("new");
    assertThat(delete(DELETE.formatted("")).send()).startsWith("HTTP/1.1 200");
    assertThat(keys()).isEmpty();
  }

  @Test
  void badNames() throws IOException {
    expect("400 KeyTooLongError", request("PUT", "/" + "%C3%A4".repeat(512) + "a"));
    expect("400 InvalidURI", request("PUT", "/a%FF"));
    for (String name : List.of("ab", "Upper", "a_b", "a..b", "-ab", "127.0.0.1", "b".repeat(64))) {
      expect("400 InvalidBucketName", new RawRequest(cluster, "PUT", "/" + name).body(""));
    }
  }

  @Test
  void excessiveSizesAreRefusedBeforeTheBody() throws IOException {
    expect("400 EntityTooLarge", replace().header("Content-Length", (5L << 30) + 1).header("Expect", "100-continue"));
    expect("400 EntityTooLarge", request("PUT", "/a?uploadId=1&partNumber=1").header("Content-Length", (5L << 30) + 1));
    expect("400 MetadataTooLarge", replace().header("x-amz-meta-a", "v".repeat(8192)).header("Expect", "100-continue"));
    expect("400 RequestHeaderSectionTooLarge", replace().header("a", "v".repeat(40_000)));
    expect("404 NoSuchBucket", request("PUT", "-missing/a").header("Content-Length", 1 << 30).header("Expect", "100-continue"));
  }

  @Test
  void badXml() throws IOException {
    expect("400 MalformedXML", delete(DELETE.formatted("<")));
    expect("400 MalformedXML", delete(DELETE.formatted("<Object/>")));
    expect("400 MalformedXML", delete(DELETE.formatted(" ".repeat(2 << 20))));
    expect("400 MalformedXML", delete(DELETE.formatted("<Object><Key>b</Key></Object>".repeat(1000))));
    expect("400 MalformedXML", delete("<!DOCTYPE Delete>" + DELETE.formatted("")));
  }

  @Test
  void badBodies() throws IOException {
    String wrongMd5 = Base64.getEncoder().encodeToString(new byte[16]);
    expect("400 BadDigest", replace().header("Content-MD5", wrongMd5));
    expect("400 BadDigest", replace().header("Content-MD5", wrongMd5).body(""));
    expect("400 BadDigest", delete(DELETE.formatted("")).header("Content-MD5", wrongMd5));
    expect("400 BadDigest", replace().header("x-amz-checksum-crc32", "AAAAAA==").body("x".repeat(3 << 20)));
    expect("400 InvalidDigest", replace().header("Content-MD5", "none"));
    expect("400 XAmzContentSHA256Mismatch", replace().replacingAfterSigning("new$", "bad"));
    expect("400 IncompleteBody", replace().replacingAfterSigning("new$", "n"));
    expect("400 RequestTimeout", replace().replacingAfterSigning("new$", "n").stayingOpen());
  }

  @Test
  void badSignatures() throws IOException {
    expect("403 AccessDenied", replace().replacingAfterSigning("Authorization:", "Other:"));
    expect("403 AccessDenied", replace().replacingAfterSigning("Host:", "x-amz-meta-a: unsigned\r\nHost:"));
    expect("403 InvalidAccessKeyId", replace().key("UNKNOWN", "secret"));
    expect("403 SignatureDoesNotMatch", replace().key(cluster.key().accessKeyId(), "wrong").header("Expect", "100-continue"));
    expect("403 RequestTimeTooSkewed", replace().clockOffBy(Duration.ofMinutes(-16)));
  }

  @Test
  void missingFeatures() throws IOException {
    expect("501 NotImplemented", request("PUT", "/a?acl").header("x-amz-acl", "public-read-write"));
    expect("501 NotImplemented", request("DELETE", "/a?acl"));
    expect("501 NotImplemented", request("PUT", "?replication"));
    expect("400 MalformedXML", request("PUT", "/a?tagging"));
    expect("501 NotImplemented", replace().header("x-amz-acl", "public-read"));
    expect("501 NotImplemented", replace().header("x-amz-server-side-encryption", "AES256"));
    expect("400 InvalidArgument", replace().header("x-amz-object-lock-mode", "COMPLIANCE"));
    expect("501 NotImplemented", replace().header("If-None-Match", "\"etag\""));
    expect("400 InvalidArgument", request("DELETE", "/a?versionId=7"));
  }

  @Test
  void headersThatWouldHaveNoEffect() throws IOException {
    expect("501 NotImplemented", replace().header("x-amz-unheard-of", "1"));
    expect("501 NotImplemented", request("PUT", "/a?x-amz-unheard-of=1"));
    expect("501 NotImplemented", replace().header("Content-Range", "bytes 0-2/9"));
    expect("501 NotImplemented", request("DELETE", "/a").header("If-Unmodified-Since", "Thu, 01 Jan 1970 00:00:00 GMT"));
    expect("501 NotImplemented", delete(DELETE.formatted("")).header("If-Match", "other"));
    expect("400 InvalidStorageClass", replace().header("x-amz-storage-class", "COLD"));
    expect("400 InvalidRequest", replace().header("x-amz-sdk-checksum-algorithm", "SHA256"));
    expect("400 BadDigest", request("POST", "?delete&x-amz-checksum-crc32=AAAAAQ%3D%3D").body(DELETE.formatted("")));
    expect("403 AccessDenied", request("DELETE", "/a").header("x-amz-expected-bucket-owner", "111122223333"));
    expect("501 NotImplemented", request("PUT", "-tagged").body("<CreateBucketConfiguration><Tags/></CreateBucketConfiguration>"));
  }

  private void expect(String outcome, RawRequest request) throws IOException {
    assertThat(request.send()).isEqualTo(outcome);
    assertThat(keys()).containsExactly("a");
    assertThat(text("a")).isEqualTo("old");
  }

  private RawRequest replace() {
    return request("PUT", "/a");
  }

  private RawRequest delete(String xml) {
    return request("POST", "?delete").body(xml);
  }
}
