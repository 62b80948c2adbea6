package io.flotilla.backup.salvage;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.FileTally;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.create.NewBackupFile;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.RunMark;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.work.CommandContext;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Where a salvage stores its backup. */
public sealed interface Target extends Closeable {
  /** The stream for the backup's file. It need not be closed. */
  OutputStream out();

  /** Verifies the backup, and makes it exist. */
  Stored commit(CommandContext context) throws IOException, InterruptedException;

  /** {@code id} is present in a repository. */
  record Stored(String contents, Optional<String> id) {}

  /** A new file. */
  record OfFile(NewBackupFile file) implements Target {
    @Override
    public OutputStream out() {
      return file.out();
    }

    @Override
    public Stored commit(CommandContext context) throws IOException {
      BackupSummary summary = file.commit(context);
      return new Stored(new Contents(summary, new FileTally(), Set.of()).describe(), Optional.empty());
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /** The base's repository. The new backup shares the base's packs, if it has its files. */
  record BesideBase(OpenedBackup.Packs base, LocalFile data, OutputStream out) implements Target {
    public static BesideBase of(OpenedBackup.Packs base) throws IOException {
      LocalFile data = base.repository().storage().newDraft();
      return new BesideBase(base, data, data.write());
    }

    @Override
    public Stored commit(CommandContext context) throws IOException, InterruptedException {
      out.close();
      Contents contents = verify(context);
      Repository repository = base.repository();
      try (RunMark mark = RunMark.ofCreate(repository.storage(), context.randomLong());
          LocalFile index = repository.storage().newDraft()) {
        SortedMap<String, Long> packs = new TreeMap<>();
        if (contents.has(Parts.FILES)) {
          repository.copyIndex(base.manifest(), index);
          packs.putAll(base.manifest().packs());
        } else {
          index.write().close();
        }
        Manifest manifest = new Manifest(Manifest.idAt(contents.summary().header().time()), contents.describe(),
            contents.toJson(), Files.size(data.path()) + Files.size(index.path()), data.sha256(), index.sha256(), packs);
        repository.commit(manifest, data, index, mark);
        return new Stored(manifest.contents(), Optional.of(manifest.id()));
      }
    }

    private Contents verify(CommandContext context) throws IOException {
      try (BackupReader reader = BackupReader.open(data.read("verifying", context))) {
        return Contents.read(reader, _ -> { });
      }
    }

    @Override
    public void close() throws IOException {
      try (data) {
        out.close();
      }
    }
  }
}
