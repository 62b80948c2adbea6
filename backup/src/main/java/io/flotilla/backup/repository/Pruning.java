package io.flotilla.backup.repository;

import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the backups that a {@link Retention} does not keep, and the files that no other backup needs. The newest backup
 * of each part stays. A prune may stop at any step. The order of the steps makes it safe while backups are created:
 *
 * <ol>
 * <li>It sets its mark, and lists what it may delete. A later {@code create} uses only its own packs, and those of the
 * newest backup, which stays.
 *   <li>It begins again if a {@code create} is running, and deletes the marks of dead ones.
 *   <li>It reads all manifests, also those that are new since the first step, and spares their files.
 *   <li>It checks the {@link Survivors}, and syncs their files. It plans again if a newer backup needs a file of its plan.
 *   <li>It deletes manifests before their files, so each backup that is listed is whole. It deletes indexes before packs.
 * Otherwise a {@code create} could reuse those packs through a manifest that a {@code create} without a mark stores late.
 * </ol>
 */
public record Pruning(Repository repository, Retention retention, CommandContext context) {
  private static final Comparator<Storage.Item> ORDER_OF_DELETION =
      Comparator.comparing((Storage.Item item) -> !isManifest(item.name()))
          .thenComparing(item -> !Manifest.isOfBackup(item.name()));

  /**
   * What a prune does.
   *
   * @param keptForParts the backups that no rule keeps, each with the parts that no newer backup has
   * @param files those to delete, the manifests first
   */
  public record Plan(List<String> removed, List<Manifest> kept, SortedMap<String, List<String>> keptForParts,
      List<Storage.Item> files) {
    public long freedBytes() {
      return files.stream().mapToLong(Storage.Item::sizeBytes).sum();
    }
  }

  /** Changes nothing. */
  public Plan plan() throws IOException {
    return planOf(candidates());
  }

  public Plan run() throws IOException, InterruptedException {
    try (RunMark mark = RunMark.ofPrune(repository.storage(), context.randomLong())) {
      for (boolean isFirst = true;; isFirst = false) {
        List<Storage.Item> candidates = candidates();
        List<RunMark.Other> others = mark.others();
        if (others.stream().noneMatch(other -> other.isAlive() && other.creates())) {
          return delete(candidates, others);
        }
        if (isFirst) {
          context.say("Waiting for a 'backup create'. One that was killed counts as ended after %d minutes."
              .formatted(RunMark.DEAD_AFTER.toMinutes()));
        }
        Pause.of(RunMark.LOOK_AGAIN);
      }
    }
  }

  private Plan delete(List<Storage.Item> candidates, List<RunMark.Other> others) throws IOException {
    deleteMarks(others.stream().filter(RunMark.Other::creates));
    boolean isAlone = others.stream().noneMatch(RunMark.Other::isAlive);
    Plan plan = syncedPlanOf(candidates.stream().filter(item -> isAlone || !LocalFile.isNameOfDraft(item.name())).toList());
    try (Progress progress = context.progress("deleting", Progress.Unit.BYTES, plan.freedBytes())) {
      for (Storage.Item file : plan.files) {
        repository.storage().delete(file.name());
        progress.advance(file.sizeBytes());
      }
    }
    // Only now, because a prune that merely seems dead may still delete what was unnamed when it began.
    deleteMarks(others.stream().filter(other -> !other.isAlive()));
    return plan;
  }

  private Plan syncedPlanOf(List<Storage.Item> candidates) throws IOException {
    while (true) {
      Plan plan = planOf(candidates);
      if (plan.files.isEmpty()) {
        return plan;
      }
      repository.storage().sync(filesOf(plan.kept));
      if (!harmsNewBackup(plan)) {
        return plan;
      }
    }
  }

  /** The checks can take minutes. Meanwhile, a {@code create} that was taken for dead may have stored its manifest. */
  private boolean harmsNewBackup(Plan plan) throws IOException {
    Set<String> known = new HashSet<>(plan.removed);
    plan.kept.forEach(backup -> known.add(backup.id()));
    List<String> added = repository.ids().stream().filter(id -> !known.contains(id)).toList();
    Set<String> needed = filesOf(new Survivors(repository, context).manifestsOf(added));
    return plan.files.stream().map(Storage.Item::name).anyMatch(needed::contains);
  }

  private void deleteMarks(Stream<RunMark.Other> dead) throws IOException {
    for (Storage.Item file : dead.flatMap(other -> other.files().stream()).toList()) {
      repository.storage().delete(file.name());
    }
  }

  /** Only files with our own kinds of names. */
  private List<Storage.Item> candidates() throws IOException {
    Storage storage = repository.storage();
    return Stream.of(repository.packs().values().stream(),
        storage.list(Manifest.FOLDER).stream().filter(item -> Manifest.isOfBackup(item.name())),
        storage.list(Storage.DRAFTS).stream().filter(item -> LocalFile.isNameOfDraft(item.name())))
        .flatMap(items -> items).toList();
  }

  private Plan planOf(List<Storage.Item> candidates) throws IOException {
    List<String> listed = candidates.stream().map(Storage.Item::name).filter(Pruning::isManifest).map(Manifest::idOf)
        .sorted().toList();
    Survivors survivors = new Survivors(repository, context);
    List<Manifest> backups = survivors.manifestsOf(repository.ids());
    if (backups.isEmpty() && candidates.stream().anyMatch(item -> item.name().startsWith(Pack.FOLDER))) {
      throw new CommandFailedException("%s has packs, but no backup in %s, so nothing was deleted"
          .formatted(repository.storage(), Manifest.FOLDER));
    }
    Instant now = context.now();
    Set<String> unwanted = new HashSet<>(listed);
    unwanted.removeAll(retention.keptOf(listed, backups, now));
    SortedMap<String, List<String>> keptForParts = newestOfEachPart(backups.stream()
        .filter(backup -> listed.contains(backup.id())).toList(), now);
    keptForParts.keySet().retainAll(unwanted);
    unwanted.removeAll(keptForParts.keySet());
    List<Manifest> removed = backups.stream().filter(backup -> unwanted.contains(backup.id())).toList();
    List<Manifest> kept = backups.stream().filter(backup -> !unwanted.contains(backup.id())).toList();
    survivors.requireWhole(kept, removed);
    Set<String> needed = filesOf(kept);
    return new Plan(removed.stream().map(Manifest::id).toList(), kept, keptForParts,
        candidates.stream().filter(item -> !needed.contains(item.name()))
            .sorted(ORDER_OF_DELETION).toList());
  }

  /** The parts, by the id of the newest backup that has them. */
  static SortedMap<String, List<String>> newestOfEachPart(List<Manifest> oldestFirst, Instant now) {
    Map<String, String> newest = new TreeMap<>();
    oldestFirst.stream().filter(backup -> !Manifest.isFromFuture(backup.id(), now))
        .forEach(backup -> backup.parts().forEach(part -> newest.put(part, backup.id())));
    return new TreeMap<>(newest.keySet().stream().collect(Collectors.groupingBy(newest::get)));
  }

  private static Set<String> filesOf(List<Manifest> backups) {
    return backups.stream().flatMap(backup -> backup.files().stream()).collect(Collectors.toSet());
  }

  private static boolean isManifest(String name) {
    return name.endsWith(".json");
  }
}
