package io.flotilla.cli.backup;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.age.AgeKey;
import io.flotilla.backup.age.Encryption;
import io.flotilla.cli.common.InputFile;
import io.flotilla.os.UserPaths;
import io.flotilla.text.TextFile;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The key of encrypted backups. */
final class KeyOption {
  private static final String VARIABLE = "FLOTILLA_BACKUP_KEY_FILE";

  @Option(names = "--key-file", paramLabel = "FILE",
      description = "the backup encryption key, from 'backup key' or age-keygen (default: $" + VARIABLE + ")")
  private String named;

  /** The file is read only once, because it may be a pipe. */
  private Optional<AgeKey> read = Optional.empty();

  /** An empty name is refused. Otherwise a script with an unset variable would silently make a plain backup. */
  Optional<AgeKey> key() throws IOException {
    String name = named != null ? named : System.getenv(VARIABLE);
    if (name == null || read.isPresent()) {
      return read;
    }
    String source = named != null ? "--key-file" : "$" + VARIABLE;
    if (name.isBlank()) {
      throw new CommandFailedException(source + " is empty: must name the file of a key");
    }
    if (name.contains("AGE-SECRET-KEY")) { // Otherwise an error of the file system would show the key.
      throw new CommandFailedException(source + " must name a file, and not the key itself");
    }
    Path file = pathOf(name.stripTrailing(), source);
    try {
      read = Optional.of(AgeKey.parse(TextFile.read(file)));
      return read;
    } catch (NoSuchFileException missing) {
      throw new CommandFailedException("%s: %s does not exist".formatted(source, InputFile.nameOf(file)), missing);
    } catch (BadFileException bad) {
      throw new CommandFailedException("%s is not a key: %s".formatted(InputFile.nameOf(file), bad.getMessage()), bad);
    }
  }

  private static Path pathOf(String name, String source) {
    try {
      return UserPaths.of(name);
    } catch (IllegalArgumentException unexpanded) {
      throw new CommandFailedException(source + ": " + unexpanded.getMessage(), unexpanded);
    }
  }

  Encryption encryption() throws IOException {
    return key().<Encryption>map(key -> key).orElse(Encryption.NONE);
  }

  /** Ends the report about a new backup, so that a key that did not reach the command is noticed. */
  static String describe(Encryption encryption) {
    return encryption.isOn() ? "It is encrypted." : "It is not encrypted.";
  }
}
