package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Attempts of one call, as AWS's SDKs mark them. The first one arrives last, as from a node that has stalled. */
abstract class RetryCases extends BucketFixture {
  private final UUID call = UUID.randomUUID();

  RetryCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void aLateAttemptLeavesANewerObject() throws IOException {
    put("source", "copied");
    List<RawRequest> changes = List.of(request("DELETE", "/a"), request("PUT", "/a"),
        request("PUT", "/a").body("").header("x-amz-copy-source", bucket + "/source"),
        request("POST", "?delete").body("<Delete><Object><Key>a</Key></Object></Delete>"));

    for (RawRequest change : changes) {
      change.header("amz-sdk-invocation-id", UUID.randomUUID());
      assertThat(change.header("amz-sdk-request", "ttl=20270101T000000Z; attempt=2; max=3").send()).startsWith("HTTP/1.1 20");
      put("a", "newer");
      change.header("amz-sdk-request", "attempt=1; max=3").send();
      assertThat(text("a")).isEqualTo("newer");
    }
  }

  @Test
  void aRetryFindsItsOwnSuccess() throws IOException {
    String id = beginUpload("a");
    assertThat(attempt(1, "/a?uploadId=" + id)).startsWith("HTTP/1.1 204");
    assertThat(attempt(2, "/a?uploadId=" + id)).startsWith("HTTP/1.1 204");

    assertThat(attempt(1, "")).startsWith("HTTP/1.1 204");
    assertThat(attempt(2, "")).startsWith("HTTP/1.1 204");
    createBucket();
    assertThat(attempt(3, "")).startsWith("HTTP/1.1 204");
    assertThat(keys()).isEmpty();
  }

  @Test
  void theRetryOfAConditionalWriteDoesNotFailOnItsFirstAttempt() throws IOException {
    RawRequest lock = request("PUT", "/lock").body("mine").header("If-None-Match", "*").header("amz-sdk-invocation-id", call);
    assertThat(lock.header("amz-sdk-request", "attempt=1").send()).startsWith("HTTP/1.1 200");

    assertThat(lock.header("amz-sdk-request", "attempt=2").send()).startsWith("HTTP/1.1 200");
    assertThat(lock.header("amz-sdk-invocation-id", UUID.randomUUID()).send()).isEqualTo("412 PreconditionFailed");
  }

  private String attempt(int number, String afterBucket) throws IOException {
    return request("DELETE", afterBucket).header("amz-sdk-invocation-id", call).header("amz-sdk-request", "attempt=" + number).send();
  }
}
