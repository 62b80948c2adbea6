package io.flotilla.client;

import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The calls of {@link Table} with futures, which behave like those of {@link AsyncFlotilla}. Thread-safe. */
public final class AsyncTable {
  private static final int CREATED = 201;
  private static final int ACCEPTED = 202;
  private static final int NOT_FOUND = 404;
  private static final int PRECONDITION_FAILED = 412;
  private static final String REVISION = "Flotilla-Revision";
  /** A node answers a drop within this time. */
  private static final Duration DROP_WAIT = Duration.ofSeconds(50);
  private static final int PAGE_ROWS = 1_000;

  /** One answer to a read of whole rows. */
  private record Part(List<Row> rows, Optional<String> cursor) {}

  private final Transport transport;
  private final String name;

  AsyncTable(Transport transport, String name) {
    this.transport = transport;
    this.name = Keys.checkedName("table", name);
  }

  /** See {@link Table#create}. */
  public CompletableFuture<Boolean> create(Family... families) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    define(List.of(families), result);
    return forUser(result);
  }

  /** Names the revision that it has read. Otherwise a copy at a stalled node could undo a later change. */
  private void define(List<Family> families, CompletableFuture<Boolean> result) {
    String subject = "create the table " + name;
    Futures.continueWith(readDefinition(subject), result, found -> {
      JsonText rules = new JsonText();
      families.forEach(family -> family.addTo(rules, found.map(definition -> definition.object("families"))));
      Message put = table("PUT").withBody(new JsonText().with("families", rules));
      Message fenced = found.map(definition -> fenced(put, REVISION, definition, "revision")).orElseGet(() -> put.withHeader(REVISION, "0"));
      Request<Integer> request = Request.write("table.create", subject, fenced, answer -> {
        if (answer.status() != PRECONDITION_FAILED) {
          answer.body().string("name"); // Otherwise any success, even a proxy's, would count.
        }
        return answer.status();
      });
      Futures.continueWith(transport.send(request.expecting(PRECONDITION_FAILED)), result, status -> {
        if (status == PRECONDITION_FAILED) {
          defineAgain(families, result);
        } else {
          result.complete(status == CREATED);
        }
      });
    });
  }

  /** The revision may have been changed by an earlier copy of this call. So no failure may say that it was not applied. */
  private void defineAgain(List<Family> families, CompletableFuture<Boolean> result) {
    CompletableFuture<Boolean> again = new CompletableFuture<>();
    Futures.whenEnded(result, (created, failure) -> again.cancel(false));
    Futures.continueWith(again.exceptionally(failure -> {
      throw new OutcomeUnknownException(
          "the table " + name + " may or may not have been changed: " + failure.getMessage(), failure);
    }), result, result::complete);
    define(families, again);
  }

  /** See {@link Table#drop}. */
  public CompletableFuture<Void> drop() {
    CompletableFuture<Void> result = new CompletableFuture<>();
    // Without the incarnation, a copy at a stalled node could drop a later table with this name.
    Futures.continueWith(readDefinition("drop the table " + name), result, found -> found
        .map(definition -> fenced(table("DELETE"), "Flotilla-Incarnation", definition, "incarnation"))
        .ifPresentOrElse(delete -> continueDrop(delete, sendDrop(delete), result), () -> result.complete(null)));
    return forUser(result);
  }

  /** Empty if the table does not exist. */
  private CompletableFuture<Optional<JsonObject>> readDefinition(String subject) {
    return transport.send(Request.<Optional<JsonObject>>read("table.describe", subject, table("GET"), answer -> {
      if (answer.status() == NOT_FOUND) {
        return Optional.empty();
      }
      answer.body().object("families"); // Otherwise any success, even a proxy's, would count.
      return Optional.of(answer.body());
    }).expectingNoTable());
  }

  /** Adds a number of the definition as a header. */
  private static Message fenced(Message message, String header, JsonObject definition, String field) {
    return message.withHeader(header, Long.toString(definition.number(field)));
  }

  private CompletableFuture<Integer> sendDrop(Message delete) {
    return transport.send(Request.write("table.drop", "drop the table " + name, delete, Answer::status)
        .expectingNoTable().longPoll(DROP_WAIT));
  }

  /** Once a node has accepted the drop, no failure may say that it was not applied. */
  private void continueDrop(Message delete, CompletableFuture<Integer> answer, CompletableFuture<Void> result) {
    Futures.continueWith(answer, result, status -> {
      if (status == ACCEPTED) {
        continueDrop(delete, sendDrop(delete).exceptionally(failure -> {
          throw new OutcomeUnknownException("the drop of the table " + name + " has begun, but may not have ended", failure);
        }), result);
      } else {
        result.complete(null);
      }
    });
  }

  /** See {@link Table#set(String, String, byte[])}. */
  public CompletableFuture<Long> set(String row, String column, byte[] value) {
    return apply(row, RowOperation.set(column, value), RowResult::timestamp);
  }

  /** See {@link Table#set(String, String, String)}. */
  public CompletableFuture<Long> set(String row, String column, String text) {
    return apply(row, RowOperation.set(column, text), RowResult::timestamp);
  }

  /** See {@link Table#increment}. */
  public CompletableFuture<Long> increment(String row, String column, long by) {
    return apply(row, RowOperation.increment(column, by), RowResult::number);
  }

  /** See {@link Table#delete}. */
  public CompletableFuture<Boolean> delete(String row) {
    return apply(row, RowOperation.deleteRow(), RowResult::wasDeleted);
  }

  /** See {@link Table#mutate}. */
  public CompletableFuture<MutationResult> mutate(String row, Mutation mutation) {
    return mutate(row, mutation, Function.identity());
  }

  private <T> CompletableFuture<T> mutate(String row, Mutation mutation, Function<MutationResult, T> view) {
    return send(Request.write("table.mutate", subject("mutate", row), row("POST", row).withBody(mutation.json()),
        answer -> view.apply(mutation.resultOf(answer.body()))));
  }

  private <T> CompletableFuture<T> apply(String row, RowOperation operation, Function<RowResult, T> view) {
    return mutate(row, Mutation.of(operation), done -> view.apply(done.results().getFirst()));
  }

  /** See {@link Table#read(String)}. */
  public CompletableFuture<Optional<Row>> read(String row) {
    return read(row, RowFilter.all());
  }

  /** See {@link Table#read(String, RowFilter)}. */
  public CompletableFuture<Optional<Row>> read(String row, RowFilter filter) {
    Message first = filter.addTo(row("GET", row));
    return readAll(
        cursor -> Request.read("table.read", subject("read", row), at(first, cursor), AsyncTable::partOfRow).expecting(NOT_FOUND),
        rows -> rows.stream().filter(found -> !found.cells().isEmpty()).findFirst());
  }

  private static Part partOfRow(Answer answer) {
    return answer.status() == NOT_FOUND ? new Part(List.of(), Optional.empty())
        : new Part(List.of(Row.of(answer.body())), answer.body().optionalString("cursor"));
  }

  /** See {@link Table#scan(String)}. */
  public CompletableFuture<List<Row>> scan(String prefix) {
    RowScan first = RowScan.prefix(prefix).withLimit(PAGE_ROWS);
    return readAll(cursor -> page(cursor.map(first::at).orElse(first), page -> new Part(page.rows(), page.cursor())),
        Function.identity());
  }

  /** See {@link Table#scan(RowScan)}. */
  public CompletableFuture<RowPage> scan(RowScan scan) {
    return send(page(scan, Function.identity()));
  }

  private <T> Request<T> page(RowScan scan, Function<RowPage, T> view) {
    return Request.read("table.scan", "scan the table " + name, scan.addTo(table("GET").withSegment("rows")),
        answer -> view.apply(new RowPage(scan, answer.body())));
  }

  private <T> CompletableFuture<T> readAll(Function<Optional<String>, Request<Part>> requestAt, Function<List<Row>, T> view) {
    CompletableFuture<T> result = new CompletableFuture<>();
    CompletableFuture<List<Part>> parts = Pages.readAll(transport, requestAt.apply(Optional.empty()),
        part -> part.cursor().map(any -> requestAt.apply(part.cursor())));
    Futures.continueWith(parts, result,
        all -> result.complete(view.apply(Row.joined(all.stream().flatMap(part -> part.rows().stream()).toList()))));
    return forUser(result);
  }

  private static Message at(Message first, Optional<String> cursor) {
    return cursor.map(text -> first.withParameter("cursor", text)).orElse(first);
  }

  private Message table(String method) {
    return Message.of(method, "/v1/tables").withSegment(name);
  }

  private Message row(String method, String row) {
    return table(method).withSegment("rows").withSegment(Keys.checked(row));
  }

  private String subject(String verb, String row) {
    return verb + " the row '" + row + "' of " + name;
  }

  private <T> CompletableFuture<T> send(Request<T> request) {
    return forUser(transport.send(request));
  }

  private <T> CompletableFuture<T> forUser(CompletableFuture<T> call) {
    return UserFuture.of(transport, call);
  }
}
