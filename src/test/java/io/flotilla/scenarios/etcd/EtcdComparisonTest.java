package io.flotilla.scenarios.etcd;

import static io.flotilla.scenarios.etcd.Messages.base64;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.flotilla.etcd.wire.Method;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same requests to Flotilla and to a real etcd, by gRPC and by JSON, and compares each answer and each event.
 * {@code -Detcd.seeds=N} plays more seeds. Flotilla's keys spill to disk again and again.
 */
@Tag("slow")
@Tag("etcd")
class EtcdComparisonTest {
  private static final int REQUESTS = 1_000;
  private static final int MAX_WATCHERS = 8;

  @TempDir
  private static Path folder;
  @AutoClose
  private static RealEtcd etcd;
  @AutoClose
  private static EtcdCluster flotilla;
  private static JsonNode statusOfEmptyStore;

  @AutoClose
  private final GrpcClient theirGrpc = new GrpcClient(etcd.port);
  @AutoClose
  private final GrpcClient ourGrpc = new GrpcClient(flotilla.port("n1"));
  @AutoClose
  private final JsonClient theirJson = new JsonClient(etcd.url());
  @AutoClose
  private final JsonClient ourJson = new JsonClient(flotilla.url("n1"));
  private final Set<String> outcomes = new TreeSet<>();
  private long revision = 1;
  private long floor = -1;

  @BeforeAll
  static void start() throws Exception {
    etcd = new RealEtcd(folder);
    flotilla = EtcdCluster.start(folder.resolve("cluster"), 1, "flotilla.kv.records-in-memory=64 KiB");
    try (JsonClient client = new JsonClient(flotilla.url("n1"))) {
      statusOfEmptyStore = client.call(Method.STATUS, "{}");
    }
  }

  @Test
  void theSizesThatToolsDivideByAreAboveZeroInAnEmptyStore() {
    assertThat(List.of("dbSize", "dbSizeInUse", "dbSizeQuota"))
        .allSatisfy(field -> assertThat(statusOfEmptyStore.path(field).asLong()).as(field).isPositive());
  }

  @Test
  void anErrorInAJsonStreamHasTheFieldsOfEachVersionOfEtcd() {
    JsonNode ours = errorOfALateWatch(ourJson);

    assertThat(ours).isEqualTo(Messages.parse("""
        {"grpc_code":4,"code":4,"http_code":504,"http_status":"Gateway Timeout","message":"context deadline exceeded"}"""));
    assertThat(errorOfALateWatch(theirJson).fieldNames()).toIterable().isNotEmpty().allMatch(ours::has);
  }

  private static JsonNode errorOfALateWatch(JsonClient client) {
    String body = client.post(Method.WATCH.jsonPath(), "{'create_request':{'key':'YQ=='}}", "Grpc-Timeout", "1S").body();
    return Messages.parse(body.lines().toList().getLast()).path("error");
  }

  @Test
  void randomRequestsGetTheSameAnswersAndEvents() {
    for (long seed = 1; seed <= Long.getLong("etcd.seeds", 3); seed++) {
      play(new RandomRequests(seed), seed);
    }

    assertThat(outcomes).map(outcome -> outcome.replace("etcdserver: ", ""))
        .contains("RANGE more", "TXN succeeded", "TXN", "DELETE_RANGE deleted",
        "events", "compacted watcher", "key is not provided", "key not found", "value is provided", "lease is provided",
        "duplicate key given in txn request", "too many operations in txn request",
        "mvcc: required revision has been compacted",
        "mvcc: required revision is a future revision", "requested lease not found", "lease already exists",
        "too large lease TTL");
  }

  private void play(RandomRequests random, long seed) {
    WatchTranscript theirs = new WatchTranscript(theirGrpc);
    WatchTranscript ours = new WatchTranscript(ourGrpc);
    String everything = "{'create_request':{'key':'AA==','range_end':'AA==','prev_kv':true}}";
    assertThat(ours.ask(everything)).isEqualTo(theirs.ask(everything));
    for (int step = 0; step < REQUESTS; step++) {
      RandomRequests.Request request = random.next(revision);
      boolean changesWatchers = random.oneIn(25);
      if (changesWatchers || request.method() == Method.COMPACT) {
        compareEvents(ours, theirs, seed);
      }
      if (changesWatchers) {
        List<Long> ids = ours.openIds();
        String change = ids.size() < MAX_WATCHERS
            ? random.watch(revision, floor)
            : cancellationOf(random.anyOf(ids.subList(1, ids.size())));
        assertThat(ours.ask(change)).as("seed %d: %s", seed, change).isEqualTo(theirs.ask(change));
        compareEvents(ours, theirs, seed);
      }
      if (request.method() == Method.COMPACT) {
        // etcd catches up with a new watcher within 100 ms, and ends it if a compaction comes first. Only an event
        // proves that it has.
        ours.silentIds().forEach(id -> assertThat(ours.ask(cancellationOf(id))).isEqualTo(theirs.ask(cancellationOf(id))));
      }
      JsonNode _ = compare(request.method(), request.json(), random.oneIn(3));
    }
    compareEvents(ours, theirs, seed);
    ours.close();
    theirs.close();
  }

  private static String cancellationOf(long id) {
    return "{'cancel_request':{'watch_id':%d}}".formatted(id);
  }

  /** etcd keeps the id of a compacted watcher until its client cancels it. */
  private void compareEvents(WatchTranscript ours, WatchTranscript theirs, long seed) {
    ours.readUpTo(revision);
    theirs.catchUpWith(ours);
    SortedMap<Long, List<JsonNode>> events = ours.takeReceived();
    assertThat(events).as("the events of seed %d up to revision %d", seed, revision).isEqualTo(theirs.takeReceived());
    events.forEach((id, items) -> {
      boolean isCompacted = items.getLast().has("compact_revision");
      outcomes.add(isCompacted ? "compacted watcher" : "events");
      if (isCompacted) {
        theirs.ask(cancellationOf(id));
      }
    });
  }

  @Test
  void locksAndElectionsGetTheSameAnswers() {
    String name = base64("queue");
    compare(Method.LEASE_GRANT, "{'ID':255,'TTL':3600}", false);
    for (boolean inJson : List.of(false, true)) {
      String key = compare(Method.LOCK, "{'name':'%s','lease':255}".formatted(name), inJson).path("key").asText();
      compare(Method.LOCK, "{'name':'%s','lease':255}".formatted(name), inJson);
      compare(Method.UNLOCK, "{'key':'%s'}".formatted(key), inJson);
      compare(Method.LEADER, "{'name':'%s'}".formatted(name), inJson);
      JsonNode leader = compare(Method.CAMPAIGN, "{'name':'%s','lease':255,'value':'MQ=='}".formatted(name), inJson)
          .path("leader");
      compare(Method.PROCLAIM, "{'leader':%s,'value':'Mg=='}".formatted(leader), inJson);
      compare(Method.LEADER, "{'name':'%s'}".formatted(name), inJson);
      compare(Method.RESIGN, "{'leader':%s}".formatted(leader), inJson);
      compare(Method.PROCLAIM, "{'leader':%s,'value':'Mw=='}".formatted(leader), inJson);
      compare(Method.RESIGN, "{}", inJson);
      compare(Method.ALARM, "{}", inJson);
      compare(Method.AUTHENTICATE, "{'name':'a','password':'b'}", inJson);
    }
    compare(Method.LEASE_REVOKE, "{'ID':255}", false);

    assertThat(outcomes).contains("LOCK", "CAMPAIGN", "election: no leader", "election: not leader",
        "etcdserver: authentication is not enabled");
  }

  @Test
  void requestsThatAreTooLargeGetTheSameErrors() {
    for (int valueBytes : List.of(1_600_000, 2_200_000)) {
      compare(Method.PUT, "{'key':'YQ==','value':'%s'}".formatted(base64("v".repeat(valueBytes))), false);
    }

    assertThat(outcomes).containsExactly("etcdserver: request is too large",
        "grpc: received message larger than max (2200008 vs. 2097152)");
  }

  private JsonNode compare(Method method, String json, boolean inJson) {
    JsonNode theirs = withoutChance(method, inJson ? theirJson.call(method, json) : first(theirGrpc, method, json));
    if (theirs.path("status").asInt() == 412) {
      ((ObjectNode) theirs).put("status", 400); // As since etcd 3.5.
    }
    JsonNode ours = withoutChance(method, inJson ? ourJson.call(method, json) : first(ourGrpc, method, json));
    assertThat(ours).as("at revision %d, %s %s", revision, method, json).isEqualTo(theirs);
    revision = Math.max(revision, ours.path("header").path("revision").asLong());
    floor = method == Method.COMPACT && ours.has("header")
        ? Messages.parse(json.replace('\'', '"')).path("revision").asLong()
        : floor;
    outcomes.add(ours.has("message") ? ours.path("message").asText()
        : method + Stream.of("more", "succeeded", "deleted").filter(ours::has).map(field -> " " + field)
            .collect(Collectors.joining()));
    return ours;
  }

  private static JsonNode first(GrpcClient client, Method method, String json) {
    GrpcClient.OpenCall call = client.open(method).send(json);
    JsonNode response = call.next();
    call.cancel();
    return response;
  }

  /** Removes what depends on the clock, and sorts what etcd keeps in hash tables. */
  private static JsonNode withoutChance(Method method, JsonNode response) {
    if (method == Method.LEASE_TIME_TO_LIVE && response.has("grantedTTL")) {
      ((ObjectNode) response).put("TTL", Math.round(response.path("TTL").asDouble() / 3_600));
    }
    ((ObjectNode) response).remove("error"); // Some builds of etcd repeat the message there.
    if (method == Method.ALARM) {
      ((ObjectNode) response).remove("header"); // Not all versions of etcd set it.
    }
    for (String field : List.of("keys", "leases")) {
      if (response.get(field) instanceof ArrayNode list) {
        List<JsonNode> sorted = list.valueStream().sorted(Comparator.comparing(JsonNode::toString)).toList();
        list.removeAll().addAll(sorted);
      }
    }
    return response;
  }
}
