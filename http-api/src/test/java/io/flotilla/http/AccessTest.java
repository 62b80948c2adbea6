package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The table in {@code access.csv}, and the rules for credentials. */
@Isolated("all servers of a JVM share the audit log")
class AccessTest {
  private static final Map<String, String> ROLES = Map.of("r", "{'read':['a/','tables/a/','s3://b/a/']}",
      "w", "{'write':['a/','tables/a/','s3://b/a/']}", "o", "{'operate':true}", "j", "{'jobs':true}",
      "J", "{'jobs':true,'write':['a/']}", "admin", "{'admin':true}");

  private record Row(String allowed, String method, String path, String body) {}

  private TestServer server = start("access = on");

  private static TestServer start(String settings) {
    return new TestServer("flotilla { mapreduce.folders = [/jobs], http.cached-prefixes = [a, b], %s }".formatted(settings));
  }

  private void restartWith(String settings) {
    server.close();
    server = start(settings);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"access = on", "access = auto"})
  void eachRoleGetsTheAnswersOfTheTable(String settings) throws IOException {
    restartWith(settings);
    Map<String, String> tokens = new TreeMap<>(settings.endsWith("on") ? Map.of("-", "") : Map.of());
    ROLES.forEach((role, permissions) -> tokens.put(role, add(role, permissions, "")));
    for (Row row : table()) {
      tokens.forEach((role, token) -> {
        boolean isAllowed = role.equals("admin") || row.allowed.contains(role);
        assertThat(send(token, row.method, row.path, row.body).statusCode()).as("%s as %s", row, role)
            .isIn(isAllowed ? List.of(200, 201, 202, 404, 503) : List.of(token.isEmpty() ? 401 : 403));
      });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"access = auto", "access = off"})
  void withoutAccessControlACallerWithoutATokenIsAnOrdinaryUser(String settings) throws IOException {
    restartWith(settings);
    String ordinary = add("ordinary", "{'write':['','etcd://'],'operate':true,'jobs':true}", "");
    for (Row row : table()) {
      boolean needsToken = row.body.contains("/jobs") || row.path.equals("/v1/files/damaged")
          || (row.method.equals("POST") && row.path.startsWith("/v1/session"));
      boolean isRefused = needsToken || send(ordinary, row.method, row.path, row.body).statusCode() == 403;
      assertThat(send("", row.method, row.path, row.body).statusCode()).as("%s", row)
          .isIn(isRefused ? List.of(401) : List.of(200, 201, 202, 404, 503));
    }
    assertThat(send("", "GET", "/v1/zookeeper/data", "").body()).contains("admin", "access-token", "Authorization: Bearer");
    assertThat(status("flotilla_unknown")).isEqualTo(401);
  }

  @Test
  void anInsecureNodeAllowsEverythingButObeysAToken() {
    restartWith("insecure = on");
    String reader = add("reader", "{'read':['config/']}", "");

    assertThat(send("", "GET", "/v1/access", "").statusCode()).isEqualTo(200);
    assertThat(send(reader, "PUT", "/v1/kv/orders/1", "").statusCode()).isEqualTo(403);
  }

  @ParameterizedTest
  @CsvSource({"kv:in/, 200", "/jobs/in, 401", "s3://b/in, 401"})
  void aCallerWithoutATokenSeesAndCancelsOnlyJobsOnKeys(String input, int status) {
    restartWith("access = auto");
    JobStatus job = FakeJobs.running("job-1", new JobSpec("sort", List.of(input), "kv:out/", 1, new TreeMap<>(), Optional.empty()));

    server.jobs.answerWith(new JobReply.Listed(List.of(job)));
    assertThat(send("", "GET", "/v1/mapreduce/jobs", "").body().contains("job-1")).isEqualTo(status == 200);
    server.jobs.answerWith(new JobReply.Found(job));
    assertThat(Stream.of("GET", "DELETE")).map(method -> send("", method, "/v1/mapreduce/jobs/job-1", "").statusCode())
        .containsOnly(status);
  }

  /** Otherwise a retry at a node whose token the command line lacks would be applied again. */
  @Test
  void withoutAccessControlTheLocalTokenSharesSessionsWithCallersWithoutAToken() {
    restartWith("access = auto");
    String session = UUID.randomUUID().toString();
    for (String token : List.of("", TestServer.LOCAL_TOKEN)) {
      send(token, "PUT", "/v1/kv/a", "", "Flotilla-Session", session, "Flotilla-Sequence", "0");
    }
    assertThat(server.store.stamps()).hasSize(2).containsOnly(server.store.stamps().getFirst());
  }

  @Test
  void aLinkLogsOneBrowserIn() {
    restartWith("access = auto");
    send(TestServer.LOCAL_TOKEN, "GET", "/v1/access", ""); // This server reads the users only on request.
    String once = Json.parse(send(TestServer.LOCAL_TOKEN, "POST", "/v1/session/links", "").body().getBytes(StandardCharsets.UTF_8))
        .required("token").asString();
    String cookie = send(once, "POST", "/v1/session", "").headers().firstValue("Set-Cookie").orElseThrow();

    assertThat(send(once, "POST", "/v1/session", "").statusCode()).isEqualTo(401);
    assertThat(send("", "GET", "/v1/access", "", "Cookie", cookie).statusCode()).isEqualTo(200);
    assertThat(send("", "POST", "/v1/session/links", "", "Cookie", cookie).statusCode()).isEqualTo(400);
    send("", "DELETE", "/v1/session", "", "Cookie", cookie);
    assertThat(Stream.of("/v1/access", "/v1/cluster")).map(path -> send("", "GET", path, "", "Cookie", cookie).statusCode())
        .containsExactly(401, 200);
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
  void otherWebsitesAreRefusedEvenWithoutAccessControl() {
    try (TestServer open = new TestServer("")) {
      assertThat(Stream.of("Sec-Fetch-Site same-site", "Origin null", "Origin http://127.0.0.1:1", "Origin http://127.0.0.1:" + open.port(),
          "Sec-Fetch-Site same-origin").map(header -> open.send("POST", "/v1/kv/a/append", "x", header.split(" ")).statusCode()))
          .containsExactly(403, 403, 403, 200, 200);
    }
  }

  @ParameterizedTest
  @CsvSource({"evil.example, 403", "127.0.0.1.evil.example, 403", "localhost:8080, 200", "10.0.0.1, 200", "[::1]:80, 200",
      "Proxy.example:443, 200", "store, 200"})
  void withoutAccessControlOnlyKnownHostsAreServed(String host, int status) throws IOException {
    restartWith("insecure = on, http { advertised-url = \"https://proxy.example\", allowed-hosts = [store] }");
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.getOutputStream().write("GET /v1/cluster HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n".formatted(host)
          .getBytes(StandardCharsets.UTF_8));
      assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 " + status);
    }
  }

  @Test
  void changesAreAuditedWithoutAccessControlToo() {
    restartWith("access = auto");
    List<String> lines = auditOf(() -> {
      send("", "PUT", "/v1/kv/a", "value");
      send("", "POST", "/v1/nodes/n1/drain", "");
      send(TestServer.LOCAL_TOKEN, "PUT", "/v1/access/ann", "{}");
    });

    assertThat(lines).satisfiesExactly(line -> assertThat(line).contains("\"token\":\"\"", "POST /v1/nodes/n1/drain"),
        line -> assertThat(line).contains("\"token\":\"local\"", "PUT /v1/access/ann"));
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
        .required("token").asString();
  }

  private int status(String token) {
    return send(token, "GET", "/v1/session", "").statusCode();
  }

  private HttpResponse<String> send(String token, String method, String path, String body, String... more) {
    List<String> headers = new ArrayList<>(List.of(more));
    headers.addAll(List.of("Content-Type", path.equals("/v1/pipeline") ? "application/jsonl" : "application/json"));
    headers.addAll(token.isEmpty() ? List.of() : List.of("Authorization", "Bearer " + token));
    return server.sendAsIs(method, path, body.replace('\'', '"'), headers.toArray(String[]::new));
  }
}
