package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.protocol.MarshallLocation;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Response;

/** Headers, parameters and calls that ask for nothing succeed. Similar ones that could change the outcome are refused. */
abstract class NoEffectCases extends BucketFixture {
  NoEffectCases(FilesCluster cluster) {
    super(cluster);
  }

  @BeforeEach
  void putObject() {
    put("a", "old");
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvSource({"PUT, /a, x-amz-metadata-directive, REPLACE, 200", "PUT, /a, x-amz-grant-full-control, id=flotilla, 200",
      "DELETE, /a, x-amz-mfa, device 123456, 204", "DELETE, /a, x-amz-acl, public-read, 204",
      "DELETE, /a, x-amz-meta-colour, red, 204", "DELETE, /a, x-amz-checksum-mode, ENABLED, 204",
      "GET, /a, x-amz-unheard-of, 1, 200", "HEAD, /a, x-amz-meta-colour, red, 200", "GET, ?versions, Range, bytes=0-1, 200",
      "GET, ?list-type=2&metadata=true, Accept, */*, 200", "GET, ?versions&metadata=true, Accept, */*, 200",
      "GET, ?allow-unordered=true, Accept, */*, 200", "GET, ?uploads&max-keys=5&marker=, Accept, */*, 200",
      "PUT, /a?acl, x-amz-acl, private, 200", "PUT, ?acl, x-amz-acl, bucket-owner-full-control, 200",

      "PUT, /a, x-amz-grant-read, id=other, 501", "PUT, /a, x-amz-website-redirect-location, /b, 501",
      "PUT, /a, Range, bytes=0-1, 501", "PUT, /a?unheard-of=1, Accept, */*, 501",
      "DELETE, /a, x-amz-if-match-size, 9, 501", "DELETE, /a, x-amz-object-lock-legal-hold, ON, 501",
      "GET, /a, x-amz-server-side-encryption-customer-algorithm, AES256, 501", "GET, /a?tagging, If-Match, other, 501",
      "GET, /a, x-amz-expected-bucket-owner, other, 403", "GET, ?unheard-of, Accept, */*, 501",
      "GET, ?events=s3%3AObjectCreated, Accept, */*, 501", "GET, ?continuation-token=YQ, Accept, */*, 501",
      "GET, ?list-type=2&marker=a, Accept, */*, 501", "PUT, /a?acl, x-amz-acl, authenticated-read, 501",
      "PUT, /a?acl, x-amz-acl, public-read, 501", "PUT, ?acl, x-amz-acl, public-read, 501",
      "PUT, /missing?acl, x-amz-acl, private, 404", "PUT, /a?acl, Accept, */*, 400"})
  void aRequestIsRefusedOnlyIfItsOutcomeCouldDiffer(String method, String target, String header, String value, int status)
      throws IOException {
    assertThat(request(method, target).body("").header(header, value).response()).startsWith("HTTP/1.1 " + status);
  }

  /** Clients such as s3fs send back the headers that they got with an object. */
  @Test
  void aWriteAcceptsTheHeadersOfResponses() throws Exception {
    List<String> refused = new ArrayList<>();
    for (String name : headersOfResponses()) {
      if (request("PUT", "/a").header(name, "1").send().startsWith("501")) {
        refused.add(name);
      }
    }

    assertThat(refused).contains("x-amz-server-side-encryption")
        .allMatch(name -> name.matches("x-amz-(server-side-encryption|object-lock|checksum-xxhash|website|transition|copy-source).*"));
  }

  private static Set<String> headersOfResponses() throws ReflectiveOperationException {
    Set<String> names = new TreeSet<>();
    for (Method call : S3Client.class.getMethods()) {
      if (S3Response.class.isAssignableFrom(call.getReturnType())) {
        ((SdkPojo) call.getReturnType().getMethod("builder").invoke(null)).sdkFields().stream()
            .filter(field -> field.location() == MarshallLocation.HEADER)
            .map(field -> field.locationName().toLowerCase(Locale.ROOT))
            .filter(name -> name.startsWith("x-amz-")).forEach(names::add);
      }
    }
    return names;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"encryption, ServerSideEncryptionConfigurationNotFoundError", "website, NoSuchWebsiteConfiguration",
      "replication, ReplicationConfigurationNotFoundError", "publicAccessBlock, NoSuchPublicAccessBlockConfiguration",
      "ownershipControls, OwnershipControlsNotFoundError"})
  void aMissingFeatureIsNotConfiguredAndCanOnlyBeDeleted(String feature, String code) throws IOException {
    assertThat(request("PUT", "?" + feature).send()).isEqualTo("501 NotImplemented");
    assertThat(request("DELETE", "?" + feature).body("").send()).startsWith("HTTP/1.1 204");
    assertThat(request("GET", "?" + feature).body("").send()).isEqualTo("404 " + code);
    assertThat(request("GET", "-missing?" + feature).body("").send()).isEqualTo("404 NoSuchBucket");
    assertThat(keys()).containsExactly("a");
  }

  @Test
  void otherMissingFeaturesAreOff() {
    assertThat(s3.getBucketAccelerateConfiguration(request -> request.bucket(bucket)).status()).isNull();
    assertThat(s3.getBucketLogging(request -> request.bucket(bucket)).loggingEnabled()).isNull();
    assertThat(s3.getBucketNotificationConfiguration(request -> request.bucket(bucket)).queueConfigurations()).isEmpty();
  }

  @Test
  void anAclCanBeWrittenBackButNotWidened() throws IOException {
    String response = request("GET", "/a?acl").body("").response();
    String acl = response.substring(response.indexOf("<AccessControlPolicy"));

    assertThat(request("PUT", "/a?acl").body(acl).send()).startsWith("HTTP/1.1 200");
    for (String wider : List.of(acl.replace("\"><ID>flotilla", "\"><ID>other"), acl.replace("<Owner><ID>flotilla", "<Owner><ID>other"),
        acl.replace("FULL_CONTROL", "READ"))) {
      assertThat(request("PUT", "/a?acl").body(wider).send()).isEqualTo("501 NotImplemented");
    }
  }

  /** Without them, {@code mc mirror --preserve} would lose the tags. */
  @Test
  void aReadCanAskForTheTags() throws IOException {
    request("PUT", "/a").header("x-amz-tagging", "a%20b=c%26d&e=").send();

    assertThat(request("GET", "/a").body("").header("x-amz-tagging-directive", "ACCESS").response())
        .contains("x-amz-tagging: a%20b=c%26d&e=\r\n");
    assertThat(request("GET", "/a").body("").response()).doesNotContain("x-amz-tagging:");
  }

  /** Version 2 of AWS's SDK for JavaScript presigns them so. */
  @Test
  void standardHeadersInTheQueryCount() throws IOException {
    assertThat(request("PUT", "/a?Content-Type=image%2Fpng&Cache-Control=no-store").send()).startsWith("HTTP/1.1 200");
    assertThat(request("PUT", "/a?Content-MD5=1B2M2Y8AsgTpgAmY7PhCfg%3D%3D").send()).isEqualTo("400 BadDigest");

    assertThat(get("a").response().contentType()).isEqualTo("image/png");
    assertThat(get("a").response().cacheControl()).isEqualTo("no-store");
  }

  @Test
  void idsBeginWithALetterAndTheirOldFormStaysValid() {
    String id = beginUpload("b");
    put("罷", "its key is 5723 in Base64");
    put("罷罷", "next");
    String token = s3.listObjectsV2(request -> request.bucket(bucket).maxKeys(2)).nextContinuationToken();

    assertThat(List.of(id, token)).allMatch(text -> Character.isLetter(text.charAt(0)));
    assertThat(other.listMultipartUploads(request -> request.bucket(bucket)).uploads().getFirst().uploadId()).isEqualTo(id);
    for (String form : List.of(id, id.replaceAll("\\D", ""))) {
      assertThat(other.listParts(request -> request.bucket(bucket).key("b").uploadId(form)).uploadId()).isEqualTo(form);
    }
    for (String form : List.of(token, "5723")) {
      assertThat(other.listObjectsV2(request -> request.bucket(bucket).continuationToken(form)).contents().getFirst().key())
          .isEqualTo("罷罷");
    }
  }
}
