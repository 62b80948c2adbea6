package io.flotilla.cli.files;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** {@code flotilla files status}: the file store in numbers, and each node's part. */
@Command(name = "status", description = "Shows the objects, and each node's chunks, space, pending copies and scrubbing.")
final class StatusCommand implements Callable<Integer> {
  @Mixin
  private AdminRequests cluster;

  @Override
  public Integer call() throws IOException {
    JsonNode status = Endpoints.ok(cluster.ask(Request.get("/v1/files")));
    List<String> lines = new ArrayList<>(List.of(namesOf(status), chunksOf(status), "", nodesOf(status).text()));
    if (CheckResult.sum(status, "unreadablePieces") > 0) {
      lines.addAll(List.of("", "Some file data has no good copy on any reachable node. 'flotilla files check' lists the affected objects."));
    }
    cluster.print(status, String.join(System.lineSeparator(), lines));
    return 0;
  }

  private static String namesOf(JsonNode status) {
    return "%s with %s in %s; %s".formatted(Quantities.count(status.path("objects").asLong(), "object"),
        Tables.size(status.path("objectBytes")), Quantities.count(status.path("buckets").asLong(), "bucket"),
        Quantities.count(status.path("uploads").asLong(), "unfinished upload"));
  }

  private static String chunksOf(JsonNode status) {
    return "%s with %s of live data; %s (fewer than %s)".formatted(Quantities.count(status.path("chunks").asLong(), "chunk"),
        Tables.size(status.path("liveBytes")), Quantities.count(status.path("shortChains").asLong(), "short chain"),
        Quantities.count(status.path("chainSize").asLong(), "copy", "copies"));
  }

  private static Tables nodesOf(JsonNode status) {
    Tables table = new Tables("NODE", "STATE", "CHUNKS", "LIVE", "STORED", "FREE", "PENDING COPIES", "DAMAGED BLOCKS", "SCRUBBING");
    for (JsonNode node : status.path("nodes")) {
      JsonNode report = node.path("report");
      String state = node.path("state").asString() + (node.path("full").asBoolean() ? ", full" : "");
      table.row(node.path("id").asString(), report.isObject() ? state : state + ", no response", node.path("chunks"),
          Tables.size(node.path("liveBytes")), Tables.size(report.path("storedBytes")), Tables.size(report.path("freeBytes")),
          report.path("pendingCopies").asString("?"), report.path("damagedBlocks").asString("?"),
          report.isObject() ? scrubbingOf(report) : "?");
    }
    return table;
  }

  private static String scrubbingOf(JsonNode report) {
    long left = report.path("chunksToScrub").asLong();
    if (left > 0) {
      return Quantities.count(left, "chunk") + " left";
    }
    return report.path("checking").asBoolean() ? "checking"
        : Quantities.time(Duration.ofMillis(report.path("sinceScrubMillis").asLong())) + " ago";
  }
}
