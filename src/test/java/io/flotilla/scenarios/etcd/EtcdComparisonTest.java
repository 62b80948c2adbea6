package io.flotilla.scenarios.etcd;

import static io.flotilla.scenarios.etcd.Messages.base64;
import static io.flotilla.scenarios.etcd.WatchComparison.cancellationOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.wire.Method;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the same requests to a follower of Flotilla and to a real etcd, by gRPC and by JSON, and compares each answer and each event.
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
  private static boolean refusesNegativeStarts;

  private final String follower = flotilla.nodes().follower(EtcdGroup.ID);
  @AutoClose
  private final GrpcClient theirGrpc = new GrpcClient(etcd.port);
  @AutoClose
  private final GrpcClient ourGrpc = new GrpcClient(flotilla.port(follower));
  @AutoClose
  private final JsonClient theirJson = new JsonClient(etcd.url());
  @AutoClose
  private final JsonClient ourJson = new JsonClient(flotilla.url(follower));
  private final Set<String> outcomes = new TreeSet<>();
  private long revision = 1;
  private long floor = -1;
  private long nextBriefId = WatchTranscript.FIRST_BRIEF_ID;

  @BeforeAll
  static void start() throws Exception {
    etcd = new RealEtcd(folder);
    flotilla = EtcdCluster.start(folder.resolve("cluster"), 3, "flotilla.kv.records-in-memory=64 KiB");
    try (JsonClient client = new JsonClient(flotilla.url("n1"))) {
      statusOfEmptyStore = client.call(Method.STATUS, "{}");
    }
    try (GrpcClient client = new GrpcClient(etcd.port)) {
      refusesNegativeStarts = client.call(Method.WATCH, "{'create_request':{'start_revision':-2}}").has("canceled");
    }
  }

  @Test
  void theSizesThatToolsDivideByAreAboveZeroInAnEmptyStore() {
    assertThat(List.of("dbSize", "dbSizeInUse", "dbSizeQuota"))
        .allSatisfy(field -> assertThat(statusOfEmptyStore.path(field).asLong()).as(field).isPositive());
  }

  @Test
  void anErrorInAJsonStreamHasTheFieldsOfEachVersionOfEtcd() {
    String creation = "{'create_request':{'key':'YQ=='}}";

    JsonNode ours = errorOfALateWatch(ourJson, creation);

    assertThat(ours).isEqualTo(Messages.parse("""
        {"grpc_code":4,"code":4,"http_code":504,"http_status":"Gateway Timeout","message":"context deadline exceeded"}"""));
    assertThat(errorOfALateWatch(theirJson, creation).propertyNames()).isNotEmpty().allMatch(ours::has);
  }

  private static JsonNode errorOfALateWatch(JsonClient client, String requests) {
    String body = client.post(Method.WATCH.jsonPath(), requests, "Grpc-Timeout", "1S").body();
    return Messages.parse(body.lines().reduce("{}", (_, later) -> later)).path("error");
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
        "too large lease TTL", "created watcher", "cancelled watcher", "reached start", "unreached start",
        "mvcc: watcher range is empty", "mvcc: duplicate watch ID provided on the WatchStream");
  }

  private void play(RandomRequests random, long seed) {
    try (WatchComparison watchers = openWatchers("seed " + seed, "'key':'AA==','range_end':'AA==','prev_kv':true")) {
      for (int step = 0; step < REQUESTS; step++) {
        if (random.oneIn(10)) {
          watchers.compareEvents(revision);
          changeWatchers(watchers, random);
          watchers.compareEvents(revision);
        }
        RandomRequests.Request request = random.next(revision);
        if (request.method() == Method.COMPACT) {
          watchers.compareEvents(revision);
          watchers.cancelSilentWatchers();
        }
        JsonNode _ = compare(request.method(), request.json(), random.oneIn(3));
      }
      watchers.compareEvents(revision);
    }
  }

  /** Its first watcher has these fields, and the id 0. */
  private WatchComparison openWatchers(String name, String fields) {
    WatchComparison watchers = new WatchComparison(ourGrpc, theirGrpc, outcomes, name);
    revision = watchers.compareAnswers("{'create_request':{%s}}".formatted(fields)).path("header").path("revision").asLong();
    return watchers;
  }

  private void changeWatchers(WatchComparison watchers, RandomRequests random) {
    List<Long> ids = watchers.laterIds();
    if (ids.size() >= MAX_WATCHERS) {
      String cancellation = cancellationOf(random.anyOf(ids));
      watchers.compareAnswers(cancellation, random.oneIn(3) ? cancellation : "{}");
    } else if (random.oneIn(6)) {
      watchers.compareAnswers(cancellationOf(random.chosenWatchId()));
    } else if (random.oneIn(5)) {
      watchBriefly(watchers, random);
    } else {
      watch(watchers, random);
    }
  }

  /** A watcher in the future holds up progress. So the store reaches its start, or the watcher is cancelled. */
  private void watch(WatchComparison watchers, RandomRequests random) {
    long start = startOfWatcher(random);
    JsonNode answer = watchers.compareAnswers(random.watch(start, random.oneIn(2) ? 0 : random.chosenWatchId()));
    boolean isInTheFuture = !answer.has("canceled") && start > revision + 1;
    if (isInTheFuture) {
      write(random, 4);
      boolean isReached = start <= revision + 1;
      outcomes.add(isReached ? "reached start" : "unreached start");
      watchers.compareAnswers(isReached ? "{}" : cancellationOf(answer.path("watch_id").asLong()));
    }
  }

  /** The cancellation comes right after the creation, or right after some writes. */
  private void watchBriefly(WatchComparison watchers, RandomRequests random) {
    long id = nextBriefId++;
    String creation = random.watch(startOfWatcher(random), id);
    if (random.oneIn(2)) {
      watchers.compareAnswers(creation, cancellationOf(id));
    } else {
      watchers.compareAnswers(creation);
      write(random, 2);
      watchers.compareAnswers(cancellationOf(id));
    }
  }

  /**
   * Two cases are left out. At the floor itself, etcd lacks previous values, which Flotilla has. And etcd's versions
   * agree on a negative start only after a compaction, and only before 3.4.38, 3.5.24 and 3.6.6.
   */
  private long startOfWatcher(RandomRequests random) {
    long start = random.watchStart(revision);
    boolean differs = start == floor || (start < 0 && (floor < 1 || refusesNegativeStarts));
    return differs ? 0 : start;
  }

  private void write(RandomRequests random, int puts) {
    Stream.generate(random::put).limit(puts).forEach(put -> compare(Method.PUT, put, false));
  }

  @Test
  void progressHasTheRevisionOfTheLastWrite() {
    try (WatchComparison watchers = openWatchers("progress", "'key':'%s'".formatted(base64("never written")))) {
      for (int round = 0; round < 50; round++) {
        compare(Method.PUT, "{'key':'YQ=='}", false);
        watchers.compareProgress();
      }
    }
  }

  /** As in etcd 3.6. Early releases of 3.4 and 3.5 answer it, so the real etcd is not asked. */
  @Test
  void aRequestForProgressWithoutWatchersGetsNoAnswer() {
    WatchTranscript ours = new WatchTranscript(ourGrpc);

    assertThat(ours.ask(List.of("{'progress_request':{}}"))).hasSameElementsAs(ours.ask(List.of()));
  }

  @Test
  void aHalfClosedStreamStaysOpen() {
    List<GrpcClient.OpenCall> streams = Stream.of(ourGrpc, theirGrpc)
        .map(client -> client.open(Method.WATCH).send("{'create_request':{'key':'YQ=='}}").halfClose()).toList();
    assertThat(streams.getFirst().next()).isEqualTo(streams.getLast().next());

    compare(Method.PUT, "{'key':'YQ=='}", false);

    JsonNode ours = streams.getFirst().next();
    assertThat(ours).isEqualTo(streams.getLast().next());
    assertThat(ours.path("events")).hasSize(1);
    assertThat(List.of(ourJson, theirJson)).as("without any request").noneMatch(client -> errorOfALateWatch(client, "").isEmpty());
  }

  @Test
  void aRevisionThatNeedsFragmentsHasTheSameEvents() {
    String keys = "'key':'%s','range_end':'%s','prev_kv':true".formatted(base64("large/"), base64("large0"));
    try (WatchComparison watchers = openWatchers("fragments", keys)) {
      watchers.compareAnswers("{'create_request':{%s,'fragment':true}}".formatted(keys));
      for (String key : List.of("large/a", "large/b", "large/c")) {
        compare(Method.PUT, "{'key':'%s','value':'%s'}".formatted(base64(key), base64("v".repeat(800_000))), false);
        watchers.compareEvents(revision);
      }

      compare(Method.DELETE_RANGE, "{%s}".formatted(keys), false);

      watchers.compareEvents(revision);
      assertThat(outcomes).contains("events");
    }
  }

  @Test
  void locksAndElectionsGetTheSameAnswers() {
    String name = base64("queue");
    compare(Method.LEASE_GRANT, "{'ID':255,'TTL':3600}", false);
    for (boolean inJson : List.of(false, true)) {
      String key = compare(Method.LOCK, "{'name':'%s','lease':255}".formatted(name), inJson).path("key").asString();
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
    outcomes.add(ours.has("message") ? ours.path("message").asString()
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
