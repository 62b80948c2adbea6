package io.flotilla.backup.salvage;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Origin;
import io.flotilla.backup.contents.Summaries;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.salvage.GroupId;
import io.flotilla.kv.salvage.Meta;
import io.flotilla.kv.salvage.Replica;
import io.flotilla.kv.salvage.Salvage;
import io.flotilla.kv.salvage.Source;
import io.flotilla.kv.store.ReplayedStore;
import io.flotilla.work.CommandContext;
import java.io.IOError;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of {@code flotilla backup salvage}. Call {@link #addBase} if there is one, then {@link #collect}, check the
 * losses, and then call {@link #write}.
 */
public final class Rescue {
  /** An earlier backup, with the names in it. */
  record Base(OpenedBackup backup, BackupSummary summary, AccessList access, boolean isProtected) {
    String name() {
      return backup.name();
    }

    BackupHeader header() {
      return summary.header();
    }

    String describe() {
      return "%s, as of %s".formatted(name(), Summaries.timeOf(summary));
    }
  }

  private final Salvage salvage;
  private final Optional<String> cluster;
  private final OtherParts parts;
  private final Report report;
  private final Spool spool;
  private final Consumer<String> progress;
  private final Map<Source, Spool.Section> fromBase = new HashMap<>();
  private final Map<Source, Spool.Section> fromReplicas = new HashMap<>();
  private Optional<Base> base = Optional.empty();

  /**
   * Replays all groups, and finds the source of each key.
   *
   * @param without the parts that the user has excluded
   * @param progress receives a line for each group
   * @throws IOException the folders belong to different clusters, or have no replica that can be read
   */
  public Rescue(Folders folders, Spool spool, Set<String> without, Consumer<String> progress) throws IOException {
    this.spool = spool;
    this.progress = progress;
    Consumer<String> onGroup = group -> progress.accept("Replaying %s ...".formatted(group));
    cluster = folders.cluster();
    salvage = new Salvage(folders.replicas(), onGroup);
    parts = new OtherParts(salvage, without, onGroup);
    report = new Report(salvage, parts, folders.damage(), ClusterCheck.unproven(folders.nodes(), salvage.meta()));
    if (salvage.groups().isEmpty() && salvage.meta().isEmpty() && parts.elections().findAny().isEmpty()) {
      report.damage().forEach(progress);
      boolean hasWitness = folders.replicas().stream().anyMatch(replica -> replica.peer().isWitness());
      throw new IOException("These folders have no replica that can be read, so there is nothing to salvage"
          + (hasWitness ? ". A witness stores no keys; name the folder of a data node too" : ""));
    }
  }

  /**
   * Reads and verifies an earlier backup, and takes the ranges and parts in which it has more than the replicas.
   *
   * @param isTrusted whether the user vouches for a base whose cluster is unknown
   * @param keepsFiles whether the new backup goes to the base's repository, which has the bytes of the files
   */
  public void addBase(OpenedBackup backup, boolean isTrusted, boolean keepsFiles, CommandContext context) throws IOException {
    try (BackupReader reader = BackupReader.open(backup.file().read("reading the base", context))) {
      ClusterCheck.requireSame(cluster, clusterOf(backup, reader.header()), backup.name(), isTrusted);
      addKeys(backup.name(), reader);
      base = Optional.of(new Base(backup, reader.summary(), reader.access(), reader.isProtected()));
      parts.addBase(base.get(), keepsFiles);
    }
  }

  /** A repository knew its cluster before backups did, unless its owner had to write its root again. */
  private static Optional<String> clusterOf(OpenedBackup backup, BackupHeader header) throws IOException {
    if (header.origin().cluster().isPresent() || backup.packs().isEmpty()) {
      return header.origin().cluster();
    }
    return backup.packs().get().repository().cluster().filter(id -> ClusterId.parse(id).isPresent());
  }

  private void addKeys(String name, BackupReader reader) throws IOException {
    Optional<SavedKey> next = reader.next();
    for (Source source : salvage.sources()) {
      long highestRevision = 0;
      for (; next.isPresent() && source.range().contains(next.get().key().utf8()); next = reader.next()) {
        highestRevision = Math.max(highestRevision, next.get().revision());
        if (source.state() != Source.State.CURRENT) {
          spool.add(next.get());
        }
      }
      if (source.state() == Source.State.CURRENT && highestRevision > source.revision()) {
        report.onNewerBase(source, name);
      }
      Spool.Section section = spool.endSection();
      if (source.isWorseThanBackup(section.highestRevision())) {
        fromBase.put(source, section);
      }
    }
  }

  /** The keys, transactions and users that the result would lack, in sentences. */
  public List<String> losses() {
    return report.losses(base);
  }

  /** The parts that neither the folders nor the base can supply, and that the user has not excluded. */
  public List<String> lostParts() {
    return parts.lost();
  }

  /** A sentence about each damaged folder or replica. */
  public List<String> damage() {
    return report.damage();
  }

  /** Reads the keys of one group after another. Returns how many keys the backup will have. */
  public long collect() throws IOException {
    Map<GroupId, List<Source>> byGroup = new TreeMap<>(salvage.sources().stream()
        .filter(source -> source.group().isPresent() && !fromBase.containsKey(source))
        .collect(Collectors.groupingBy(source -> source.group().orElseThrow())));
    for (Map.Entry<GroupId, List<Source>> group : byGroup.entrySet()) {
      progress.accept("Reading the keys of %s ...".formatted(group.getKey().name()));
      try (ReplayedStore store = salvage.load(group.getKey())) {
        collect(store, group.getValue());
      } catch (IOError unreadable) {
        throw Replica.failureOf(unreadable);
      }
    }
    return sections().stream().mapToLong(Spool.Section::keys).sum();
  }

  private void collect(ReplayedStore store, List<Source> sources) throws IOException {
    for (Source source : sources) {
      store.forEachKey(source.range(), this::collect);
      fromReplicas.put(source, spool.endSection());
    }
  }

  /** A backup cannot have a key that is not UTF-8, and it is too late to delete it from the cluster. */
  private void collect(SavedKey saved) {
    if (BackupWriter.canWrite(saved.key())) {
      spool.add(saved);
    } else {
      report.onLeftOut(saved.key());
    }
  }

  /** Writes the backup. {@code onKey} runs after each key. */
  public void write(OutputStream out, Instant now, String version, Runnable onKey) throws IOException {
    // A copy in progress may have keys that were written after its pass began.
    long ofKeys = sections().stream().mapToLong(Spool.Section::highestRevision).max().orElse(0);
    long revision = Math.max(Math.max(salvage.revision(), ofKeys), base.map(earlier -> earlier.header().revision()).orElse(0L));
    AccessList access = salvage.meta().map(Meta::access).or(() -> base.map(Base::access)).orElse(AccessList.EMPTY);
    // Access control may have been turned on since an open base.
    Origin origin = new Origin(cluster, base.map(Base::isProtected).filter(isProtected -> isProtected));
    BackupHeader header = parts.addTo(new BackupHeader(now, version, revision).withOrigin(origin));
    try (BackupWriter writer = new BackupWriter(out, header, access)) {
      writeParts(writer);
      for (Spool.Section section : sections()) {
        spool.read(section, key -> {
          writer.write(key);
          onKey.run();
        });
      }
      writer.finish();
    }
  }

  private void writeParts(BackupWriter writer) throws IOException {
    if (base.isEmpty()) {
      parts.write(Optional.empty(), writer);
      return;
    }
    try (BackupReader reader = base.get().backup.read()) {
      parts.write(Optional.of(reader), writer);
      if (!reader.summary().sha256().equals(base.get().summary.sha256())) {
        throw new BadFileException("it has changed since it was verified");
      }
    }
  }

  /** Where the data came from and what it may lack, in sentences. */
  public List<String> describe() {
    return report.ofResult(base, fromBase, fromReplicas);
  }

  /** In the order of their keys. */
  private List<Spool.Section> sections() {
    return salvage.sources().stream()
        .flatMap(source -> Stream.ofNullable(fromBase.getOrDefault(source, fromReplicas.get(source)))).toList();
  }
}
