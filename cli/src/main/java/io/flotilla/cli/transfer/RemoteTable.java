package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Retries;
import io.flotilla.http.Durations;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredColumn;
import io.flotilla.kv.row.TableLimits;
import io.flotilla.kv.row.TableRules;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The table that an import writes to.
 *
 * @param clockLead how far the node's clock is ahead of this machine's. The node's clock decides which cells are too old
 */
record RemoteTable(String name, SortedMap<String, Family> families, Duration clockLead) {
  static RemoteTable read(String name, Retries nodes) throws IOException {
    Endpoints.Answer answer = nodes.send(Endpoints.Request.get("/v1/tables/" + Endpoints.encode(name)));
    if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND) {
      throw new CommandFailedException(answer.problem() + "; 'flotilla tables create' creates a table");
    }
    SortedMap<String, Family> families = new TreeMap<>();
    Endpoints.ok(answer).path("families").forEachEntry((family, rules) -> families.put(family, familyOf(rules)));
    Duration clockLead = Optional.ofNullable(answer.headers().get("date"))
        .map(date -> Duration.between(Instant.now(), DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from)))
        .orElse(Duration.ZERO);
    return new RemoteTable(name, families, clockLead);
  }

  private static Family familyOf(JsonNode rules) {
    return new Family(rules.path("versions").asInt(1), rules.path("maxAge").stringValueOpt()
        .map(age -> Durations.parse("maxAge", age, TableLimits.MIN_AGE, TableLimits.MAX_AGE)));
  }

  /** The rules as the node applies them after this time. */
  TableRules rulesAfter(Duration time) {
    return new TableRules(families, ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now().plus(clockLead).plus(time)));
  }

  /** A node refuses to write such a cell. */
  static boolean isAged(Cell cell, TableRules rules) {
    return cell.timestamp().isPresent() && rules.live(cell.column(),
        StoredColumn.EMPTY.with(new StoredColumn.CellVersion(cell.timestamp().get(), cell.value()))).isEmpty();
  }

  Endpoints.Request mutationOf(String row, List<Cell> cells) {
    ObjectNode body = JSON.createObjectNode();
    ArrayNode steps = body.putArray("then");
    cells.forEach(cell -> steps.add(stepOf(cell)));
    return Endpoints.Request.json("POST", "/v1/tables/%s/rows/%s".formatted(name, Endpoints.encode(row).replace(".", "%2E")), body);
  }

  /** The size of a mutation's body without any cell. */
  static long emptyBodyBytes() {
    return "{\"then\":[]}".length();
  }

  /** What a cell adds to that, with its comma. */
  static long bodyBytesOf(Cell cell) {
    Cell empty = new Cell(cell.column(), cell.timestamp(), new byte[0]);
    return JSON.writeValueAsBytes(stepOf(empty)).length + 4L * Math.ceilDiv(cell.value().length, 3) + 1;
  }

  private static ObjectNode stepOf(Cell cell) {
    ObjectNode set = JSON.createObjectNode().put("op", "set").put("column", cell.column()).put("value", cell.value());
    cell.timestamp().ifPresent(timestamp -> set.put("timestamp", timestamp));
    return set;
  }
}
