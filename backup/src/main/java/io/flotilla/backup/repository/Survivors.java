package io.flotilla.backup.repository;

import io.flotilla.files.FilePart;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Proves that the backups which a prune keeps are whole. Otherwise a damaged one could displace the last good one. */
final class Survivors {
  private final Repository repository;
  private final CommandContext context;
  /** The first fault of each backup, by its id. */
  private final SortedMap<String, String> faults = new TreeMap<>();

  Survivors(Repository repository, CommandContext context) {
    this.repository = repository;
    this.context = context;
  }

  /** Refuses any damaged manifest, because its backup may be the only one with some part. */
  List<Manifest> manifestsOf(List<String> ids) throws IOException {
    List<Manifest> backups = new ArrayList<>();
    for (String id : ids) {
      try {
        backups.add(repository.manifest(id));
      } catch (DamagedException damaged) {
        faults.put(id, damaged.getMessage());
      }
    }
    throwIfDamaged();
    return backups;
  }

  /** Both lists have the oldest backup first. */
  void requireWhole(List<Manifest> kept, List<Manifest> removed) throws IOException {
    PackCheck sizes = new PackCheck(repository, false, context);
    for (Manifest backup : kept) {
      noteFirst(backup, sizes.badPacksOf(backup));
      checkOwnFiles(backup);
    }
    throwIfDamaged();
    PackCheck bytes = new PackCheck(repository, true, context);
    for (Manifest former : removed.stream().filter(Survivors::hasFiles).toList()) {
      Optional<Manifest> successor =
          kept.stream().filter(backup -> hasFiles(backup) && backup.id().compareTo(former.id()) > 0).findFirst();
      if (successor.isPresent()) {
        noteFirst(successor.get(), bytes.badAmong(packsAdded(successor.get(), former)));
      }
    }
    throwIfDamaged();
  }

  private void checkOwnFiles(Manifest backup) throws IOException {
    try {
      repository.data(backup).close();
      repository.index(backup).close();
    } catch (DamagedException damaged) {
      faults.putIfAbsent(backup.id(), damaged.getMessage());
    }
  }

  /** Damage in a shared pack has hit the former backup too. So a nightly prune reads only about a day's new bytes. */
  private static Map<Pack, Long> packsAdded(Manifest successor, Manifest former) {
    Map<Pack, Long> added = new HashMap<>(successor.packSizes());
    added.keySet().removeAll(former.packSizes().keySet());
    return added;
  }

  private static boolean hasFiles(Manifest backup) {
    return backup.parts().contains(FilePart.NAME);
  }

  private void noteFirst(Manifest backup, Map<Pack, String> badPacks) {
    badPacks.values().forEach(fault -> faults.putIfAbsent(backup.id(), fault));
  }

  private void throwIfDamaged() {
    if (!faults.isEmpty()) {
      Set<String> reasons = new TreeSet<>(faults.values());
      throw new CommandFailedException(("%s, so nothing was deleted. 'backup verify' shows what is lost, and "
          + "'backup create --full' makes a whole backup. To discard what is damaged, delete all versions of %s").formatted(
          String.join("; ", reasons), faults.keySet().stream().map(Manifest::nameOf).collect(Collectors.joining(" "))));
    }
  }
}
