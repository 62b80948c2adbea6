package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.flotilla.files.namespace.StoreException;
import io.flotilla.s3.form.FormPolicy;
import io.flotilla.s3.signature.Authorization;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.Refusal.Kind;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.ServedRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RefusalReportTest {
  private static final ClientAddress CLIENT = ClientAddress.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 4711));
  private static final String KEY_ID = "FL0123456789ABCDEF01";
  private static final String SECRET = "0123456789abcdef0123456789abcdef01234567";

  private final List<Refusal> reported = new ArrayList<>();
  private final RefusalReport report = new RefusalReport(new RequestListener() {
    @Override
    public void onServed(ServedRequest request) {}

    @Override
    public void onRefused(Refusal refusal) {
      reported.add(refusal);
    }
  }, CLIENT);

  @Test
  void aWrongSignatureNamesTheClaimedKey() {
    report.onClaimed(KEY_ID);
    report.onError(S3Error.SIGNATURE_DOES_NOT_MATCH.because("wrong").with("SignatureProvided", SECRET));

    assertThat(reported).containsExactly(new Refusal(ClientPort.S3, Kind.CREDENTIALS, CLIENT, KEY_ID, "wrong"));
  }

  @Test
  void aSecretInPlaceOfTheIdIsLeftOut() {
    report.onClaimed(SECRET);
    report.onError(S3Error.INVALID_ACCESS_KEY_ID.because("unknown").with("AWSAccessKeyId", SECRET));

    assertThat(reported).containsExactly(new Refusal(ClientPort.S3, Kind.CREDENTIALS, CLIENT, "", "unknown"));
  }

  @Test
  void aDenialBeforeTheUserIsKnownIsAboutCredentials() {
    assertThat(refusalOf(() -> Authorization.of(S3Target.parse("/b/k"), new DefaultHttpHeaders())).kind()).isEqualTo(Kind.CREDENTIALS);
  }

  @Test
  void anOldSignatureIsUnsupported() {
    assertThat(refusalOf(() -> Authorization.of(S3Target.parse("/b/k?AWSAccessKeyId=a"), new DefaultHttpHeaders())).kind())
        .isEqualTo(Kind.UNSUPPORTED);
  }

  @ParameterizedTest
  @CsvSource({"QUOTA_EXCEEDED, LIMIT", "FULL, LIMIT", "TOO_LARGE, LIMIT", "TOO_MANY_BUCKETS, LIMIT", "TOO_MANY_APPENDS, LIMIT",
      "LOCKED, PERMISSION", "VERSIONED, UNSUPPORTED", "NEEDS_UPGRADE, UNSUPPORTED"})
  void onlyTheFirstRefusalOfTheStoreCounts(io.flotilla.files.namespace.Refusal cause, Kind kind) {
    report.onClaimed(KEY_ID);
    report.onIdentified("alice");
    report.onError(StoreErrors.of(cause.because("first")));
    report.onError(StoreErrors.of(cause.because("second")));

    assertThat(reported).containsExactly(new Refusal(ClientPort.S3, kind, CLIENT, "alice", "first"));
  }

  @Test
  void anOverloadOfTheStoreIsALimitButAnOutageIsNot() {
    report.onError(StoreErrors.of(io.flotilla.files.namespace.Refusal.UNAVAILABLE.because("no leader")));
    report.onError(StoreErrors.of(StoreException.overloaded("too many")));

    assertThat(reported).extracting(Refusal::kind, Refusal::reason).containsExactly(tuple(Kind.LIMIT, "too many"));
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_SUCH_KEY", "PRECONDITION_FAILED", "BAD_DIGEST", "SLOW_DOWN", "INTERNAL_ERROR"})
  void otherErrorsAreNoRefusals(S3Error error) {
    report.onError(error.because("no"));

    assertThat(reported).isEmpty();
  }

  @Test
  void anUnsupportedHeaderIsNamedWithoutItsValue() {
    String name = "x-amz-server-side-encryption-customer-key";
    Refusal refusal = refusalOf(() -> AcceptedHeaders.check(S3Call.PUT_OBJECT, new S3Headers(new DefaultHttpHeaders(), Map.of(name, SECRET))));

    assertThat(refusal.kind()).isEqualTo(Kind.UNSUPPORTED);
    assertThat(refusal.reason()).contains(name).doesNotContain(SECRET);
  }

  @Test
  void aFormsFieldIsNamedWithoutItsValue() {
    String policy = "{'expiration':'2100-01-01T00:00:00Z','conditions':[{'x-amz-security-token':'%s'}]}".formatted(SECRET);
    FormPolicy parsed = FormPolicy.parse(Base64.getEncoder().encodeToString(policy.replace('\'', '"').getBytes(UTF_8)));

    assertThat(refusalOf(() -> parsed.check(Map.of(), Instant.EPOCH)).reason()).contains("x-amz-security-token").doesNotContain(SECRET);
  }

  @Test
  void aFullBudgetNamesItsSetting() {
    S3Budgets budgets = S3Budgets.of(256 << 20, 1 << 20, 1, Duration.ZERO, () -> 0);
    try (Reservations first = new Reservations(budgets, () -> { }); Reservations second = new Reservations(budgets, () -> { })) {
      first.logIn("alice");
      second.logIn("bob");
      first.reserveCopy(1);

      assertThat(refusalOf(() -> second.reserveCopy(1))).returns(Kind.LIMIT, Refusal::kind)
          .returns("flotilla.files.buffer-size", Refusal::setting);
    }
  }

  @Test
  void aTimeoutNamesItsSetting() {
    report.onError(S3Error.REQUEST_TIMEOUT.because("silent"));

    assertThat(reported)
        .containsExactly(new Refusal(ClientPort.S3, Kind.LIMIT, CLIENT, "", "silent", "flotilla.files.s3.silence-timeout"));
  }

  private Refusal refusalOf(Runnable call) {
    report.onError(catchThrowableOfType(S3Exception.class, call::run));
    assertThat(reported).hasSize(1);
    return reported.getFirst();
  }
}
