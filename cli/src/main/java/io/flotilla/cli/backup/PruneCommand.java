package io.flotilla.cli.backup;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.Pruning;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Retention;
import io.flotilla.backup.repository.Sweep;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.IntSummaryStatistics;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla backup prune}. */
@Command(name = "prune", description =
    "Deletes old backups of a repository, and the packs that no backup needs. Needs no cluster.",
    footer = {"", "A backup stays if any rule keeps it, or if it is the newest with one of its parts. Days are in UTC.",
      "Partial backups do not count against complete ones: --keep-last 3 keeps the last three complete backups too.",
      "Nothing is deleted if a backup that would stay is damaged, or the file backups/ID.json of any backup.",
      "Example: flotilla backup prune /mnt/backups/shop --keep-daily 7 --keep-weekly 4"})
final class PruneCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private PlaceOptions places;

  @Parameters(paramLabel = "REPOSITORY", description = "a folder, or s3://BUCKET/FOLDER")
  private String place;

  @Option(names = "--keep-last", paramLabel = "N", description = "keep the last N backups")
  private int last;

  @Option(names = "--keep-daily", paramLabel = "N",
      description = "keep the newest backup of each of the last N days that have any")
  private int days;

  @Option(names = "--keep-weekly", paramLabel = "N", description = "the same for weeks")
  private int weeks;

  @Option(names = "--keep-monthly", paramLabel = "N", description = "the same for months")
  private int months;

  @Option(names = "--dry-run", description = "only show what would be deleted")
  private boolean isDryRun;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    IntSummaryStatistics counts = IntStream.of(last, days, weeks, months).summaryStatistics();
    if (counts.getMin() < 0 || counts.getMax() == 0) {
      throw new ParameterException(spec.commandLine(),
          "Specify what to keep, such as --keep-daily 7. No number may be negative.");
    }
    try (Repository repository = places.existingAt(place)) {
      Pruning pruning = new Pruning(repository, new Retention(last, days, weeks, months), TerminalContext.of(spec));
      Pruning.Plan plan = isDryRun ? pruning.plan() : Interruption.reaching(pruning::run);
      print(plan, Sweep.after(pruning, plan, isDryRun), spec.commandLine().getOut());
    }
    return 0;
  }

  private void print(Pruning.Plan plan, Sweep.Result swept, PrintWriter out) {
    if (json) {
      ObjectNode result = JSON.createObjectNode().put("kept", plan.kept().size()).put("freedBytes", swept.freedBytes())
          .put("retainedBytes", swept.retainedBytes()).put("abortedUploads", swept.abortedUploads());
      plan.removed().forEach(result.putArray("removed")::add);
      result.set("keptForParts", JSON.valueToTree(plan.keptForParts()));
      out.println(result);
      swept.notes().forEach(spec.commandLine().getErr()::println);
      return;
    }
    String verb = isDryRun ? "Would remove" : "Removed";
    plan.removed().forEach(id -> out.println(verb + " " + id));
    plan.keptForParts().forEach((id, parts) ->
        out.println("%s stays, because no newer backup has %s.".formatted(id, Parts.describe(parts))));
    out.println("%s %s with %s. %s.".formatted(verb, Quantities.count(plan.removed().size(), "backup"),
        Quantities.bytes(plan.freedBytes()), Quantities.count(plan.kept().size(), "stays", "stay")));
    swept.notes().forEach(out::println);
  }
}
