package io.flotilla.cli.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.flotilla.backup.age.AgeKey;
import io.flotilla.cli.common.InputFile;
import io.flotilla.os.DurableFiles;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup key}. */
@Command(name = "key", description = "Generates an encryption key for backups. Needs no cluster.",
    footer = {"", "A lost key is a lost backup, so keep a copy apart from the cluster and from the backups.",
      "", "Example:", "  flotilla backup key shop.key", "  flotilla backup create /mnt/backups/shop/ --key-file shop.key"})
final class KeyCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "a new file, which only its owner may read; or '-' for standard output")
  private Path file;

  @Override
  public Integer call() throws IOException {
    if (file.toString().equals("-")) {
      AgeKey.newKeyFile().lines().forEach(spec.commandLine().getOut()::println);
      return 0;
    }
    String name = InputFile.nameOf(file);
    try {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } catch (FileAlreadyExistsException exists) {
      throw new CommandFailedException(name + " exists already. A key is never overwritten, because backups may need it", exists);
    } catch (NoSuchFileException missing) {
      throw new CommandFailedException("cannot write %s: its folder does not exist".formatted(name), missing);
    }
    DurableFiles.writeSecret(file, AgeKey.newKeyFile().getBytes(US_ASCII));
    spec.commandLine().getOut().println(
        "Wrote %s. A lost key is a lost backup, so keep a copy apart from the cluster and from the backups.".formatted(name));
    return 0;
  }
}
