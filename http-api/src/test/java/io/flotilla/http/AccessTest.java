package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The table in {@code access.csv}, and the rules for credentials. */
@Isolated("all servers of a JVM share the audit log")
class AccessTest {
  private static final Map<String, String> ROLES = Map.of("r", "{'read':['a/','tables/a/','s3://b/a/']}",
      "w", "{'write':['a/','tables/a/','s3://b/a/']}", "o", "{'operate':true}", "j", "{'jobs':true}",
      "J", "{'jobs':true,'write':['a/']}", "admin", "{'admin':true}");

  private record Row(String allowed, String method, String path, String body) {}

  private final TestServer server = new TestServer("flotilla { access = on, mapreduce.folders = [/jobs], http.cached-prefixes = [a, b] }");

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void eachRoleGetsTheAnswersOfTheTable() throws IOException {
    Map<String, String> tokens = new TreeMap<>(Map.of("-", ""));
    ROLES.forEach((role, permissions) -> tokens.put(role, add(role, permissions, "")));
    for (Row row : table()) {
      tokens.forEach((role, token) -> {
        boolean isAllowed = role.equals("admin") || row.allowed.contains(role);
        assertThat(send(token, row.method, row.path, row.body).statusCode()).as("%s as %s", row, role)
            .isIn(isAllowed ? List.of(200, 201, 202, 404, 503) : List.of(token.isEmpty() ? 401 : 403));
      });
    }
  }

  @Test
  void theTableHasEveryRoute() throws IOException {
    assertThat(table()).map(this::routeOf).containsAll(server.routes);
  }

  private Route routeOf(Row row) {
    return server.routes.stream().filter(route -> route.method().equals(row.method.replace("HEAD", "GET")))
        .filter(route -> route.template().matches(Target.parse(row.path).segments()))
        .max(Comparator.comparingLong(route -> route.template().words())).orElseThrow();
  }

  @Test
  void withoutTheNamesOnlyTheLocalTokenWorks() {
    assertThat(server.get("/readyz").statusCode()).isEqualTo(503);
    assertThat(status("unknown")).isEqualTo(503);
    assertThat(status(TestServer.LOCAL_TOKEN)).isEqualTo(200);
  }

  @Test
  void allInvalidTokensGetTheSameAnswerUntilThereAreTooMany() {
    String valid = add("valid", "{}", "");
    String expired = add("valid", "{}", "{'expires':'1s'}");
    String removed = add("removed", "{}", "");
    send(TestServer.LOCAL_TOKEN, "DELETE", "/v1/access/removed", "");
    add("removed", "{}", "");
    server.awaitAssert(() -> assertThat(status(expired)).isEqualTo(401));

    assertThat(send("", "GET", "/v1/session", "").headers().firstValue("WWW-Authenticate")).contains("Bearer realm=\"flotilla\"");
    assertThat(Stream.of("x y", valid + "0", expired, removed).map(token -> send(token, "GET", "/v1/session", ""))
        .map(answer -> answer.headers().firstValue("WWW-Authenticate").orElseThrow() + answer.body()).distinct()).hasSize(1);
    assertThat(IntStream.range(0, 6).map(_ -> status("guess"))).containsExactly(401, 401, 401, 401, 401, 429);
    assertThat(status(valid)).isEqualTo(200);
  }

  @Test
  void aLoginEndsWithItsTokenOrByLoggingOut() {
    String token = add("user", "{}", "");
    List<String> cookies = Stream.generate(() -> send(token, "POST", "/v1/session", "").headers().firstValue("Set-Cookie").orElseThrow()).limit(2).toList();
    Function<String, Integer> status = cookie -> send("", "GET", "/v1/session", "", "Cookie", cookie).statusCode();
    assertThat(cookies.getFirst()).contains("HttpOnly; SameSite=Strict").doesNotContain(token);

    send("", "DELETE", "/v1/session", "", "Cookie", cookies.getFirst());
    assertThat(cookies).map(status).containsExactly(401, 200);
    send(TestServer.LOCAL_TOKEN, "DELETE", "/v1/access/user/tokens/" + token.split("_", -1)[1], "");
    assertThat(cookies).map(status).containsOnly(401);
  }

  @Test
  void namesShareNeitherSessionsNorTheLeasesOfAUnit() {
    String session = UUID.randomUUID().toString();
    for (String name : List.of("a", "b")) {
      String token = add(name, "{'write':['{unit}%s']}".formatted(name), "");
      send(token, "PUT", "/v1/kv/%7Bunit%7D" + name, "", "Flotilla-Session", session, "Flotilla-Sequence", "0");
      assertThat(send(token, "PUT", "/v1/kv/%7Bunit%7D" + name + "?ttl=1s", "").statusCode()).isEqualTo(403);
      assertThat(send(token, "POST", "/v1/batch", "{'then':[{'op':'get','key':'c'}]}").body()).contains("/then/0");
    }
    assertThat(server.store.stamps()).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void theListOfRegistersHasOnlyThoseThatTheNameMayRead() {
    server.registers.reply = new RegisterReply.Listed(List.of("a/1", "b/1", "c/1"), List.of("n1"), 3);
    String token = add("ann", "{'read':['a/'],'write':['c/']}", "");
    assertThat(send(token, "GET", "/v1/registers", "").body().replace('"', '\''))
        .isEqualTo("{'names':['a/1','c/1'],'acceptors':['n1'],'epoch':3}");
  }

  @Test
  void aNewLeaseBelongsToTheCaller() {
    String token = add("ann", "{'write':['']}", "");
    send(token, "POST", "/v1/leases", "{'key':'a','ttl':'1s'}");
    send(token, "POST", "/v1/locks/a", "{'ttl':'1s'}");
    send(token, "PUT", "/v1/kv/a?ttl=1s", "");
    send(token, "POST", "/v1/batch", "{'then':[{'op':'put','key':'a','value':'','ttl':'1s'}]}");
    assertThat(server.store.requests()).hasSize(4).allSatisfy(request -> assertThat(request).asString().contains("owner=ann"));
  }

  @Test
  void otherWebsitesAreRefusedEvenWithoutAccessControl() throws IOException {
    try (TestServer open = new TestServer(""); Socket rebound = new Socket(InetAddress.getLoopbackAddress(), open.port())) {
      assertThat(Stream.of("Sec-Fetch-Site same-site", "Origin null", "Origin http://127.0.0.1:1", "Origin http://127.0.0.1:" + open.port(),
          "Sec-Fetch-Site same-origin").map(header -> open.send("POST", "/v1/kv/a/append", "x", header.split(" ")).statusCode()))
          .containsExactly(403, 403, 403, 200, 200);
      rebound.getOutputStream().write("GET /v1/kv/a HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      assertThat(rebound.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 403");
    }
  }

  @Test
  void theAuditLogHasChangesAndFirstRefusalsButNoToken() {
    List<String> tokens = new ArrayList<>();
    List<String> lines = auditOf(() -> {
      String token = add("user", "{'write':['']}", "");
      tokens.add(token);
      send(token, "PUT", "/v1/kv/a", "value");
      IntStream.range(0, 3).forEach(_ -> send(token, "DELETE", "/v1/access/user/tokens/" + token, ""));
    });

    assertThat(lines).hasSize(3).noneMatch(line -> line.contains(tokens.getFirst())).last().asString()
        .contains("\"address\":\"127.0.0.1\",\"name\":\"user\"", "\"status\":403");
  }

  @Test
  void aForbiddenLineOfAPipelineFailsAloneAndIsAudited() {
    String token = add("user", "{'write':['a/','{b}c'],'read':['r/']}", "");
    String session = UUID.randomUUID().toString();
    List<String> audited = auditOf(() -> assertThat(send(token, "POST", "/v1/pipeline", """
        {'op':'get','key':'r/1'}
        {'op':'get','key':'x'}
        {'op':'delete','key':'r/1'}
        {'op':'put','key':'{b}c','value':'','ttl':'1s'}
        {'op':'delete','key':'a/1','session':'%s','sequence':3}""".formatted(session)).body().lines())
        .map(line -> Json.parse(line.getBytes(StandardCharsets.UTF_8)).get("status").asInt())
        .containsExactly(404, 403, 403, 403, 200));
    send(token, "DELETE", "/v1/kv/a/1", "", "Flotilla-Session", session, "Flotilla-Sequence", "3");

    assertThat(audited).singleElement().asString().contains("\"request\":\"POST /v1/pipeline\",\"status\":403");
    assertThat(server.store.requests()).hasSize(3);
    assertThat(server.store.stamps()).hasSize(2).containsOnly(server.store.stamps().getLast());
  }

  private static List<String> auditOf(Runnable requests) {
    Logger audit = (Logger) LoggerFactory.getLogger("flotilla.audit");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    audit.addAppender(lines);
    audit.setLevel(Level.INFO);
    requests.run();
    audit.setLevel(null);
    audit.detachAppender(lines);
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private static List<Row> table() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/access.csv")).stream().filter(line -> !line.startsWith("#"))
        .map(line -> line.replace("LEASE_A", new LeaseId(Key.of("a/l"), 1, "w").toString()))
        .map(line -> line.replace("LEASE_B", new LeaseId(Key.of("b"), 1, "w").toString()))
        .map(line -> (line + "|").split(" *\\| *", -1)).map(cells -> new Row(cells[0], cells[1], cells[2], cells[3])).toList();
  }

  private String add(String name, String permissions, String token) {
    send(TestServer.LOCAL_TOKEN, "PUT", "/v1/access/" + name, permissions);
    return Json.parse(send(TestServer.LOCAL_TOKEN, "POST", "/v1/access/" + name + "/tokens", token).body().getBytes(StandardCharsets.UTF_8))
        .required("token").asText();
  }

  private int status(String token) {
    return send(token, "GET", "/v1/session", "").statusCode();
  }

  private HttpResponse<String> send(String token, String method, String path, String body, String... more) {
    List<String> headers = new ArrayList<>(List.of(more));
    headers.addAll(List.of("Content-Type", path.equals("/v1/pipeline") ? "application/jsonl" : "application/json"));
    headers.addAll(token.isEmpty() ? List.of() : List.of("Authorization", "Bearer " + token));
    return server.send(method, path, body.replace('\'', '"'), headers.toArray(String[]::new));
  }
}
