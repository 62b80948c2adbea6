package io.flotilla.cli.admin;

import static io.flotilla.cli.common.Tables.list;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Tables;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** {@code flotilla transactions}: the transactions that keep keys locked. */
@Command(name = "transactions", description = "Shows the transactions that have been undecided for over a second, and the groups that they wait for.")
public final class TransactionsCommand implements Callable<Integer> {
  @Mixin
  private AdminRequests cluster;

  @Override
  public Integer call() throws IOException {
    JsonNode report = cluster.send(Endpoints.Request.get(AdminRequests.path("transactions")));
    Tables table = new Tables("TRANSACTION", "AGE", "GROUPS", "WAITING FOR", "KEYS");
    report.path("transactions").forEach(open -> table.row(open.path("id").asString(),
        Quantities.time(Duration.ofMillis(open.path("ageMillis").asLong())), list(open.path("groups")), list(open.path("waitingFor")), list(open.path("keys"))));
    cluster.print(report, (report.path("transactions").isEmpty() ? "No undecided transaction was found." : table.text())
        + (report.path("silentGroups").isEmpty() ? "" : "%nThese groups do not respond: %s.".formatted(list(report.path("silentGroups")))));
    return 0;
  }
}
