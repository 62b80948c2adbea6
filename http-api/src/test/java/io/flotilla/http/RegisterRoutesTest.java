package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The translation between HTTP and the requests and replies of registers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RegisterRoutesTest {
  private static final String SITE = "/v1/registers/site";

  private final TestServer server = new TestServer("");
  private final FakeRegisters registers = server.registers;

  @BeforeEach
  void reset() {
    registers.requests.clear();
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void aValueComesWithItsVersionAndIsNeverAPage() {
    registers.reply = new RegisterReply.Found("<html>".getBytes(StandardCharsets.UTF_8), 7);
    HttpResponse<String> answer = server.get("/v1/registers/a/b%2F%C3%A4+");

    assertThat(registers.requests).containsExactly(new RegisterRequest.Get("a/b/ä+"));
    assertThat(answer.body()).isEqualTo("<html>");
    assertThat(answer.headers().firstValue("Flotilla-Version")).contains("7");
    assertThat(answer.headers().firstValue("Content-Type")).contains("application/octet-stream");
    assertThat(answer.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
  }

  @Test
  void aWritePassesItsValueAndItsVersionOn() {
    registers.reply = new RegisterReply.Written(1);
    assertThat(server.send("PUT", SITE + "?version=0", "east").body()).isEqualTo("{\"version\":1}");
    registers.reply = new RegisterReply.Deleted(true);
    assertThat(server.send("DELETE", SITE + "?version=1", "").body()).isEqualTo("{\"deleted\":true}");
    registers.reply = new RegisterReply.Deleted(false);
    assertThat(server.send("DELETE", SITE, "").body()).isEqualTo("{\"deleted\":false}");

    assertThat(registers.requests).usingRecursiveFieldByFieldElementComparator().containsExactly(
        new RegisterRequest.Put("site", "east".getBytes(StandardCharsets.UTF_8), OptionalLong.of(0)),
        new RegisterRequest.Delete("site", OptionalLong.of(1)),
        new RegisterRequest.Delete("site", OptionalLong.empty()));
  }

  @Test
  void eachFailureHasItsStatusAndItsOutcome() {
    registers.reply = new RegisterReply.NotFound();
    assertProblem(server.get(SITE), 404, "does not exist");
    registers.reply = new RegisterReply.VersionMismatch(3);
    assertProblem(server.send("PUT", SITE + "?version=2", "x"), 412, "\"version\":3");
    registers.reply = new RegisterReply.OutcomeUnknown();
    assertProblem(server.send("PUT", SITE, "x"), 504, "\"outcome\":\"unknown\"");
    for (RegisterReply.Reason reason : RegisterReply.Reason.values()) {
      registers.reply = new RegisterReply.NotApplied(reason);
      assertProblem(server.send("PUT", SITE, "x"), 503, reason.message(), "\"outcome\":\"not-applied\"");
    }
  }

  @Test
  void theLimitsCountBytes() {
    registers.reply = new RegisterReply.Written(1);
    String longest = "/v1/registers/" + "%C3%A4".repeat(128);

    assertProblem(server.send("PUT", longest + "x", "x"), 400, "257 bytes");
    assertProblem(server.send("PUT", SITE, "ä".repeat(512) + "x"), 413, "1025 bytes");
    assertThat(registers.requests).isEmpty();
    assertThat(server.send("PUT", longest, "ä".repeat(512)).statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"PUT, /, 0 bytes", "PUT, /%FF, UTF-8", "PUT, /a?ttl=1s, ttl", "PUT, /a?lease=keep, lease",
      "PUT, /a?version=-1, version", "PUT, /a?version=, version", "DELETE, /a?version=x, version",
      "DELETE, /a?version=1&version=2, more than once", "GET, /a?consistency=stale, consistency", "GET, ?prefix=a, prefix"})
  void aBadTargetChangesNothing(String method, String target, String named) {
    assertProblem(server.send(method, "/v1/registers" + target, ""), 400, named);
    assertThat(registers.requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Flotilla-Session, 123e4567-e89b-12d3-a456-426614174000", "Flotilla-Sequence, 0", "If-Match, *", "If-None-Match, *"})
  void theHeadersOfKeysAreRefused(String header, String value) {
    for (String method : List.of("GET", "PUT", "DELETE")) {
      assertProblem(server.send(method, SITE, "", header, value), 400, header);
    }
    assertThat(registers.requests).isEmpty();
  }

  @Test
  void aBackupNamesRegistersAsLeftOutUnlessThereAreCertainlyNone() {
    assertThat(leftOutAfter(new RegisterReply.Listed(List.of("site"), List.of("n1"), 1))).contains("registers");
    assertThat(leftOutAfter(new RegisterReply.NotApplied(RegisterReply.Reason.NO_QUORUM))).contains("registers");
    assertThat(leftOutAfter(new RegisterReply.Listed(List.of(), List.of("n1"), 1))).isEmpty();
  }

  private Optional<String> leftOutAfter(RegisterReply listed) {
    registers.reply = listed;
    return server.send("HEAD", "/v1/backup", "").headers().firstValue("Flotilla-Left-Out");
  }

  private static void assertProblem(HttpResponse<String> answer, int status, String... texts) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains(texts);
  }
}
