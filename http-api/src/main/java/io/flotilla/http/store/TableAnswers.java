package io.flotilla.http.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.flotilla.http.Answers;
import io.flotilla.http.Durations;
import io.flotilla.http.Problem;
import io.flotilla.http.Response;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.table.Cell;
import io.flotilla.kv.table.Definition;
import io.flotilla.kv.table.Mutated;
import io.flotilla.kv.table.Row;
import io.flotilla.kv.table.RowPage;
import io.flotilla.kv.table.TableException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Maps the results and failures of tables to status codes and JSON. */
final class TableAnswers {
  private record TableJson(String name, Map<String, FamilyJson> families, String state, long incarnation, long revision) {}

  private record FamilyJson(int versions, @JsonInclude(JsonInclude.Include.NON_NULL) String maxAge) {}

  private record MutatedJson(String branch, List<Map<String, Object>> results) {}

  private record RowJson(String row, List<Cell> cells) {}

  private record RowPartJson(String row, List<Cell> cells, Optional<String> cursor) {}

  private record RowsJson(List<RowJson> rows, Optional<String> cursor) {}

  private TableAnswers() {}

  static Response of(Definition table) {
    return Answers.json(jsonOf(table));
  }

  static Response of(List<Definition> tables) {
    return Answers.json(Map.of("tables", tables.stream().map(TableAnswers::jsonOf).toList()));
  }

  private static TableJson jsonOf(Definition table) {
    Map<String, FamilyJson> families = new LinkedHashMap<>();
    table.table().families().forEach((name, family) -> families.put(name, jsonOf(family)));
    return new TableJson(table.name(), families, table.isDropping() ? "dropping" : "active", table.incarnation(),
        table.revision());
  }

  private static FamilyJson jsonOf(Family family) {
    return new FamilyJson(family.versions(), family.maxAge().map(Durations::format).orElse(null));
  }

  static Response ofMutation(Mutated mutated) {
    if (mutated.failedCheck().isPresent()) {
      return StoreAnswers.of(new KvReply.CheckFailed(mutated.failedCheck().getAsInt(), 0, 0));
    }
    return Answers.json(new MutatedJson(mutated.checksHeld() ? "then" : "else",
        mutated.results().stream().map(TableAnswers::jsonOf).toList()));
  }

  private static Map<String, Object> jsonOf(Mutated.Result result) {
    Map<String, Object> fields = new LinkedHashMap<>();
    result.timestamp().ifPresentOrElse(timestamp -> fields.put("timestamp", timestamp),
        () -> fields.put("deleted", result.deleted()));
    result.number().ifPresent(number -> fields.put("number", number));
    return fields;
  }

  static Response ofRows(RowPage page) {
    return Answers.json(
        new RowsJson(page.rows().stream().map(row -> new RowJson(row.name(), row.cells())).toList(), page.cursor()));
  }

  /** An empty page means that the row is absent only if it is both the first and the last one. */
  static Response ofRow(String row, RowPage page, boolean isFirstPage) {
    if (page.rows().isEmpty() && page.cursor().isEmpty() && isFirstPage) {
      return Answers.problem(Problem.of(Problem.Kind.NOT_FOUND, "the row has no cells, or none that the filter selects"));
    }
    return Answers.json(new RowPartJson(row, page.rows().stream().map(Row::cells).findFirst().orElse(List.of()), page.cursor()));
  }

  /** The member lets a client tell this 404 from that of a row. */
  static Response noTable(String detail) {
    return Answers.problem(Problem.of(Problem.Kind.NOT_FOUND, detail).with(Map.of("missing", "table")));
  }

  /** Unlike other writes, a drop needs no session to be repeated. */
  static Response ofFailedDrop(Throwable failure) {
    return failure.getCause() instanceof TableException refusal && refusal.reply() instanceof KvReply.OutcomeUnknown
        ? Answers.problem(Problem.outcomeUnknown("the table may be partly dropped; retry the request"))
        : ofFailure(failure);
  }

  /** Any failure other than a {@link TableException} is thrown again. */
  static Response ofFailure(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!(cause instanceof TableException refusal)) {
      throw new CompletionException(cause);
    }
    return switch (refusal.reply()) {
      case KvReply.NotFound _ -> noTable(refusal.getMessage());
      case KvReply.TooLarge _ -> Answers.problem(Problem.of(Problem.Kind.TOO_LARGE, refusal.getMessage()));
      case KvReply.ConditionFailed failed -> Answers.problem(
          Problem.of(Problem.Kind.PRECONDITION_FAILED, refusal.getMessage()).with(Map.of("revision", failed.revision())));
      case KvReply other -> StoreAnswers.of(other);
    };
  }
}
