package io.flotilla.cli.table;

import static io.flotilla.cli.common.Json.JSON;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_PRECON_FAILED;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The work of {@code tables create}: reads the definition, and writes it again with the named rules. */
record TableChange(String table, List<FamilyOption> named) {
  private static final int MAX_ROUNDS = 10;

  /** Returns the lines that say what has changed. */
  List<String> apply(Endpoints nodes) throws IOException {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      Answer found = nodes.send(Request.get(TablesCommand.pathOf(table)));
      boolean isNew = found.status() == HTTP_NOT_FOUND;
      JsonNode before = isNew ? JSON.createObjectNode().put("revision", 0) : Endpoints.ok(found);
      Answer written = nodes.send(requestAfter(before));
      if (written.status() != HTTP_PRECON_FAILED) {
        JsonNode after = Endpoints.ok(written);
        return isNew ? List.of("created " + table) : report(before.path("families"), after.path("families"));
      }
    }
    throw new CommandFailedException("another client keeps changing the table; rerun the command");
  }

  /** Names all families with all rules, because nodes of 1.5.0 reset the rules that a request leaves out. */
  private Request requestAfter(JsonNode before) {
    ObjectNode families = before.has("families") ? before.get("families").asObject().deepCopy() : JSON.createObjectNode();
    named.forEach(family -> families.withObjectProperty(family.name()).setAll((ObjectNode) family.rules()));
    Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
    if (before.has("revision")) { // Otherwise a copy at a stalled node could undo a later change.
      headers.put("Flotilla-Revision", before.get("revision").asString());
    }
    return new Request("PUT", TablesCommand.pathOf(table), headers, JSON.writeValueAsBytes(Map.of("families", families)));
  }

  private List<String> report(JsonNode before, JsonNode after) {
    List<String> lines = new ArrayList<>();
    after.forEachEntry((family, rules) -> {
      if (before.has(family)) {
        lines.addAll(changeOf(family + ": versions", before.get(family).path("versions"), rules.path("versions")));
        lines.addAll(changeOf(family + ": max-age", before.get(family).path("maxAge"), rules.path("maxAge")));
      } else {
        lines.add("  " + family + ": added with " + new FamilyOption(family, rules).rulesText());
      }
    });
    lines.addFirst((lines.isEmpty() ? "unchanged " : "updated ") + table);
    return lines;
  }

  private static List<String> changeOf(String rule, JsonNode before, JsonNode after) {
    return before.equals(after) ? List.of()
        : List.of("  %s %s -> %s".formatted(rule, before.asString("none"), after.asString("none")));
  }
}
