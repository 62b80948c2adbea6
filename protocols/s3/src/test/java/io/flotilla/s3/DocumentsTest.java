package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.files.rules.Cors;
import io.flotilla.files.rules.PublicAccess;
import io.flotilla.files.rules.PublicAccess.KeyPattern;
import io.flotilla.s3.documents.CorsDocument;
import io.flotilla.s3.documents.LifecycleDocument;
import io.flotilla.s3.documents.LockDocuments;
import io.flotilla.s3.documents.PolicyDocument;
import io.flotilla.s3.documents.TagDocument;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parsers of rules, policies and tags. */
class DocumentsTest {
  private static final int ROUNDS = 600;
  private static final String CORS = """
      <CORSConfiguration><CORSRule><ID>app</ID><AllowedOrigin>https://*.example.com</AllowedOrigin><AllowedMethod>PUT</AllowedMethod>
      <AllowedHeader>x-amz-*</AllowedHeader><ExposeHeader>ETag</ExposeHeader><MaxAgeSeconds>60</MaxAgeSeconds></CORSRule></CORSConfiguration>""";
  private static final String LIFECYCLE = """
      <LifecycleConfiguration><Rule><ID>a</ID><Filter><And><Prefix>logs/</Prefix><Tag><Key>k</Key><Value>v</Value></Tag>
      <ObjectSizeLessThan>9</ObjectSizeLessThan></And></Filter><Status>Enabled</Status><Expiration><Days>30</Days></Expiration></Rule>
      <Rule><ID>b</ID><Prefix></Prefix><Status>Disabled</Status><Expiration><Date>2027-01-01T00:00:00Z</Date></Expiration>
      <NoncurrentVersionExpiration><NoncurrentDays>2</NoncurrentDays><NewerNoncurrentVersions>3</NewerNoncurrentVersions>
      </NoncurrentVersionExpiration><AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation>
      </AbortIncompleteMultipartUpload></Rule></LifecycleConfiguration>""";
  private static final String LOCK = """
      <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention><Mode>COMPLIANCE</Mode>
      <Years>2</Years></DefaultRetention></Rule></ObjectLockConfiguration>""";
  /** As {@code mc anonymous set download} writes it. */
  private static final String POLICY = """
      {"Version":"2012-10-17","Statement":[
      {"Action":["s3:GetBucketLocation"],"Effect":"Allow","Principal":{"AWS":["*"]},"Resource":["arn:aws:s3:::web"],"Sid":""},
      {"Action":["s3:ListBucket"],"Condition":{"StringEquals":{"s3:prefix":["pub/"]}},"Effect":"Allow","Principal":{"AWS":["*"]},
      "Resource":["arn:aws:s3:::web"]},
      {"Action":"s3:GetObject","Effect":"Allow","Principal":"*","Resource":"arn:aws:s3:::web/pub/*"}]}""";

  @Test
  void whatIsAcceptedIsWrittenBackUnchanged() {
    checkRoundTrips(CORS, CorsDocument.ROOT, CorsDocument::read, CorsDocument::write);
    checkRoundTrips(LIFECYCLE, LifecycleDocument.ROOT, LifecycleDocument::read, LifecycleDocument::write);
    checkRoundTrips(LOCK, LockDocuments.OBJECT_LOCK, LockDocuments::readObjectLock, LockDocuments::write);
    checkRoundTrips("<Tagging><TagSet><Tag><Key>a b</Key><Value>&lt;</Value></Tag></TagSet></Tagging>", TagDocument.ROOT,
        document -> TagDocument.read(document, 10), TagDocument::write);
  }

  private static <T> void checkRoundTrips(String sample, String root, Function<XmlElement, T> read,
      Function<T, XmlWriter> write) {
    ThrowingConsumer<String> check = text -> {
      T value = read.apply(XmlElement.parse(text.getBytes(ISO_8859_1), root));
      assertThat(read.apply(XmlElement.parse(write.apply(value).toBytes(), root))).isEqualTo(value);
    };
    check.accept(sample);
    assertThat(Damage.countRefusals(sample, ROUNDS, check)).isBetween(ROUNDS / 2, ROUNDS - 1);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|',
      value = {"<Prefix></Prefix>||MalformedXML", "<Prefix></Prefix>|<Filter><Prefx>a</Prefx></Filter>|MalformedXML",
      "<Prefix></Prefix>|<Filter>logs/</Filter>|MalformedXML",
      "<Prefix></Prefix>|<Filter><And>logs/</And></Filter>|MalformedXML",
      "<Prefix></Prefix>|<Filter>logs/<Prefix/></Filter>|MalformedXML", "</?And>||MalformedXML",
      "Disabled|disabled|MalformedXML",
      "<Days>30|<Days>0|InvalidArgument", "<Days>30|<Days>36501|InvalidArgument", "T00:00|T12:00|InvalidArgument",
      "<ID>b|<ID>a|InvalidArgument", "Versions>3|Versions>101|InvalidArgument",
      "<Expiration><Days>30</Days></Expiration>||InvalidRequest",
      "<Expiration><Days>30</Days></Expiration>|<Transition/>|NotImplemented",
      "<Days>30</Days>|<ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker>|InvalidRequest"})
  void aRuleThatCouldDeleteMoreThanItSaysIsRefused(String pattern, String replacement, String code) {
    byte[] document = LIFECYCLE.replaceAll(pattern, Objects.toString(replacement, "")).getBytes(UTF_8);
    assertRefused(code, () -> LifecycleDocument.read(XmlElement.parse(document, LifecycleDocument.ROOT)));
  }

  @ParameterizedTest
  @CsvSource({"https://app.example.com, PUT, X-Amz-Date, true", "https://example.com, PUT, x-amz-date, false",
      "https://app.example.com.evil.org, PUT, x-amz-date, false", "http://app.example.com, PUT, x-amz-date, false",
      "https://app.example.com, GET, x-amz-date, false", "https://app.example.com, PUT, content-type, false"})
  void aCorsRuleNeedsOriginMethodAndHeaders(String origin, String method, String header, boolean isAllowed) {
    Cors cors = CorsDocument.read(XmlElement.parse(CORS.getBytes(UTF_8), CorsDocument.ROOT));
    assertThat(cors.ruleFor(origin, method, List.of(header)).isPresent()).isEqualTo(isAllowed);
  }

  @Test
  void aPolicyOpensOnlyWhatItNames() {
    PublicAccess access = PolicyDocument.read("web", ("\uFEFF" + POLICY.replace("\n", "\r\n")).getBytes(UTF_8));

    assertThat(access.keys()).containsExactly(new KeyPattern("pub/", true));
    assertThat(access.prefixes()).containsExactly(new KeyPattern("pub/", false));
    assertThat(access.showsLocation()).isTrue();
  }

  @Test
  void aDamagedPolicyIsRefusedOrKeepsToItsText() {
    int refusals = Damage.countRefusals(POLICY, ROUNDS, text -> {
      try {
        PolicyDocument.read("web", text.getBytes(ISO_8859_1)).keys()
            .forEach(key -> assertThat(text).contains(":::web/" + key.text() + (key.isPrefix() ? "*\"" : "\"")));
      } catch (S3Exception refusal) {
        throw refusal.error() == S3Error.NOT_IMPLEMENTED ? S3Error.MALFORMED_POLICY.because("") : refusal;
      }
    });
    assertThat(refusals).isBetween(ROUNDS / 2, ROUNDS - 1);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"Allow|Deny|NotImplemented", "s3:GetObject|s3:*|NotImplemented",
      "s3:GetObject|s3:GetObjectVersion|NotImplemented", "\"Principal\":\"*\"|\"Principal\":\"shop\"|NotImplemented",
      "\"Resource\"|\"NotResource\"|NotImplemented", "pub/*|*/pub|NotImplemented", "pub/*|${aws:username}/*|NotImplemented",
      "StringEquals|StringNotEquals|NotImplemented", "s3:prefix|aws:SourceIp|NotImplemented",
      "\"Principal\":\"*\"|\"Principal\":\"*\",\"Condition\":{\"Bool\":{}}|NotImplemented",
      "web/pub|web2/pub|MalformedPolicy",
      "web/pub/*|web|MalformedPolicy", "\"Sid\":\"\"|\"Effect\":\"Deny\"|MalformedPolicy"})
  void aPolicyThatCannotBeObeyedIsRefused(String text, String replacement, String code) {
    assertRefused(code, () -> PolicyDocument.read("web", POLICY.replace(text, replacement).getBytes(UTF_8)));
  }

  @Test
  void tagsInAHeader() {
    assertThat(TagDocument.ofHeader("a+b=%C3%A4&c")).isEqualTo(Map.of("a b", "ä", "c", ""));
    Stream.of("a=1&a=2", "=1", "aws:a=1", "a=%0A", "a=" + "v".repeat(257), "a&b&c&d&e&f&g&h&i&j&k")
        .forEach(header -> assertRefused("InvalidTag", () -> TagDocument.ofHeader(header)));
    assertThat(Damage.countRefusals("a+b=%C3%A4&c=d", ROUNDS, TagDocument::ofHeader)).isBetween(1, ROUNDS - 1);
  }

  static void assertRefused(String code, Runnable call) {
    assertThatThrownBy(call::run).isInstanceOfSatisfying(S3Exception.class,
        refusal -> assertThat(refusal.error().code()).as(refusal.getMessage()).isEqualTo(code));
  }
}
