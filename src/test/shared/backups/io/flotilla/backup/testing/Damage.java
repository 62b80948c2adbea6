package io.flotilla.backup.testing;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.repository.DamagedException;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.PackCheck;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.SliceIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Causes and finds damage in a repository. */
public final class Damage {
  private Damage() {}

  public static void flip(Path file, int position) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[position] ^= 1;
    Files.write(file, bytes);
  }

  /** Reads all files of all backups, and returns a sentence for each fault. */
  public static List<String> faultsIn(Repository repository) throws IOException {
    PackCheck packs = new PackCheck(repository, true, _ -> { });
    List<String> faults = new ArrayList<>();
    for (String id : repository.ids()) {
      try {
        Manifest backup = repository.manifest(id);
        try (LocalFile data = repository.data(backup); SliceIndex _ = repository.index(backup);
            BackupReader _ = BackupReader.open(data.read())) {
          faults.addAll(packs.badPacksOf(backup).values());
        }
      } catch (DamagedException damaged) {
        faults.add(damaged.getMessage());
      }
    }
    return faults;
  }
}
