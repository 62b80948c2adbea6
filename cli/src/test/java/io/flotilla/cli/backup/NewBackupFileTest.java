package io.flotilla.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.contents.Summaries;
import io.flotilla.backup.create.NewBackupFile;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file with the backup's name is always whole, and no other file is left or replaced. */
class NewBackupFileTest {
  private final PrintWriter err = new PrintWriter(new StringWriter());

  @TempDir
  private Path folder;

  @Test
  void theFileIsPrivateAndGetsItsNameOnlyWhenItIsCommitted() throws IOException {
    Path target = folder.resolve("my shop.gz");
    try (NewBackupFile file = create(target)) {
      writeBackup(file, true);
      assertThat(target).doesNotExist();
      assertThat(Files.getPosixFilePermissions(files().getFirst())).isEqualTo(PosixFilePermissions.fromString("rw-------"));

      assertThat(Summaries.describe(file.commit(_ -> { }))).isEqualTo("1 key (3 B) and 0 users, from 1970-01-01T00:00:00Z");
    }

    assertThat(files()).containsExactly(target);
    assertThat(BackupFiles.verify(target, Encryption.NONE, err).summary().keys()).isOne();
  }

  @Test
  void aCutOffFileIsRemoved() throws IOException {
    try (NewBackupFile file = create(folder.resolve("shop.gz"))) {
      writeBackup(file, false);

      assertThatThrownBy(() -> file.commit(_ -> { })).isInstanceOf(BadFileException.class).hasMessageContaining("truncated");
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aFileThatAppearsMeanwhileIsKept() throws IOException {
    Path target = folder.resolve("shop.gz");
    try (NewBackupFile file = create(target)) {
      writeBackup(file, true);
      Files.writeString(target, "other");

      assertThatThrownBy(() -> file.commit(_ -> { })).hasMessageContaining("exists already");
    }
    assertThat(files()).containsExactly(target);
    assertThat(target).hasContent("other");
  }

  @Test
  void aTargetThatCannotBeUsedIsRefusedAtOnce() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("nowhere"));

    assertThatThrownBy(() -> create(link)).hasMessageContaining("exists already");
    assertThatThrownBy(() -> create(folder))
        .hasMessageEndingWith("is a folder: must be the name of a new file");
    assertThatThrownBy(() -> create(folder.resolve("a/b.gz")))
        .hasMessageEndingWith("no folder " + folder.resolve("a"));
    assertThatThrownBy(() -> create(Path.of("-"))).hasMessageStartingWith("a backup must be written to a file");
    assertThat(files()).containsExactly(link);
  }

  @Test
  void verifyNamesTheFileThatItRefuses() throws IOException {
    Path empty = Files.createFile(folder.resolve("empty"));

    assertThatThrownBy(() -> BackupFiles.verify(empty, Encryption.NONE, err)).hasMessage(empty + ": line 1: not a backup, but an empty file");
    assertThatThrownBy(() -> BackupFiles.verify(folder, Encryption.NONE, err)).hasMessage(folder + " is a folder: must be a file");
    assertThatThrownBy(() -> BackupFiles.verify(folder.resolve("x"), Encryption.NONE, err)).hasMessageEndingWith("x does not exist");
  }

  private static NewBackupFile create(Path target) throws IOException {
    return NewBackupFile.create(target, Encryption.NONE);
  }

  private static void writeBackup(NewBackupFile file, boolean finishes) throws IOException {
    try (BackupWriter writer = new BackupWriter(file.out(), new BackupHeader(Instant.EPOCH, "1.0.0", 1), AccessList.EMPTY)) {
      writer.write(new SavedKey(Key.of("a"), new byte[2], 1, 1, 1, Optional.empty()));
      if (finishes) {
        writer.finish();
      }
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
