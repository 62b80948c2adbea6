package io.flotilla.cli.backup;

import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.Repository;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.TerminalContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup verify}. */
@Command(name = "verify", description = "Checks that backups are complete and undamaged. Needs no cluster.",
    footer = {"", "In a repository, it checks all backups, and lists each damaged file with the affected objects.",
      "Exit status: 0 all is intact, 1 something is not, 2 wrong usage."})
final class VerifyCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private PlaceOptions places;

  @Parameters(paramLabel = "PLACE", description = "a repository or a file; '-': standard input")
  private String place;

  @Option(names = "--backup", paramLabel = "ID", description = "check only this backup of the repository")
  private String id;

  @Option(names = "--quick", description = "check only the sizes of the packs, and do not read them")
  private boolean isQuick;

  @Option(names = "--json", description = "print JSON; for a repository, a line for each backup and each lost object")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    if (id != null || isQuick || places.isRepository(place)) {
      try (Repository repository = places.existingAt(place)) {
        String chosen = repository.choose(Optional.ofNullable(id));
        return new RepositoryVerify(repository, !isQuick, json, out, err)
            .run(id == null ? repository.ids() : List.of(chosen)) ? 0 : 1;
      }
    }
    Path file = places.fileAt(place);
    Contents contents = BackupFiles.verify(file, places.encryption(), err);
    out.println(json ? contents.toJson() : "%s is intact: %s.".formatted(InputFile.nameOf(file), contents.describe()));
    Parts.sayWhatIsLacking(contents.summary().header(), new TerminalContext(err));
    return 0;
  }
}
