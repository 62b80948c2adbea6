package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.text.Quantities;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code flotilla moves}: the moves of shards. */
@Command(name = "moves", preprocessor = AdminRequests.ShowByDefault.class, description = "Shows and cancels shard moves.")
public final class MovesCommand {
  @Command(name = "list", description = "Shows the moves in progress, the last 100 finished ones, and the planned ones.")
  void list(@Mixin AdminRequests cluster) throws IOException {
    JsonNode moves = cluster.send(Request.get(path("moves")));
    Tables table = new Tables("MOVE", "SHARD", "FROM", "TO", "PHASE", "COPIED", "PAUSE", "REASON");
    for (JsonNode move : moves.path("moves")) {
      String copied = move.hasNonNull("copiedBytes") ? Quantities.bytes(move.path("copiedBytes").asLong()) : "unknown";
      String total = move.hasNonNull("totalBytes") ? " of " + Quantities.bytes(move.path("totalBytes").asLong()) : "";
      table.row(move.path("number"), move.path("shard").asString(), move.path("from").asString(), move.path("to").asString(), move.path("phase").asString(),
          copied + total, move.hasNonNull("stallMillis") ? move.path("stallMillis") + " ms" : "-",
          move.path("waitingFor").asString(move.path("problem").asString("-")));
    }
    cluster.print(moves, table.text() + BalanceCommand.steps(cluster.send(Request.get(path("balance"))), "shard"::equals).orElse(""));
  }

  @Command(name = "cancel", description = "Cancels a move that is not committed yet. The shard stays in its group.")
  void cancel(@Mixin AdminRequests cluster, @Parameters(paramLabel = "MOVE") String move) throws IOException {
    cluster.print(cluster.begin(Request.of("DELETE", path("moves", move))), "Move %s is cancelled.".formatted(move));
  }
}
