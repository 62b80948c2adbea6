package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.ClusterAdmin.Readiness;
import io.flotilla.cluster.host.ClusterIdentity;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The REST API for operators. */
class ClusterRoutesTest {
  private static TestServer server;

  @BeforeAll
  static void start() {
    server = new TestServer("");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void reset() {
    server.reset();
  }

  @Test
  void clusterListsNodesAndGroups() {
    assertThat(server.get("/v1/cluster").body())
        .startsWith("{\"nodes\":[{\"id\":\"n1\",\"address\":\"127.0.0.1:7001\",\"http\":\"http://127.0.0.1:8080\",\"state\":\"up\","
            + "\"groups\":[\"g1\",\"meta\"],\"shards\":16,\"neededBy\":[],\"zone\":\"a\","
            + "\"conditions\":[{\"kind\":\"full_disk\",\"text\":\"the disk is full\",\"group\":null}]}")
        .contains("\"http\":null,\"state\":\"unreachable\"", "\"groups\":[{\"id\":\"g1\"");
  }

  @Test
  void theRemovalOfDataMustBeAskedForAndCarriesItsNumber() {
    assertThat(server.send("DELETE", "/v1/groups/zk_1?deleteData=yes", "").statusCode()).isEqualTo(400);
    assertThat(server.send("DELETE", "/v1/groups/zk_1", "", "Flotilla-As-Of", "-1").statusCode()).isEqualTo(400);
    server.send("DELETE", "/v1/groups/zk_1?deleteData=false", "");
    server.send("DELETE", "/v1/groups/zk_1?deleteData=true", "", "Flotilla-As-Of", "57");
    assertThat(server.cluster.changes()).containsExactly("remove zk_1", "as of 57", "delete zk_1");
  }

  @Test
  void aRefusedNodeShowsItsClusterButServesNoKeys() {
    server.cluster.identity = new ClusterIdentity(Optional.of(new ClusterId(0xab)), false, true, Set.of(), Set.of(), Set.of(), Set.of(),
        List.of("n1 was removed"));
    try {
      assertThat(server.get("/v1/cluster").body()).endsWith("\"id\":\"00000000000000ab\"}");
      assertThat(server.get("/v1/kv/key?consistency=stale").statusCode()).isEqualTo(503);
      assertThat(server.get("/v1/kv/key").body()).contains("n1 was removed", "not-applied");
    } finally {
      server.cluster.identity = ClusterIdentity.UNKNOWN;
    }
  }

  @Test
  void groupsListTheirReplicas() {
    assertThat(server.get("/v1/groups").body()).startsWith("{\"groups\":[{\"id\":\"g1\",\"leader\":\"n2\",\"term\":3,"
        + "\"voters\":[\"n1\",\"n2\"],\"learners\":[\"n3\"],\"replicas\":[{\"node\":\"n1\",\"role\":\"follower\",\"term\":3,"
        + "\"commitIndex\":10,\"lastApplied\":9,\"lastIndex\":11,\"snapshotIndex\":5,\"memoryBytes\":700,\"diskBytes\":9000}],"
        + "\"pinned\":true,\"kind\":\"kv\"}");
  }

  @Test
  void aSingleGroupCanBeRequested() {
    assertThat(server.get("/v1/groups/meta").body()).startsWith("{\"id\":\"meta\",\"leader\":null,\"term\":1,");
    HttpResponse<String> unknown = server.get("/v1/groups/g7");
    assertThat(unknown.statusCode()).isEqualTo(404);
    assertThat(unknown.body()).contains("'g7'", "[g1, meta]");
  }

  @Test
  void aNodeThatDoesNotKnowTheGroupsYetAnswers503() {
    server.cluster.knowNoGroups();
    HttpResponse<String> answer = server.get("/v1/groups/g1");
    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.headers().firstValue("Retry-After")).contains("1");
    assertThat(answer.body()).contains("'g1'", "has not received");
  }

  static Stream<Arguments> changes() {
    return Stream.of(
        Arguments.of("POST", "/v1/groups", "{\"id\":\"g2\",\"replicas\":[\"n3\",\"n1\"]}", 201, "add g2 [n1, n3]"),
        Arguments.of("POST", "/v1/groups", "{\"id\":\"g2\"}", 201, "add g2 []"),
        Arguments.of("DELETE", "/v1/groups/g2", "", 200, "remove g2"),
        Arguments.of("POST", "/v1/groups/g1/leader", "{\"node\":\"n3\"}", 200, "transfer g1 to n3"),
        Arguments.of("POST", "/v1/nodes/n3/repair", "", 200, "repair n3"),
        Arguments.of("PUT", "/v1/groups/g1/members", "{\"voters\":[\"n1\",\"n2\"],\"learners\":[\"n3\"]}", 200,
            "members g1 [n1, n2] [n3]"));
  }

  @ParameterizedTest(name = "{0} {1} {2}: {4}")
  @MethodSource("changes")
  void changesArePassedToTheCluster(String method, String path, String body, int status, String change) {
    HttpResponse<String> response = server.send(method, path, body, "Content-Type", "application/json");

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
    assertThat(server.cluster.changes()).containsExactly(change);
  }

  static Stream<Arguments> replies() {
    return Stream.of(
        Arguments.of(new AdminReply.NotFound("no g7"), 404, "not-applied"),
        Arguments.of(new AdminReply.Conflict("busy"), 409, "not-applied"),
        Arguments.of(new AdminReply.Invalid("bad name"), 400, "not-applied"),
        Arguments.of(new AdminReply.Unavailable("no leader"), 503, "not-applied"),
        Arguments.of(new AdminReply.OutcomeUnknown("slow"), 504, "unknown"));
  }

  @ParameterizedTest(name = "{0} is {1} {2}")
  @MethodSource("replies")
  void eachErrorHasItsOwnStatus(AdminReply reply, int status, String outcome) {
    server.cluster.answerWith(reply);
    HttpResponse<String> response = server.send("DELETE", "/v1/groups/g1", "");

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains("\"outcome\":\"" + outcome + '"');
    assertThat(response.headers().firstValue("Retry-After").isPresent()).isEqualTo(status == 503);
  }

  @Test
  void aSlowChangeIsAcceptedAndSaysWhereToWatchIt() {
    server.cluster.answerWith(new AdminReply.InProgress("g1 has 3 shards left", "groups/g1"));

    HttpResponse<String> response = server.send("DELETE", "/v1/groups/g1", "");

    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(response.headers().firstValue("Location")).contains("/v1/groups/g1");
    assertThat(response.body()).contains("3 shards left");
  }

  /** The server's {@code meta} has no leader, so valid requests end with 503. */
  @ParameterizedTest(name = "{0} {1} {2}: {3}")
  @CsvSource(delimiter = '|', textBlock = """
      GET    | /v1/nodes                   | ''                | 503 | no leader
      POST   | /v1/nodes/n1/drain?wait=0s  | ''                | 503 | no leader
      POST   | /v1/nodes/n1/drain?wait=51s | ''                | 400 | from 0s to 50s
      POST   | /v1/nodes/..%2Fn1/resume    | ''                | 400 | lower-case letters
      POST   | /v1/nodes/n1/pause          | {"for":"2h"}      | 503 | no leader
      POST   | /v1/nodes/n1/pause          | {"for":"soon"}    | 400 | from 1s to 30d
      POST   | /v1/nodes/n1/pause          | {}                | 400 | /for: missing
      PUT    | /v1/balance                 | {"enabled":"yes"} | 400 | true or false
      GET    | /v1/shards?number=-1        | ''                | 400 | number
      POST   | /v1/shards/s1/split         | ''                | 503 | no leader
      POST   | /v1/shards/s1/split         | {"at":""}         | 400 | /at
      POST   | /v1/shards/s1/move          | {"to":"g2"}       | 400 | unknown field
      DELETE | /v1/moves/first             | ''                | 400 | move
      """)
  void requestsAboutPlacementAreChecked(String method, String path, String body, int status, String detail) {
    HttpResponse<String> response = server.send(method, path, body, "Content-Type", "application/json");

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(detail, "not-applied");
  }

  @Test
  void livezDoesNotDependOnTheGroups() {
    server.cluster.be(new Readiness(List.of("g1: its replica on this node knows no leader")));
    assertThat(server.get("/livez").statusCode()).isEqualTo(200);
  }

  @Test
  void aNodeThatLacksOnlySomeLeadersGetsTrafficButIsNotReady() {
    server.cluster.be(new Readiness(List.of("g1: why"), List.of("g1"), true, List.of(), false));
    assertThat(server.get("/readyz/traffic").statusCode()).isEqualTo(200);
    assertThat(server.get("/readyz").statusCode()).isEqualTo(503);

    server.cluster.be(new Readiness(List.of("g1: why", "meta: why"), List.of("g1", "meta")));
    assertThat(server.get("/readyz/traffic").body()).contains("503", "meta: why");
  }

  @Test
  void readyzSaysInFieldsThatWaitingDoesNotHelp() {
    server.cluster.be(new Readiness(List.of("g1: why"), List.of(), false, List.of("g1"), false));
    assertThat(server.get("/readyz").body()).contains("\"groupsToRepair\":[\"g1\"]", "\"removed\":false");

    server.cluster.be(new Readiness(List.of("why"), List.of(), false, List.of(), true));
    assertThat(server.get("/readyz").body()).contains("\"groupsToRepair\":[]", "\"removed\":true");
  }

  @Test
  void anUnknownPathHasItsFieldAndThePrefixThatReleasedClientsRead() {
    assertThat(server.get("/v1/nothing").body()).contains("\"missing\":\"route\"", "\"detail\":\"path:");
  }

  @Test
  void readyzContainsTheReasons() {
    assertThat(server.get("/readyz").statusCode()).isEqualTo(200);
    server.cluster.be(new Readiness(List.of("g1: why", "meta: why"), List.of("g1")));
    HttpResponse<String> response = server.get("/readyz");

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("\"reasons\":[\"g1: why\",\"meta: why\"]", "\"groupsWithoutLeader\":[\"g1\"]");
    assertThat(response.headers().firstValue("Retry-After")).isPresent();
  }

  @Test
  void metricsCountRequestsByRouteAndStatus() {
    server.get("/v1/kv/absent");
    HttpResponse<String> response = server.get("/metrics");

    assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/plain; version=0.0.4");
    assertThat(response.body())
        .contains("flotilla_http_requests_seconds_count{method=\"GET\",route=\"/v1/kv/{key}\",status=\"404\"}")
        .contains("flotilla_raft_term{group=\"g1\"} 3.0")
        .contains("flotilla_http_connections", "jvm_memory_used_bytes", "flotilla_build_info")
        .contains("version=\"" + BuildInfo.version() + '"').doesNotContain("development");
  }
}
