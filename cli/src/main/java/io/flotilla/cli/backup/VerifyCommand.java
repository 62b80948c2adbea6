package io.flotilla.cli.backup;

import io.flotilla.backup.BackupSummary;
import io.flotilla.cli.common.InputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup verify}. */
@Command(name = "verify", description = "Checks that a backup is complete and undamaged. Needs no cluster.")
final class VerifyCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "the backup; '-': standard input")
  private Path file;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    BackupSummary summary = BackupFiles.verify(file, spec.commandLine().getErr());
    spec.commandLine().getOut().println(json ? BackupFiles.jsonOf(summary)
        : "%s is intact: %s.".formatted(InputFile.nameOf(file), BackupFiles.describe(summary)));
    return 0;
  }
}
