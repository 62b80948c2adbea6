package io.flotilla.http.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery;
import io.flotilla.etcd.store.EtcdQuery.AtRevision;
import io.flotilla.etcd.store.EtcdQuery.GetMembers;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply.Members;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Version;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Shows etcd's keys and the nodes' ports. Every node answers, even if its own port is off. */
public final class EtcdRoutes {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final int DEFAULT_ITEMS = 100;
  private static final int MAX_ITEMS = 1_000;
  private static final EtcdQuery.Moment NOW = new AtRevision(0);

  record Summary(SortedMap<String, String> members, long revision, long compactedRevision, long keys, long leases,
      long liveBytes, long storedBytes, boolean closed) {}

  /** A key may have any bytes. So {@code id} has them in base64 for URLs, and {@code key} is only for people. */
  record Item(String key, String id, int size, long version, long createRevision, long modRevision,
      Optional<String> lease) {}

  record Page(long revision, List<Item> keys, Optional<String> next) {}

  private final EtcdGroup group;
  private final ClusterDirectory directory;

  public EtcdRoutes(GroupClient groups, ClusterDirectory directory) {
    group = new EtcdGroup(groups, LIMIT);
    this.directory = directory;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/etcd", RequiredPermission.ADMIN, this::summary),
        Route.get("/v1/etcd/keys", RequiredPermission.ADMIN, this::keys),
        Route.get("/v1/etcd/value", RequiredPermission.ADMIN, this::value));
  }

  private CompletionStage<Response> summary(Call call) {
    call.query();
    GroupAnswers.requireGroup(directory);
    return GroupAnswers.orProblem(call,
        group.state(Kind.QUERY).thenCombine(group.ask(new GetMembers(), Kind.QUERY), (state, members) ->
        Answers.json(new Summary(((Members) members).in(directory.latest().addresses().keySet()), state.revision(),
            Math.max(0, state.floor()),
            state.usage().keys(), state.leases(), state.usage().liveBytes(), state.usage().storedBytes(),
            state.latestImport().isLoading()))));
  }

  private CompletionStage<Response> keys(Call call) {
    QueryParameters query = call.query("prefix", "start", "limit");
    KeySpan all = KeySpan.ofPrefix(query.string("prefix").orElse("").getBytes(UTF_8));
    KeySpan rest = keyIn(query, "start").filter(start -> Arrays.compareUnsigned(start, all.start()) > 0).map(all::from)
        .orElse(all);
    Scan scan = Scan.of(rest, NOW).withValues(false).withLimit(query.number("limit", 1, MAX_ITEMS).orElse(DEFAULT_ITEMS));
    return read(call, scan, page -> Answers.json(
        new Page(page.revision(), page.entries().stream().map(EtcdRoutes::itemOf).toList(),
            page.next().map(EtcdRoutes::idOf))));
  }

  private CompletionStage<Response> value(Call call) {
    byte[] key = keyIn(call.query("id"), "id")
        .orElseThrow(() -> Problem.badRequest("query parameter id: must be given").refused());
    return read(call, Scan.of(KeySpan.only(key), NOW), page -> page.entries().isEmpty()
        ? Answers.problem(Problem.of(Problem.Kind.NOT_FOUND, "the key does not exist"))
        : Answers.value(page.entries().getFirst().value()));
  }

  private CompletionStage<Response> read(Call call, Scan scan, Function<Scanned, Response> answer) {
    GroupAnswers.requireGroup(directory);
    return GroupAnswers.orProblem(call,
        group.ask(scan, Kind.QUERY).thenApply(page -> call.reads().counted(answer.apply((Scanned) page))));
  }

  private static Optional<byte[]> keyIn(QueryParameters query, String name) {
    try {
      return query.string(name).map(Base64.getUrlDecoder()::decode);
    } catch (IllegalArgumentException _) {
      throw Problem.badRequest("query parameter %s: must be a key in base64 for URLs".formatted(name)).refused();
    }
  }

  private static Item itemOf(Entry entry) {
    Version version = entry.version();
    return new Item(new String(entry.key(), UTF_8), idOf(entry.key()), version.valueBytes(), version.number(),
        version.createRevision(),
        entry.modRevision(), Optional.of(version.lease()).filter(id -> id != 0).map(id -> Long.toString(id, 16)));
  }

  private static String idOf(byte[] key) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(key);
  }
}
