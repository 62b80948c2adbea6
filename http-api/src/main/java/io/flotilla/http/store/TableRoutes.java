package io.flotilla.http.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.http.Answers;
import io.flotilla.http.BodyLimit;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Numbers;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.WriteHeaders;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.quota.KeyGrowth;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.table.Catalog;
import io.flotilla.kv.table.Mutated;
import io.flotilla.kv.table.RowScan;
import io.flotilla.kv.table.Table;
import io.flotilla.kv.table.Tables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code /v1/tables}. A caller needs the permission for the prefix of the table's keys. */
public final class TableRoutes {
  /** Less than the time after which an idle connection is closed. */
  private static final long MAX_WAIT_SECONDS = 50;
  private static final long MAX_DEFINITION_BYTES = 64 * 1024;
  private static final String INCARNATION = "Flotilla-Incarnation";
  private static final String REVISION = "Flotilla-Revision";

  private final Tables tables;
  private final Catalog catalog;
  private final HttpContext http;
  private final Quotas quotas;
  private final PageAnswers pages;

  public TableRoutes(Tables tables, KvClient client, HttpContext http) {
    this.tables = tables;
    this.catalog = Catalog.of(tables);
    this.http = http;
    this.quotas = new Quotas(http.quotas(), client);
    this.pages = new PageAnswers(http.system().executionContext());
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/tables", RequiredPermission.READ, answering(this::list)),
        Route.get("/v1/tables/{table}", RequiredPermission.READ, answering(this::describe)),
        Route.put("/v1/tables/{table}", RequiredPermission.WRITE, answering(this::create)),
        Route.delete("/v1/tables/{table}", RequiredPermission.WRITE, answering(this::drop)).asWaiting(),
        Route.post("/v1/tables/{table}/sweep", RequiredPermission.WRITE, answering(this::sweep)).asWaiting(),
        Route.get("/v1/tables/{table}/rows", RequiredPermission.READ, http.throttled().scanning(answering(this::scan))).asLoad(),
        Route.get("/v1/tables/{table}/rows/{row...}", RequiredPermission.READ, http.throttled().reading(answering(this::read))).asLoad(),
        Route.post("/v1/tables/{table}/rows/{row...}", RequiredPermission.WRITE, answering(this::mutate)).asLoad(),
        Route.delete("/v1/tables/{table}/rows/{row...}", RequiredPermission.WRITE,
            http.throttled().writing(0, answering(this::deleteRow))).asLoad());
  }

  private static Route.Handler answering(Route.Handler handler) {
    return call -> handler.handle(call).exceptionally(TableAnswers::ofFailure);
  }

  // Tables

  private CompletionStage<Response> list(Call call) {
    call.query();
    call.caller().checkRange("the list of tables", KeyRange.prefix(TableKeys.ROOT));
    return catalog.list().thenApply(TableAnswers::of).thenApply(call.reads()::counted);
  }

  private CompletionStage<Response> describe(Call call) {
    String name = nameOf(call);
    call.query();
    return catalog.describe(name).thenApply(found ->
        found.map(TableAnswers::of).orElseGet(() -> TableAnswers.noTable("there is no table '%s'".formatted(name))));
  }

  private CompletionStage<Response> create(Call call) {
    String name = nameOf(call);
    checkPlain(call);
    checkLacks(call, INCARNATION);
    OptionalLong revision = numberIn(call, REVISION);
    call.checkJson();
    return http.bodies().read(call.request(), "body", MAX_DEFINITION_BYTES, body -> {
      var families = TableParser.families(body);
      return requireRoomIfNew(name).thenCompose(_ -> catalog.define(name, families, revision)).thenApply(defined -> {
        Response table = TableAnswers.of(defined.definition());
        return defined.isNew() ? table.withStatus(201).withHeader("Location", locationOf(name)) : table;
      });
    });
  }

  /** A new definition of an existing table passes a full quota, because fewer versions free space. */
  private CompletionStage<?> requireRoomIfNew(String name) {
    Optional<QuotaUse> full = http.quotas().obstacleToKey(QuotaScope.Kind.KEYS, TableKeys.ofTable(name).getBytes(UTF_8));
    return full.isEmpty() ? completedFuture(null)
        : catalog.describe(name).thenApply(found -> found.orElseThrow(() -> Quotas.refusalOf(full.get())));
  }

  private CompletionStage<Response> drop(Call call) {
    String name = nameOf(call);
    checkPlain(call);
    checkLacks(call, REVISION);
    return await(catalog.drop(name, numberIn(call, INCARNATION)), name, "dropped").exceptionally(TableAnswers::ofFailedDrop);
  }

  private CompletionStage<Response> sweep(Call call) {
    String name = nameOf(call);
    checkPlain(call);
    checkLacks(call, INCARNATION, REVISION);
    return await(tables.sweep(name).thenApply(_ -> true), name, "swept");
  }

  /** The task continues after the answer 202. */
  private static CompletionStage<Response> await(CompletableFuture<Boolean> task, String name, String done) {
    String note = "the table '%s' is still being %s; retry the request to wait for the end".formatted(name, done);
    Response inProgress = Answers.json(Map.of("detail", note)).withStatus(202).withHeader("Location", locationOf(name));
    return task.thenApply(result -> Answers.json(Map.of(done, result)))
        .completeOnTimeout(inProgress, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
  }

  private static OptionalLong numberIn(Call call, String header) {
    // Repeated headers are one list (RFC 9110 §5.3), which is no number.
    List<String> values = call.request().headers(header);
    return values.isEmpty() ? OptionalLong.empty()
        : OptionalLong.of(Numbers.parse("header " + header, String.join(", ", values), 0, Long.MAX_VALUE));
  }

  /** Otherwise a client would rely on a protection that it lacks. */
  private static void checkLacks(Call call, String... headers) {
    for (String header : headers) {
      if (call.request().header(header).isPresent()) {
        throw Problem.badRequest("header %s: not allowed for this request".formatted(header)).refused();
      }
    }
  }

  /** These requests can be repeated, so they ignore a session. */
  private static void checkPlain(Call call) {
    call.query();
    WriteHeaders.of(call).checkUnconditional("not allowed for a table");
  }

  private static String locationOf(String name) {
    return "/v1/tables/" + name;
  }

  // Rows

  private CompletionStage<Response> scan(Call call) {
    Table table = tables.table(nameOf(call));
    QueryParameters query = call.query("prefix", "start", "end", "limit", "cursor", "consistency", "columns", "versions",
        "from", "to", "where", "equals");
    return pages.ofRows(call, table.scan(TableParser.filtered(TableParser.rows(query), query)),
        page -> call.reads().counted(TableAnswers.ofRows(page)));
  }

  private CompletionStage<Response> read(Call call) {
    Table table = tables.table(nameOf(call));
    String row = rowOf(call);
    QueryParameters query = call.query("cursor", "consistency", "columns", "versions", "from", "to", "where", "equals");
    return pages.ofRows(call, table.scan(TableParser.filtered(RowScan.row(row), query)),
        page -> call.reads().counted(TableAnswers.ofRow(row, page, TableParser.cursor(query).isEmpty())));
  }

  private CompletionStage<Response> mutate(Call call) {
    Function<Mutation, CompletionStage<Mutated>> writer = writerOf(call);
    call.checkJson();
    return http.bodies().read(call.request(), BodyLimit.ofBatch(http.settings()), body -> {
      Mutation mutation = TableParser.mutation(body, http.settings().maxValueBytes());
      return http.throttled().write(call, body.length, () -> writer.apply(mutation).thenApply(TableAnswers::ofMutation));
    });
  }

  private CompletionStage<Response> deleteRow(Call call) {
    return writerOf(call).apply(Mutation.of(Mutation.deleteRow())).thenApply(mutated ->
        Answers.json(Map.of("deleted", mutated.results().stream().anyMatch(Mutated.Result::deleted))));
  }

  /** Checks all but the body now, and returns a function that writes to the row in the caller's session. */
  private Function<Mutation, CompletionStage<Mutated>> writerOf(Call call) {
    String name = nameOf(call);
    Table table = tables.table(name);
    String row = rowOf(call);
    call.query();
    WriteHeaders headers = WriteHeaders.of(call);
    headers.checkUnconditional("not allowed for a row; put a check into the mutation instead");
    checkLacks(call, INCARNATION, REVISION);
    Optional<SessionStamp> stamp = headers.stamp();
    return mutation -> {
      Supplier<CompletionStage<Mutated>> send = () -> stamp.isPresent() ? table.mutate(row, mutation, stamp.get()) : table.mutate(row, mutation);
      if (KeyGrowth.obstacleTo(name, row, mutation, http.quotas()).isEmpty()) {
        return send.get();
      }
      return catalog.rulesOf(name)
          .thenCompose(rules -> quotas.sendUnlessItGrows(new KvRequest.MutateRow(name, row, mutation, rules), stamp, send));
    };
  }

  /** Refuses the request unless the caller may read the table, or write it if the method is not GET. */
  private static String nameOf(Call call) {
    String name = TableParser.at("table", () -> TableNames.checkTable(call.text("table")));
    call.caller().checkKey("table", TableKeys.ofTable(name), !call.isRead());
    return name;
  }

  private static String rowOf(Call call) {
    return TableParser.at("row", () -> TableNames.checkRow(call.text("row")));
  }
}
