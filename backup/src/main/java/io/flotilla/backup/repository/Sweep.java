package io.flotilla.backup.repository;

import io.flotilla.backup.repository.BucketStorage.Refused;
import io.flotilla.backup.repository.BucketStorage.Upload;
import io.flotilla.backup.repository.BucketStorage.Version;
import io.flotilla.text.Quantities;
import io.flotilla.work.ParallelTasks;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The end of a prune in a bucket: frees the versions of deleted files, and the uploads of killed commands. It may stop at
 * any step. It touches only the repository's own kinds of names, and only what it has listed before these checks:
 *
 * <ul>
 *   <li>A file's versions go only if the file is deleted, and no backup names it. A {@code create} uses no deleted file.
 *   <li>No version goes while the rules would keep a deleted backup, because that deletion may have been a mistake.
 *   <li>Uploads go only if no {@code create} has a mark. A {@code create} sets its mark before its first upload.
 * </ul>
 */
public final class Sweep {
  private static final List<String> FOLDERS = List.of(Manifest.FOLDER, Pack.FOLDER, RunMark.FOLDER);
  private static final int AT_ONCE = 16;

  /**
   * What the prune has achieved.
   *
   * @param freedBytes of the whole prune, without the uploads
   * @param retainedBytes what the store still keeps of deleted files
   * @param notes sentences for the user
   */
  public record Result(long freedBytes, long retainedBytes, int abortedUploads, List<String> notes) {}

  private record Refusal(Version version, String reason) {}

  private final Repository repository;
  private final BucketStorage bucket;
  private final Retention retention;
  private final Instant now;
  private final Pruning.Plan plan;
  private final boolean isDryRun;
  private final List<String> notes = new ArrayList<>();
  private long freedBytes;
  private long retainedBytes;
  private int abortedUploads;

  private Sweep(Pruning pruning, BucketStorage bucket, Pruning.Plan plan, boolean isDryRun) {
    this.repository = pruning.repository();
    this.bucket = bucket;
    this.retention = pruning.retention();
    this.now = pruning.context().now();
    this.plan = plan;
    this.isDryRun = isDryRun;
  }

  /** {@code plan} has been carried out, unless this is a dry run. A dry run cannot know what the store will refuse. */
  public static Result after(Pruning pruning, Pruning.Plan plan, boolean isDryRun) throws IOException, InterruptedException {
    return pruning.repository().storage().underlying() instanceof BucketStorage bucket
        ? new Sweep(pruning, bucket, plan, isDryRun).run()
        : new Result(plan.freedBytes(), 0, 0, List.of());
  }

  private Result run() throws IOException, InterruptedException {
    try {
      sweepVersions();
    } catch (Refused refused) {
      retainedBytes = plan.freedBytes();
      notes.add("Freed nothing, because the bucket keeps old versions, and they cannot be listed or read: " + refused.getMessage());
    }
    try {
      sweepUploads();
    } catch (Refused refused) {
      notes.add("Unfinished uploads may stay: " + refused.getMessage());
    }
    return new Result(freedBytes, retainedBytes, abortedUploads, List.copyOf(notes));
  }

  private void sweepVersions() throws IOException, InterruptedException {
    Map<String, List<Version>> deleted = deletedFiles();
    List<Version> stored = deleted.values().stream().flatMap(List::stream).filter(Sweep::hasBytes).toList();
    Optional<String> missed = wantedAmong(stored);
    Set<String> storedNames = stored.stream().map(Version::name).collect(Collectors.toSet());
    freedBytes = plan.files().stream().filter(file -> !storedNames.contains(file.name())).mapToLong(Storage.Item::sizeBytes).sum();
    if (missed.isPresent()) {
      retainedBytes = bytesOf(stored);
      notes.add(("The rules keep backup %s, but it has been deleted. So the bucket's %s stay. To get the backup back, undelete "
          + "the files. To give it up, delete all versions of %s.")
          .formatted(missed.get(), describe(stored), Manifest.nameOf(missed.get())));
    } else if (isDryRun) {
      freedBytes += bytesOf(stored);
      if (stored.stream().anyMatch(version -> version.kind() == Version.Kind.OLD)) {
        notes.add("Would destroy %s, except for locked ones.".formatted(describe(stored)));
      }
    } else {
      destroyAll(deleted.values(), stored);
    }
  }

  /** The versions of each file that is deleted, or that a dry run would delete. */
  private Map<String, List<Version>> deletedFiles() throws IOException {
    Map<String, List<Version>> files = new TreeMap<>();
    for (String folder : FOLDERS) {
      files.putAll(bucket.versions(folder).stream().filter(version -> isOurs(version.name()))
          .collect(Collectors.groupingBy(Version::name)));
    }
    Set<String> planned = plan.files().stream().map(Storage.Item::name).collect(Collectors.toSet());
    Map<String, List<Version>> deleted = new TreeMap<>(files);
    deleted.values().removeIf(versions -> versions.stream().anyMatch(version -> version.kind() == Version.Kind.CURRENT));
    if (!deleted.isEmpty()) {
      deleted.keySet().removeAll(namesInUse());
    }
    if (isDryRun) {
      files.keySet().retainAll(planned);
      deleted.putAll(files);
    }
    return deleted;
  }

  private Set<String> namesInUse() throws IOException {
    Set<String> names = new HashSet<>();
    for (String folder : FOLDERS) {
      bucket.list(folder).forEach(file -> names.add(file.name()));
    }
    for (String id : repository.ids()) {
      if (!plan.removed().contains(id)) {
        names.addAll(repository.manifest(id).files());
      }
    }
    return names;
  }

  /** A backup that a prune would keep, by a rule or for a part, although its manifest is among these deleted versions. */
  private Optional<String> wantedAmong(List<Version> deleted) throws IOException {
    List<Version> manifests = deleted.stream().filter(version -> version.name().endsWith(".json"))
        .filter(version -> !plan.removed().contains(Manifest.idOf(version.name()))).toList();
    if (manifests.isEmpty()) {
      return Optional.empty();
    }
    List<String> ids = manifests.stream().map(Version::name).map(Manifest::idOf).sorted().toList();
    List<String> all = Stream.concat(ids.stream(), repository.ids().stream()).distinct().sorted().toList();
    List<Manifest> backups = keptWith(manifests);
    Set<String> byRules = retention.keptOf(all, backups, now);
    Set<String> forParts = Pruning.newestOfEachPart(backups, now).keySet();
    return ids.stream().filter(id -> byRules.contains(id) || forParts.contains(id)).findFirst();
  }

  /** The backups that would exist if these manifests were undeleted, the oldest first. */
  private List<Manifest> keptWith(List<Version> manifests) throws IOException {
    List<Manifest> backups = new ArrayList<>(plan.kept());
    for (Version version : manifests.stream().filter(manifest -> manifest.sizeBytes() <= Manifest.MAX_BYTES).toList()) {
      try {
        backups.add(repository.manifestIn(bucket.bytesOf(version), Manifest.idOf(version.name())));
      } catch (DamagedException _) {
        // Undeleting this version would bring back no part.
      }
    }
    backups.sort(Comparator.comparing(Manifest::id));
    return backups;
  }

  private void destroyAll(Collection<List<Version>> files, List<Version> stored) throws IOException, InterruptedException {
    Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();
    try (ParallelTasks tasks = new ParallelTasks(AT_ONCE)) {
      for (List<Version> versions : files) {
        tasks.start(() -> refusals.addAll(destroyFile(versions)));
      }
      tasks.awaitAll();
    }
    List<Version> staying = refusals.stream().map(Refusal::version).toList();
    retainedBytes = bytesOf(staying);
    freedBytes += bytesOf(stored) - retainedBytes;
    if (!staying.isEmpty()) {
      notes.add(("Freed %s. The store refuses to delete %s, because of a retention or a missing permission. "
          + "Each prune tries again. Its response: %s").formatted(Quantities.bytes(freedBytes), describe(staying), refusals.peek().reason));
    } else if (!stored.isEmpty()) {
      notes.add("Freed %s, including old versions.".formatted(Quantities.bytes(freedBytes)));
    }
  }

  /** The markers go last, and only if no bytes stay. Otherwise the file would be back. */
  private List<Refusal> destroyFile(List<Version> versions) throws IOException {
    List<Refusal> refusals = destroyEach(versions.stream().filter(Sweep::hasBytes).toList());
    return refusals.isEmpty() ? destroyEach(versions.stream().filter(version -> !hasBytes(version)).toList()) : refusals;
  }

  private List<Refusal> destroyEach(List<Version> versions) throws IOException {
    List<Refusal> refusals = new ArrayList<>();
    for (Version version : versions) {
      try {
        bucket.destroy(version);
      } catch (Refused refused) {
        refusals.add(new Refusal(version, refused.getMessage()));
      }
    }
    return refusals;
  }

  private void sweepUploads() throws IOException {
    List<Upload> uploads = Stream.concat(bucket.uploads(Manifest.FOLDER).stream(), bucket.uploads(Pack.FOLDER).stream())
        .filter(upload -> isOurs(upload.name())).toList();
    if (uploads.isEmpty()) {
      return;
    }
    String count = Quantities.count(uploads.size(), "unfinished upload");
    if (isDryRun) {
      notes.add("Would abort %s, unless a 'backup create' is running.".formatted(count));
    } else if (RunMark.hasCreate(bucket)) {
      notes.add("Left %s for the next prune, because a 'backup create' is running.".formatted(count));
    } else {
      for (Upload upload : uploads) {
        bucket.abort(upload);
        abortedUploads++;
      }
      notes.add("Aborted %s.".formatted(count));
    }
  }

  private static boolean isOurs(String name) {
    return Manifest.isOfBackup(name) || Pack.parse(name).isPresent() || RunMark.isOfMark(name);
  }

  private static boolean hasBytes(Version version) {
    return version.kind() != Version.Kind.MARKER;
  }

  private static long bytesOf(List<Version> versions) {
    return versions.stream().mapToLong(Version::sizeBytes).sum();
  }

  private static String describe(List<Version> versions) {
    return Quantities.count(versions.size(), "old version") + " with " + Quantities.bytes(bytesOf(versions));
  }
}
