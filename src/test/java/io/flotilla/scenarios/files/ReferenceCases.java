package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.protocol.MarshallLocation;
import software.amazon.awssdk.services.s3.model.S3Request;

/**
 * Walks AWS's reference, as the SDK has it. Each header and parameter of each call gets a value that cannot be obeyed in silence. So
 * the response must differ from that of the plain call, or the object must keep the value.
 */
abstract class ReferenceCases extends BucketFixture {
  private static final String NONSENSE = "nonsense".repeat(9);
  private static final Set<MarshallLocation> LOCATIONS = Set.of(MarshallLocation.HEADER, MarshallLocation.QUERY_PARAM);
  private static final Set<String> STORED = Set.of("cache-control", "content-disposition", "content-encoding", "content-language",
      "content-type", "expires", "x-amz-meta-", "x-amz-tagging");
  /** No value of these changes an outcome. */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of("x-amz-request-payer", "x-amz-optional-object-attributes", "x-amz-mfa", "x-amz-bucket-object-lock-token");
  /** Nonsense meets these conditions, or counts as none. */
  private static final Map<String, String> FAILING_CONDITIONS = Map.of("if-none-match", "*", "range", "bytes=99-99",
      "if-modified-since", "Fri, 01 Jan 2100 00:00:00 GMT", "if-unmodified-since", "Thu, 01 Jan 1970 00:00:00 GMT");

  private String upload;
  private String partEtag;

  ReferenceCases(FilesCluster cluster) {
    super(cluster);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"ListBuckets, GET, /, 200", "CreateBucket, PUT, /B-new, 200", "HeadBucket, HEAD, /B, 200", "DeleteBucket, DELETE, /B, 409",
      "GetBucketLocation, GET, /B?location, 200", "GetBucketAcl, GET, /B?acl, 200", "GetBucketVersioning, GET, /B?versioning, 200",
      "GetBucketTagging, GET, /B?tagging, 404", "GetBucketPolicy, GET, /B?policy, 404", "GetBucketCors, GET, /B?cors, 404",
      "GetBucketLifecycleConfiguration, GET, /B?lifecycle, 404", "GetBucketRequestPayment, GET, /B?requestPayment, 200",
      "ListObjects, GET, /B, 200", "ListObjectsV2, GET, /B?list-type=2, 200", "ListObjectVersions, GET, /B?versions, 200",
      "ListMultipartUploads, GET, /B?uploads, 200", "DeleteObjects, POST, /B?delete, 200", "GetObject, GET, /B/a, 200",
      "HeadObject, HEAD, /B/a, 200", "PutObject, PUT, /B/a, 200", "CopyObject, PUT, /B/a, 200", "DeleteObject, DELETE, /B/a, 204",
      "GetObjectAcl, GET, /B/a?acl, 200", "GetObjectTagging, GET, /B/a?tagging, 200", "RenameObject, PUT, /B/a?renameObject, 200",
      "CreateMultipartUpload, POST, /B/a?uploads, 200", "UploadPart, PUT, /B/a?uploadId=U&partNumber=1, 200",
      "UploadPartCopy, PUT, /B/a?uploadId=U&partNumber=1, 200", "ListParts, GET, /B/a?uploadId=U, 200",
      "CompleteMultipartUpload, POST, /B/a?uploadId=U, 200", "AbortMultipartUpload, DELETE, /B/a?uploadId=U, 204",
      "PutBucketCors, PUT, /B?cors, 200", "DeleteBucketCors, DELETE, /B?cors, 204", "PutBucketPolicy, PUT, /B?policy, 204",
      "DeleteBucketPolicy, DELETE, /B?policy, 204", "GetBucketPolicyStatus, GET, /B?policyStatus, 404",
      "PutBucketTagging, PUT, /B?tagging, 204", "DeleteBucketTagging, DELETE, /B?tagging, 204",
      "PutBucketLifecycleConfiguration, PUT, /B?lifecycle, 200", "DeleteBucketLifecycle, DELETE, /B?lifecycle, 204",
      "PutBucketVersioning, PUT, /B?versioning, 200", "PutObjectLockConfiguration, PUT, /B?object-lock, 409",
      "GetObjectLockConfiguration, GET, /B?object-lock, 404", "PutObjectTagging, PUT, /B/a?tagging, 200",
      "DeleteObjectTagging, DELETE, /B/a?tagging, 204", "PutObjectRetention, PUT, /B/a?retention, 200",
      "GetObjectRetention, GET, /B/a?retention, 400", "GetObjectLegalHold, GET, /B/a?legal-hold, 400",
      "GetObjectAttributes, GET, /B/a?attributes, 200", "PutObjectAcl, PUT, /B/a?acl, 200", "PutBucketAcl, PUT, /B?acl, 200"})
  void eachHeaderAndParameterIsObeyedOrRefused(String call, String method, String pattern, int status) throws Exception {
    put("a", "old");
    put("source", "new");
    useUpload(beginUpload("a"));
    String target = pattern.replace("/B", "/" + bucket).replace("=U", "=" + upload);
    boolean isRead = method.equals("GET") || method.equals("HEAD");
    String plainRead = isRead ? withoutIds(plain(call, method, target).response()) : "";

    List<String> ignored = new ArrayList<>();
    for (SdkField<?> field : fieldsOf(call)) {
      String response = withField(call, method, target, field).response();
      boolean isRefused = !hasStatus(response, status);
      if (!isRefused && (isRead ? withoutIds(response).equals(plainRead) : !isStored(call, field, response))) {
        ignored.add(field.locationName());
      }
    }

    assertThat(ignored).isEmpty();
    assertThat(plain(call, method, target).response()).startsWith("HTTP/1.1 " + status);
  }

  private static List<SdkField<?>> fieldsOf(String call) throws ReflectiveOperationException {
    Class<?> type = Class.forName(S3Request.class.getPackageName() + "." + call + "Request");
    List<SdkField<?>> fields = ((SdkPojo) type.getMethod("builder").invoke(null)).sdkFields().stream()
        .filter(field -> LOCATIONS.contains(field.location()) && !field.locationName().equals("Content-Length"))
        .filter(field -> !WITHOUT_EFFECT.contains(field.locationName())).toList();
    assertThat(fields).isNotEmpty();
    return fields;
  }

  private RawRequest withField(String call, String method, String target, SdkField<?> field) {
    String name = field.locationName();
    if (field.location() == MarshallLocation.HEADER) {
      String condition = name.toLowerCase(Locale.ROOT).replaceFirst("x-amz-(copy|rename)-source-", "");
      return plain(call, method, target).header(name.endsWith("-") ? name + "a" : name, FAILING_CONDITIONS.getOrDefault(condition, NONSENSE));
    }
    String parameter = name + "=" + NONSENSE;
    return plain(call, method, target.contains(name + "=") ? target.replaceFirst(name + "=[^&]+", parameter)
        : target + (target.contains("?") ? "&" : "?") + parameter);
  }

  private RawRequest plain(String call, String method, String target) {
    RawRequest request = new RawRequest(cluster, method, target).body("");
    return switch (call) {
      case "PutObject", "UploadPart" -> request.body("new");
      case "CopyObject" -> request.header("x-amz-copy-source", bucket + "/source").header("x-amz-metadata-directive", "REPLACE");
      case "UploadPartCopy" -> request.header("x-amz-copy-source", bucket + "/source");
      case "RenameObject" -> request.header("x-amz-rename-source", "source");
      case "DeleteObjects" -> request.body("<Delete><Object><Key>a</Key></Object></Delete>");
      case "CompleteMultipartUpload" -> request.body(
          "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>".formatted(partEtag));
      case "PutBucketCors" -> request.body(
          "<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod></CORSRule></CORSConfiguration>");
      case "PutBucketPolicy" -> request.body("""
          {"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::%s/*"}}""".formatted(bucket));
      case "PutBucketTagging", "PutObjectTagging" -> request.body("<Tagging><TagSet/></Tagging>");
      case "PutBucketLifecycleConfiguration" ->
          request.body("<LifecycleConfiguration><Rule><Filter/><Status>Disabled</Status>"
          + "<Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>");
      case "PutBucketVersioning" ->
          request.body("<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
      case "PutObjectLockConfiguration" ->
          request.body("<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>");
      case "PutObjectAcl", "PutBucketAcl" -> request.body("<AccessControlPolicy><AccessControlList/></AccessControlPolicy>");
      case "PutObjectRetention" -> request.body("<Retention/>");
      case "GetObjectAttributes" -> request.header("x-amz-object-attributes", "ETag");
      default -> request;
    };
  }

  private void useUpload(String id) throws IOException {
    upload = id;
    partEtag = request("PUT", "/a?partNumber=1&uploadId=" + id).response().replaceFirst("(?s).*ETag: (\\S+).*", "$1");
  }

  private boolean isStored(String call, SdkField<?> field, String response) throws IOException {
    if (!STORED.contains(field.locationName().toLowerCase(Locale.ROOT))) {
      return false;
    }
    if (call.equals("CreateMultipartUpload")) {
      useUpload(response.replaceFirst("(?s).*<UploadId>([^<]+).*", "$1"));
      plain("CompleteMultipartUpload", "POST", "/" + bucket + "/a?uploadId=" + upload).send();
    }
    if (field.locationName().equals("x-amz-tagging")) {
      return request("GET", "/a?tagging").body("").response().contains(NONSENSE);
    }
    String head = request("HEAD", "/a").body("").response().toLowerCase(Locale.ROOT);
    return head.lines().anyMatch(line -> line.startsWith(field.locationName().toLowerCase(Locale.ROOT)) && line.endsWith(NONSENSE));
  }

  private static boolean hasStatus(String response, int status) {
    return response.startsWith("HTTP/1.1 " + status);
  }

  private static String withoutIds(String response) {
    return response.replaceAll("(Date|x-amz-request-id): .*|<RequestId>.*", "");
  }
}
