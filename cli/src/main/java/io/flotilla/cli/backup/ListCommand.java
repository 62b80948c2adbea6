package io.flotilla.cli.backup;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.repository.DamagedException;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.cli.common.Tables;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla backup list}. */
@Command(name = "list", description = "Lists the backups of a repository, the oldest first. Needs no cluster.")
final class ListCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private PlaceOptions places;

  @Parameters(paramLabel = "REPOSITORY", description = "a folder, or s3://BUCKET/FOLDER")
  private String place;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    List<Manifest> backups = new ArrayList<>();
    int status = 0;
    try (Repository repository = places.existingAt(place)) {
      for (String id : repository.ids()) {
        try {
          backups.add(repository.manifest(id));
        } catch (DamagedException damaged) {
          spec.commandLine().getErr().println(damaged.getMessage() + ".");
          status = 1;
        }
      }
    }
    print(backups, spec.commandLine().getOut());
    return status;
  }

  private void print(List<Manifest> backups, PrintWriter out) {
    if (json) {
      out.println(JSON.createArrayNode().addAll(backups.stream().map(ListCommand::jsonOf).toList()));
    } else {
      Tables table = new Tables("BACKUP", "ADDED", "CONTENTS", "LACKS");
      backups.forEach(backup -> table.row(backup.id(), Quantities.bytes(backup.writtenBytes()),
          Printable.line(backup.contents()), backup.lacks().isEmpty() ? "-" : Printable.line(String.join(", ", backup.lacks()))));
      table.print(out);
    }
  }

  static ObjectNode jsonOf(Manifest backup) {
    return JSON.createObjectNode().put("id", backup.id()).put("writtenBytes", backup.writtenBytes())
        .setAll((ObjectNode) backup.summary());
  }
}
