package io.flotilla.cli.common;

import io.flotilla.terminal.Terminal;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Prints a table. Each column is as wide as its widest cell, and no cell can break its row. */
public final class Tables {
  private static final String GAP = "  ";

  private final List<List<String>> rows = new ArrayList<>();

  public Tables(String... headings) {
    rows.add(List.of(headings));
  }

  public Tables row(Object... cells) {
    List<String> row = new ArrayList<>();
    for (Object cell : cells) {
      row.add(Printable.name(String.valueOf(cell)));
    }
    rows.add(row);
    return this;
  }

  public void print(PrintWriter out) {
    out.println(text());
    out.flush();
  }

  public String text() {
    int[] widths = IntStream.range(0, rows.getFirst().size()).map(this::width).toArray();
    return rows.stream().map(row -> IntStream.range(0, row.size())
        .mapToObj(column -> row.get(column) + " ".repeat(widths[column] - Terminal.widthOf(row.get(column))))
        .collect(Collectors.joining(GAP)).stripTrailing()).collect(Collectors.joining(System.lineSeparator()));
  }

  private int width(int column) {
    return rows.stream().mapToInt(row -> Terminal.widthOf(row.get(column))).max().orElse(0);
  }

  /** An array of texts as one cell. */
  public static String list(JsonNode texts) {
    return texts.isEmpty() ? "-" : texts.valueStream().map(JsonNode::asString).collect(Collectors.joining(", "));
  }

  /** A table of the replicas in a response to {@code GET /v1/groups}. */
  public static Tables groups(JsonNode groups) {
    Tables table = new Tables("GROUP", "LEADER", "NODE", "ROLE", "TERM", "COMMIT", "APPLIED", "LAST", "SNAPSHOT", "PINNED",
        "MEMORY", "DISK", "FAILOVER");
    for (JsonNode group : groups.path("groups")) {
      for (JsonNode replica : group.path("replicas")) {
        table.row(group.path("id").asString(), group.path("leader").asString("-"), replica.path("node").asString(),
            replica.path("role").asString(), replica.path("term").asLong(), replica.path("commitIndex").asLong(),
            replica.path("lastApplied").asLong(), replica.path("lastIndex").asLong(), replica.path("snapshotIndex").asLong(),
            group.path("pinned").asBoolean() ? "yes" : "-", size(replica.path("memoryBytes")), size(replica.path("diskBytes")),
            group.path("failover").asString("-"));
      }
    }
    if (groups.findValue("failover") == null) { // Only a cluster with a witness has the last column.
      table.rows.replaceAll(row -> row.subList(0, row.size() - 1));
    }
    return table;
  }

  /** A number of bytes as one cell. A node that does not respond has no sizes. */
  public static String size(JsonNode bytes) {
    return bytes.isNumber() ? Quantities.bytes(bytes.asLong()) : "?";
  }
}
