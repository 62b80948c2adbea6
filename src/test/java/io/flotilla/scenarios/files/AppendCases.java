package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** Record append, and AWS's append at an offset. */
abstract class AppendCases extends BucketFixture {
  private final UUID session = UUID.randomUUID();

  AppendCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void aRetryAtAnotherNodeGetsTheSameOffset() {
    assertThat(append(s3, "log", "one", session, 0)).isZero();
    assertThat(append(s3, "log", "two", session, Long.MAX_VALUE)).isEqualTo(3);
    assertThat(append(other, "log", "two", session, Long.MAX_VALUE)).isEqualTo(3);

    assertRefused("400 IdempotencyParameterMismatch", () -> append(s3, "log", "six", session, Long.MAX_VALUE));
    assertRefused("409 StaleSequence", () -> append(s3, "log", "one", session, 0));
    assertThat(text("log")).isEqualTo("onetwo");
  }

  @Test
  void theSdkAppendsOnlyAtTheObjectsSize() {
    put("log", "one");

    PutObjectResponse appended = appendAt(3);

    assertRefused("400 InvalidWriteOffset", () -> appendAt(3));
    assertThat(appended.size()).isEqualTo(6);
    assertThat(appended.eTag()).isEqualTo(get("log").response().eTag()).endsWith("-1\"");
    assertThat(text("log")).isEqualTo("onetwo");
  }

  @Test
  void malformedAndMisplacedHeadersChangeNothing() throws IOException {
    put("log", "old");

    for (RawRequest request : List.of(raw("?append").header("Flotilla-Session", session),
        raw("?append").header("Flotilla-Session", "1-1-1-1-1").header("Flotilla-Sequence", 1),
        raw("?append").header("Flotilla-Session", session).header("Flotilla-Sequence", "9223372036854775808"),
        raw("?append").header("x-amz-client-token", "x".repeat(65)),
        raw("").header("x-amz-write-offset-bytes", -1),
        raw("?renameObject").body(""))) {
      assertThat(request.send()).isEqualTo("400 InvalidArgument");
    }
    for (RawRequest request : List.of(raw("").header("Flotilla-Session", session).header("Flotilla-Sequence", 1),
        raw("").header("x-amz-rename-source", "a"),
        raw("").header("x-amz-copy-source", bucket + "/log").header("x-amz-write-offset-bytes", 3),
        raw("?append").header("x-amz-meta-colour", "red"),
        raw("/?snapshot").body("").header("x-amz-copy-source", bucket).header("x-amz-copy-source-if-match", "a"))) {
      assertThat(request.send()).isEqualTo("501 NotImplemented");
    }
    assertThat(keys()).map(this::text).containsExactly("old");
  }

  private RawRequest raw(String suffix) {
    return new RawRequest(cluster, "PUT", "/" + bucket + "/log" + suffix);
  }

  private PutObjectResponse appendAt(long offset) {
    return s3.putObject(request -> request.bucket(bucket).key("log").writeOffsetBytes(offset), RequestBody.fromString("two"));
  }
}
