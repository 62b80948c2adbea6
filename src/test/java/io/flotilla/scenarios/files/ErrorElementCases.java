package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The elements that AWS's error documents have besides the code and the message. */
abstract class ErrorElementCases extends BucketFixture {
  private static final Pattern ELEMENT = Pattern.compile("<([\\w-]+)>([^<]*)</");
  private static final String PART = "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>";
  private static final String MD5_OF_NEW = "22af645d1859cb5ca6da0c484f1f37ea";

  ErrorElementCases(FilesCluster cluster) {
    super(cluster);
  }

  @BeforeEach
  void putObjects() {
    put("a", "old");
    put("b", "old");
  }

  @Test
  void theFailedCondition() throws IOException {
    expect(request("PUT", "/a").header("If-None-Match", "*"), "Condition=If-None-Match");
    expect(request("PUT", "/a").header("If-Match", "x"), "Condition=If-Match");
    expect(request("DELETE", "/a").header("If-Match", "x"), "Condition=If-Match");
    expect(request("GET", "/a").header("If-Match", "x"), "Condition=If-Match");
    expect(request("GET", "/a").header("If-Unmodified-Since", "Thu, 01 Jan 1970 00:00:00 GMT"), "Condition=If-Unmodified-Since");
    expect(copy(bucket + "/b").header("x-amz-copy-source-if-none-match", "*"), "Condition=x-amz-copy-source-If-None-Match");
    expect(rename("b").header("x-amz-rename-source-if-match", "x").header("If-Match", "*"), "Condition=x-amz-rename-source-if-match");
    expect(rename("b").header("x-amz-rename-source-if-match", "*").header("If-None-Match", "*"), "Condition=If-None-Match");
  }

  @Test
  void theMissingName() throws IOException {
    expect(request("GET", "/c%26"), "Code=NoSuchKey", "Key=c&amp;");
    expect(copy(bucket + "/c"), "Code=NoSuchKey", "Key=c");
    expect(rename("c"), "Code=NoSuchKey", "Key=c");
    expect(request("GET", "-missing/a"), "Code=NoSuchBucket", "BucketName=" + bucket + "-missing");
    expect(copy("missing/a"), "Code=NoSuchBucket", "BucketName=missing");
    expect(request("PUT", "/c/?snapshot").body("").header("x-amz-copy-source", "missing"), "BucketName=missing");
    expect(request("PUT", "/c/?snapshot").body("").header("x-amz-copy-source", bucket + "/d/"), "Key=d/");
    expect(request("DELETE", "/a?uploadId=1"), "Code=NoSuchUpload", "UploadId=1");
    expect(request("DELETE", ""), "Code=BucketNotEmpty", "BucketName=" + bucket);
    expect(request("GET", "?cors"), "BucketName=" + bucket);
  }

  @Test
  void theWrongValue() throws IOException {
    String zeros = Base64.getEncoder().encodeToString(new byte[16]);
    expect(request("GET", "?max-keys=x"), "ArgumentName=max-keys", "ArgumentValue=x");
    expect(copy("A/a"), "Code=InvalidBucketName", "BucketName=A");
    expect(request("GET", "/a%FF"), "Code=InvalidURI", "URI=/" + bucket + "/a%FF");
    expect(request("GET", "/" + "k".repeat(1025)), "Size=1025", "MaxSizeAllowed=1024");
    expect(request("GET", "/a?partNumber=2"), "PartNumberRequested=2", "ActualPartCount=1");
    expect(request("PUT", "/a").header("x-amz-meta-a", "v".repeat(8192)), "Size=8204", "MaxSizeAllowed=8192");
    expect(request("PUT", "/a").header("Content-Length", 6L << 30), "ProposedSize=" + (6L << 30), "MaxSizeAllowed=" + (5L << 30));
    expect(request("PUT", "/a").header("x-amz-storage-class", "COLD"), "StorageClassRequested=COLD");
    expect(request("PUT", "/a").header("Content-MD5", "x"), "Content-MD5=x");
    expect(request("PUT", "/a").header("Content-MD5", zeros), "ExpectedDigest=" + zeros, "CalculatedDigest=Iq9kXRhZy1ym2gxITx836g==");
    expect(request("PUT", "/a").replacingAfterSigning("new$", "bad"), "ClientComputedContentSHA256=11507a0e", "S3ComputedContentSHA256=2f05d4b6");
    expect(request("PUT", "/a").replacingAfterSigning("new$", "n"), "NumberBytesExpected=3", "NumberBytesProvided=1");
  }

  @Test
  void theWrongPart() throws IOException {
    String id = beginUpload("a");
    request("PUT", "/a?partNumber=1&uploadId=" + id).send();
    request("PUT", "/a?partNumber=2&uploadId=" + id).send();

    expect(complete(id, 1, 2), "Code=EntityTooSmall", "PartNumber=1", "ProposedSize=3", "MinSizeAllowed=5242880", "ETag=" + MD5_OF_NEW);
    expect(complete(id, 1, 3), "Code=InvalidPart", "PartNumber=3", "ETag=" + MD5_OF_NEW, "UploadId=" + id);
    expect(complete(id, 2, 1), "Code=InvalidPartOrder", "UploadId=" + id);
  }

  @Test
  void theWrongSignature() throws IOException {
    String id = cluster.key().accessKeyId();
    expect(request("GET", "/a").key("UNKNOWN", "secret"), "AWSAccessKeyId=UNKNOWN");
    expect(request("GET", "/a").key(id, "wrong"), "AWSAccessKeyId=" + id, "StringToSign=AWS4-HMAC-SHA256", "SignatureProvided=");
    expect(request("GET", "/a").clockOffBy(Duration.ofHours(1)), "RequestTime=2", "ServerTime=2", "MaxAllowedSkewMilliseconds=900000");
  }

  /** Each of the {@code starts} is the name of an element, an equals sign, and the start of its text. */
  private static void expect(RawRequest request, String... starts) throws IOException {
    String elements = ELEMENT.matcher(request.response()).replaceAll(" $1=$2</");
    assertThat(elements).contains(" RequestId=", " HostId=");
    for (String start : starts) {
      assertThat(elements).contains(" " + start);
    }
  }

  private RawRequest copy(String source) {
    return request("PUT", "/a").body("").header("x-amz-copy-source", source);
  }

  private RawRequest rename(String source) {
    return request("PUT", "/a?renameObject").body("").header("x-amz-rename-source", source);
  }

  private RawRequest complete(String id, int first, int second) {
    return request("POST", "/a?uploadId=" + id)
        .body("<CompleteMultipartUpload>" + PART.formatted(first, MD5_OF_NEW) + PART.formatted(second, MD5_OF_NEW) + "</CompleteMultipartUpload>");
  }
}
