package io.flotilla.http.store;

import io.flotilla.http.Durations;
import io.flotilla.http.Json;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.TableLimits;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.table.RowScan;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Parses the bodies and queries of {@code /v1/tables}. Error messages begin with the place of the wrong value. */
final class TableParser {
  private TableParser() {}

  /** The model checks its values. This turns its refusal into a 400 that names the place. */
  static <T> T at(String place, Supplier<T> checked) {
    try {
      return checked.get();
    } catch (IllegalArgumentException invalid) {
      throw Problem.badRequest(place + ": " + invalid.getMessage()).refused();
    }
  }

  // Definitions

  /** Returns the change of each named family. */
  static Map<String, UnaryOperator<Family>> families(byte[] body) {
    JsonFields document = JsonFields.of("", Json.parse(body));
    document.checkNames(List.of("families"));
    Map<String, UnaryOperator<Family>> changes = new TreeMap<>();
    JsonFields byName = document.object("families");
    for (String name : byName.names()) {
      changes.put(at(byName.pointer(name), () -> TableNames.checkFamily(name)), change(byName.object(name)));
    }
    if (changes.isEmpty() || changes.size() > TableLimits.MAX_FAMILIES) {
      throw document.refused("families",
          "a table must have 1 to %d families, not %d".formatted(TableLimits.MAX_FAMILIES, changes.size()));
    }
    return changes;
  }

  /** A rule that is not named stays. Otherwise the next write could drop versions, or expired ones could come back. */
  private static UnaryOperator<Family> change(JsonFields rules) {
    rules.checkNames(List.of("versions", "maxAge"));
    OptionalInt versions = rules.has("versions")
        ? OptionalInt.of((int) rules.number("versions", 1, TableLimits.MAX_VERSIONS)) : OptionalInt.empty();
    Optional<String> ageText = rules.optionalString("maxAge");
    Optional<Duration> maxAge = ageText.filter(text -> !text.equals("none"))
        .map(text -> Durations.parse(rules.pointer("maxAge"), text, TableLimits.MIN_AGE, TableLimits.MAX_AGE));
    return before -> new Family(versions.orElse(before.versions()), ageText.isPresent() ? maxAge : before.maxAge());
  }

  // Mutations

  static Mutation mutation(byte[] body, long maxValueBytes) {
    JsonFields document = JsonFields.of("", Json.parse(body));
    document.checkNames(List.of("if", "then", "else", "ops"));
    String then = document.oneOf("then", "ops");
    List<Mutation.ColumnCheck> checks = document.objects("if").stream().map(check -> check(check, maxValueBytes)).toList();
    List<Mutation.RowStep> steps = steps(document, then, maxValueBytes);
    List<Mutation.RowStep> otherwise = steps(document, "else", maxValueBytes);
    return at(document.pointer(then),
        () -> new Mutation(checks, steps, Optional.of(otherwise).filter(_ -> document.has("else"))));
  }

  private static Mutation.ColumnCheck check(JsonFields check, long maxValueBytes) {
    check.checkNames(List.of("column", "value", "absent"));
    String column = column(check);
    if (check.oneOf("value", "absent").equals("value")) {
      return Mutation.valueIs(column, check.base64("value", maxValueBytes));
    }
    return check.bool("absent") ? Mutation.absent(column) : Mutation.present(column);
  }

  private static List<Mutation.RowStep> steps(JsonFields document, String branch, long maxValueBytes) {
    return document.objects(branch).stream().map(step -> step(step, maxValueBytes)).toList();
  }

  private static Mutation.RowStep step(JsonFields step, long maxValueBytes) {
    String op = step.string("op");
    return switch (op) {
      case "set" -> {
        step.checkNames(List.of("op", "column", "value", "timestamp"));
        yield new Mutation.SetCell(column(step), timestamp(step, "timestamp"), step.base64("value", maxValueBytes));
      }
      case "increment" -> {
        step.checkNames(List.of("op", "column", "by"));
        yield Mutation.increment(column(step), step.has("by") ? step.number("by", Long.MIN_VALUE, Long.MAX_VALUE) : 1);
      }
      case "delete" -> deletion(step);
      default -> throw step.refused("op", "must be one of set, increment, delete, not '%s'".formatted(op));
    };
  }

  private static Mutation.RowStep deletion(JsonFields step) {
    if (step.has("column")) {
      step.checkNames(List.of("op", "column", "from", "to"));
      String column = column(step);
      long from = timestamp(step, "from").orElse(RowFilter.NEWEST.from());
      long to = timestamp(step, "to").orElse(RowFilter.NEWEST.to());
      return at(step.pointer("from"), () -> Mutation.delete(column, from, to));
    }
    // Otherwise a forgotten column would delete the whole row.
    step.checkNames(List.of("op", "column", "family"));
    return step.optionalString("family").map(family -> at(step.pointer("family"), () -> Mutation.deleteFamily(family)))
        .orElseGet(Mutation::deleteRow);
  }

  private static String column(JsonFields fields) {
    return at(fields.pointer("column"), () -> TableNames.checkColumn(fields.string("column")));
  }

  private static Optional<Long> timestamp(JsonFields step, String name) {
    return step.has(name) ? Optional.of(step.number(name, 0, TableLimits.MAX_TIMESTAMP)) : Optional.empty();
  }

  // Reads

  /** The rows that {@code prefix}, {@code start}, {@code end} and {@code limit} select. */
  static RowScan rows(QueryParameters query) {
    return RowScan.prefix(bound(query, "prefix")).withStart(bound(query, "start")).withEnd(bound(query, "end"))
        .withLimit((int) query.number("limit", 1, KvLimits.MAX_SCAN_ITEMS).orElse(KvLimits.DEFAULT_SCAN_ITEMS));
  }

  private static String bound(QueryParameters query, String name) {
    return at("query parameter " + name, () -> TableNames.checkRowBound(query.string(name).orElse("")));
  }

  /** Adds the query's filter, consistency and cursor. */
  static RowScan filtered(RowScan rows, QueryParameters query) {
    RowScan scan = rows.withFilter(filter(query)).withConsistency(query.consistency());
    return cursor(query).map(scan::from).orElse(scan);
  }

  static Optional<String> cursor(QueryParameters query) {
    return query.string("cursor").filter(cursor -> !cursor.isEmpty());
  }

  private static RowFilter filter(QueryParameters query) {
    String[] columns = query.string("columns").filter(text -> !text.isEmpty()).map(text -> text.split(",", -1))
        .orElse(new String[0]);
    RowFilter selected = at("query parameter columns", () -> RowFilter.NEWEST.withColumns(columns));
    int versions = (int) query.number("versions", 1, TableLimits.MAX_VERSIONS).orElse(selected.versions());
    long from = query.number("from", 0, TableLimits.MAX_TIMESTAMP).orElse(selected.from());
    long to = query.number("to", 0, TableLimits.MAX_TIMESTAMP).orElse(selected.to());
    return at("query parameter from", () -> new RowFilter(selected.columns(), versions, from, to, where(query)));
  }

  private static Optional<Mutation.ColumnEquals> where(QueryParameters query) {
    Optional<String> column = query.string("where");
    Optional<byte[]> value = query.string("equals").map(text -> text.getBytes(StandardCharsets.UTF_8));
    if (column.isPresent() != value.isPresent()) {
      throw Problem.badRequest("query parameter %s: missing; where and equals must be sent together"
          .formatted(column.isPresent() ? "equals" : "where")).refused();
    }
    return column.map(name -> at("query parameter where", () -> new Mutation.ColumnEquals(name, value.get())));
  }
}
