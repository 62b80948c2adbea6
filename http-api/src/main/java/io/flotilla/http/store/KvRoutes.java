package io.flotilla.http.store;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.throttle.Demand;
import io.flotilla.http.Answers;
import io.flotilla.http.Bodies;
import io.flotilla.http.BodyLimit;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RefusedException;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.ThrottledCalls;
import io.flotilla.http.WriteHeaders;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.coordination.CoordinationClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /v1/kv}, {@code /v1/batch} and {@code /v1/transactions}. Invalid requests throw a {@link RefusedException}. */
final class KvRoutes {
  private final CoordinationClient client;
  private final ClusterDirectory directory;
  private final HttpSettings settings;
  private final Bodies bodies;
  private final ThrottledCalls throttled;
  private final Quotas quotas;
  private final PageAnswers pages;

  KvRoutes(CoordinationClient client, ClusterDirectory directory, HttpContext http) {
    this.client = client;
    this.directory = directory;
    this.settings = http.settings();
    this.bodies = http.bodies();
    this.throttled = http.throttled();
    this.quotas = new Quotas(http.quotas(), client);
    this.pages = new PageAnswers(http.system().executionContext());
  }

  List<Route> routes() {
    return List.of(
        Route.get("/v1/kv/{key...}", RequiredPermission.READ, throttled.reading(this::get)).asLoad(),
        Route.put("/v1/kv/{key...}", RequiredPermission.WRITE, this::put).asLoad(),
        Route.delete("/v1/kv/{key...}", RequiredPermission.WRITE, throttled.writing(0, this::delete)).asLoad(),
        Route.post("/v1/kv/{key...}/append", RequiredPermission.WRITE, this::append).asLoad(),
        Route.post("/v1/kv/{key...}/add", RequiredPermission.WRITE, throttled.writing(0, this::add)).asLoad(),
        Route.get("/v1/kv", RequiredPermission.READ, throttled.scanning(this::scan)).asLoad(),
        Route.delete("/v1/kv", RequiredPermission.WRITE, throttled.writing(Demand.HEAVY_BYTES, this::deleteRange)).asLoad(),
        Route.post("/v1/batch", RequiredPermission.READ, this::batch).asLoad(),
        Route.get("/v1/transactions", RequiredPermission.OPERATE, this::transactions));
  }

  private CompletionStage<Response> get(Call call) {
    KvRequest.Get get = new KvRequest.Get(StoreAccess.keyOf(call, "key"), call.query("consistency").consistency());
    Optional<EntityTags> ifMatch = EntityTags.ifMatchOfRead(call.request());
    Optional<EntityTags> ifNoneMatch = EntityTags.ifNoneMatchOfRead(call.request());
    return client.execute(get).thenApply(reply -> switch (reply) {
      case KvReply.Found found when ifMatch.isPresent() && !ifMatch.get().match(found.revision()) ->
          StoreAnswers.of(new KvReply.ConditionFailed(found.version(), found.revision(), 0));
      case KvReply.Found found when ifNoneMatch.isPresent() && ifNoneMatch.get().match(found.revision()) -> StoreAnswers.notModified(found);
      default -> StoreAnswers.ofRead(reply, call.reads());
    });
  }

  private CompletionStage<Response> put(Call call) {
    Key key = StoreAccess.keyOf(call, "key");
    QueryParameters query = call.query("version", "ttl", "lease");
    WriteHeaders headers = WriteHeaders.of(call);
    Precondition precondition = precondition(call, query);
    Lifetime lifetime = Lifetimes.of(call.caller(), key, query);
    StoreAccess.checkLifetime(call.caller(), "lease", key, lifetime);
    var writer = writerOf(headers);
    return bodies.read(call.request(), BodyLimit.ofValue("value", settings), value -> throttled.write(call, value.length, () ->
        precondition.execute(key, client, writer, condition -> new KvRequest.Put(key, value, condition, lifetime)).thenApply(StoreAnswers::of)));
  }

  private CompletionStage<Response> delete(Call call) {
    WriteHeaders headers = WriteHeaders.of(call);
    Key key = StoreAccess.keyOf(call, "key");
    return precondition(call, call.query("version"))
        .execute(key, client, writerOf(headers), condition -> new KvRequest.Delete(key, condition)).thenApply(StoreAnswers::of);
  }

  private CompletionStage<Response> append(Call call) {
    Key key = StoreAccess.keyOf(call, "key");
    WriteHeaders headers = WriteHeaders.of(call);
    Precondition precondition = precondition(call, call.query("version"));
    var writer = writerOf(headers);
    return bodies.read(call.request(), BodyLimit.ofValue("suffix", settings), suffix -> throttled.write(call, suffix.length, () ->
        precondition.execute(key, client, writer, condition -> new KvRequest.Append(key, suffix, condition)).thenApply(StoreAnswers::ofAppend)));
  }

  /** The answer shows the value. That needs no further check, because the permission to write includes reading. */
  private CompletionStage<Response> add(Call call) {
    KvRequest.Add add = Adds.of(StoreAccess.keyOf(call, "key"), call.query("by", "min", "max"));
    WriteHeaders headers = WriteHeaders.of(call);
    headers.checkUnconditional("not allowed for an add; use min and max, or a batch with a check");
    return writerOf(headers).apply(add).thenApply(reply -> StoreAnswers.ofAdd(add, reply));
  }

  private CompletionStage<Response> scan(Call call) {
    QueryParameters query = call.query("prefix", "start", "end", "limit", "cursor", "consistency", "delimiter", "values",
        "checkable", "reverse");
    KvRequest.Scan scan = query.scan();
    StoreAccess.checkScan(call.caller(), scan);
    String delimiter = query.string("delimiter").orElse("");
    String values = query.string("values").orElse("all");
    if (!values.equals("all") && !values.equals("none")) {
      throw Problem.badRequest("query parameter values: must be all or none, not '%s'".formatted(values)).refused();
    }
    if (isSet(query, "reverse")) {
      if (!delimiter.isEmpty() || isSet(query, "checkable")) {
        throw Problem.badRequest("query parameter reverse: must not be combined with delimiter or checkable").refused();
      }
      return reverseScan(call, new KvRequest.ReverseScan(scan, values.equals("all")));
    }
    if (isSet(query, "checkable")) {
      if (!delimiter.isEmpty() || values.equals("none")) {
        throw Problem.badRequest("query parameter checkable: must not be combined with delimiter or values=none").refused();
      }
      CheckableScan page = new CheckableScan(scan, directory.latest().shards());
      return pages.ofKeys(call, client.execute(page.request()), reply -> reply instanceof KvReply.Scanned scanned
          ? call.reads().within(StoreAnswers.bytes(scanned), () -> page.answer(scanned)) : StoreAnswers.of(reply));
    }
    if (delimiter.isEmpty() && values.equals("all")) {
      return pages.ofKeys(call, client.execute(scan), reply -> StoreAnswers.ofRead(reply, call.reads()));
    }
    KvRequest.ListKeys listing = new KvRequest.ListKeys(scan, delimiter, values.equals("all"));
    return pages.ofKeys(call, client.execute(listing), reply -> call.reads().counted(StoreAnswers.of(reply)));
  }

  private CompletionStage<Response> reverseScan(Call call, KvRequest.ReverseScan scan) {
    return pages.ofKeys(call, client.execute(scan),
        reply -> scan.withValues() ? StoreAnswers.ofRead(reply, call.reads()) : call.reads().counted(StoreAnswers.of(reply)));
  }

  private static boolean isSet(QueryParameters query, String flag) {
    String text = query.string(flag).orElse("false");
    if (!text.equals("true") && !text.equals("false")) {
      throw Problem.badRequest("query parameter %s: must be true or false, not '%s'".formatted(flag, text)).refused();
    }
    return text.equals("true");
  }

  private CompletionStage<Response> deleteRange(Call call) {
    KvRequest.DeleteRange page = RangeDeletions.of(call.caller(), call.query("prefix", "start", "end", "limit", "cursor"));
    WriteHeaders headers = WriteHeaders.of(call);
    headers.checkUnconditional("not allowed for a range; use a batch with a check");
    return headers.stamp().map(stamp -> client.ask(page, stamp)).orElseGet(() -> client.ask(page))
        .thenApply(RangeDeletions::responseTo);
  }

  private CompletionStage<Response> batch(Call call) {
    call.query();
    call.checkJson();
    WriteHeaders headers = WriteHeaders.of(call);
    headers.checkUnconditional();
    var writer = writerOf(headers);
    return bodies.read(call.request(), BodyLimit.ofBatch(settings), body -> {
      KvRequest.Batch batch = BatchParser.parse(body, settings.maxValueBytes(), call.caller());
      call.request().report().onKeys(batch.keys().stream().map(Key::toString).toList());
      Demand.Kind kind = batch.onlyReads() ? Demand.Kind.READ : Demand.Kind.ofWrite(body.length);
      return throttled.respond(call, kind, body.length, () -> writer.apply(batch)
          .thenApply(reply -> StoreAnswers.ofBatch(batch, reply, directory.latest().shards()))
          .thenApply(batch.onlyReads() ? call.reads()::counted : call.reads()::countedAfterWrite));
    });
  }

  private CompletionStage<Response> transactions(Call call) {
    call.query();
    return client.resolver().undecided().thenApply(Answers::json);
  }

  private Function<KvRequest.Write, CompletionStage<KvReply>> writerOf(WriteHeaders headers) {
    Optional<SessionStamp> stamp = headers.stamp();
    return write -> quotas.execute(write, stamp);
  }

  private static Precondition precondition(Call call, QueryParameters query) {
    return Precondition.of(call, query.number("version", 0, Long.MAX_VALUE));
  }
}
