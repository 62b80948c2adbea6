package io.flotilla.s3;

import static io.flotilla.s3.Examples.outcomeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.s3.signature.Authorization;
import io.flotilla.s3.signature.Signatures;
import io.flotilla.s3.wire.S3Target;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignatureTest {
  private static final String EMPTY = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
  private static final String GET_SIGNATURE = "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41";
  private static final String PRESIGNED = "/test.txt?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential="
      + Examples.CREDENTIAL.replace("/", "%2F") + "&X-Amz-Date=20130524T000000Z&X-Amz-Expires=86400&X-Amz-SignedHeaders=host"
      + "&X-Amz-Signature=aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404";

  private static HttpHeaders get() {
    return Examples.signed(GET_SIGNATURE, EMPTY, "range", "bytes=0-9");
  }

  private static String outcomeOfGet(String target, HttpHeaders headers) {
    return outcomeOf(() -> Examples.verify("GET", target, headers));
  }

  @ParameterizedTest
  @CsvSource({"/?lifecycle, fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543",
      "/?prefix=J&max-keys=2, 34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"})
  void awsExamplesWithAQueryAreAccepted(String target, String signature) {
    assertThat(outcomeOfGet(target, Examples.signed(signature, EMPTY))).isEqualTo("OK");
  }

  @ParameterizedTest
  @CsvSource({"/test%24file.text, OK", "/test$file.text, OK", "/test%2524file.text, SignatureDoesNotMatch"})
  void awsExampleOfAPutIsAcceptedInEachSpellingOfItsPath(String path, String outcome) {
    HttpHeaders headers = Examples.signed("98ad721746da40c64f1a55b78f14c238d841ea1380cd77a1b5971af0ece108bd",
        "44ce7dd67c959e0d3524ffac1771dfbba87d2b6b4b4e99e42034a8b803f8b072",
        "date", "Fri, 24 May 2013   00:00:00 GMT", "x-amz-storage-class", "REDUCED_REDUNDANCY");

    assertThat(outcomeOf(() -> Examples.verify("PUT", path, headers))).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"user-agent, any, OK", "range, bytes=0-10, SignatureDoesNotMatch", "host, other, SignatureDoesNotMatch",
      "X-Amz-Copy-Source, /a/b, AccessDenied", "x-amz-content-sha256, UNSIGNED-PAYLOAD, SignatureDoesNotMatch",
      "x-amz-date, 20130525T000000Z, AuthorizationHeaderMalformed", "x-amz-date, 20130524T990000Z, AccessDenied",
      "authorization, AWS key:signature, InvalidRequest"})
  void onlyAHeaderWithoutMeaningMayChangeAfterSigning(String name, String value, String outcome) {
    assertThat(outcomeOfGet("/test.txt", get().set(name, value))).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"86400, 86400, OK", "86400, 86401, SignatureDoesNotMatch", "86400, 604801, AuthorizationQueryParametersError",
      "=host, =range, AccessDenied", "?, ?acl&, SignatureDoesNotMatch"})
  void awsExampleOfAPresignedUrlIsAcceptedOnlyUnchanged(String part, String replacement, String outcome) {
    assertThat(outcomeOfGet(PRESIGNED.replace(part, replacement), Examples.headers())).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"-901, RequestTimeTooSkewed, RequestTimeTooSkewed", "-900, OK, OK", "900, OK, OK", "901, RequestTimeTooSkewed, OK",
      "86400, RequestTimeTooSkewed, OK", "86401, RequestTimeTooSkewed, AccessDenied"})
  void aSignatureIsValidForALimitedTime(int ageSeconds, String inHeader, String presigned) {
    Instant now = Examples.TIME.plusSeconds(ageSeconds);

    assertThat(outcomeOf(() -> Authorization.of(S3Target.parse("/"), get()).checkTime(now))).isEqualTo(inHeader);
    assertThat(outcomeOf(() -> Authorization.of(S3Target.parse(PRESIGNED), Examples.headers()).checkTime(now))).isEqualTo(presigned);
  }

  @Test
  void aCachedKeyDoesNotOutliveItsSecret() {
    Signatures signatures = new Signatures();
    S3Target target = S3Target.parse("/test.txt");

    assertThat(List.of(Examples.SECRET, "new"))
        .map(secret -> outcomeOf(() -> signatures.verify("GET", target, get(), Authorization.of(target, get()), secret)))
        .containsExactly("OK", "SignatureDoesNotMatch");
  }

  @ParameterizedTest
  @CsvSource({"authorization, " + GET_SIGNATURE, "x-amz-date, 20130524T000000Z"})
  void aDamagedHeaderIsRefused(String name, String essence) {
    assertThat(Damage.countRefusals(get().get(name), 5000, damaged -> {
      Examples.verify("GET", "/test.txt", get().set(name, damaged));
      assertThat(damaged).contains(essence);
    })).isGreaterThan(4500);
  }

  @Test
  void aDamagedUrlIsRefusedUnlessItMeansTheSame() {
    assertThat(Damage.countRefusals(PRESIGNED, 5000, damaged -> {
      Examples.verify("GET", damaged, Examples.headers());
      assertThat(S3Target.parse(damaged)).isEqualTo(S3Target.parse(PRESIGNED));
    })).isGreaterThan(4500);
  }
}
