package io.flotilla.backup.salvage;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.salvage.GroupId;
import io.flotilla.kv.salvage.Meta;
import io.flotilla.kv.salvage.Replica;
import io.flotilla.kv.salvage.Salvage;
import io.flotilla.kv.salvage.Source;
import io.flotilla.kv.store.ReplayedStore;
import java.io.IOError;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of {@code flotilla backup salvage}. Call {@link #addBase} if there is one, then {@link #collect}, and then
 * {@link #write}.
 */
public final class Rescue {
  /** An earlier backup, with the names in it. */
  record Base(String name, BackupHeader header, AccessList access) {}

  private final Salvage salvage;
  private final Report report;
  private final Spool spool;
  private final Consumer<String> progress;
  private final Map<Source, Spool.Section> fromBase = new HashMap<>();
  private final Map<Source, Spool.Section> fromReplicas = new HashMap<>();
  private Optional<Base> base = Optional.empty();

  /**
   * Replays all groups, and finds the source of each key.
   *
   * @param progress receives a line for each group
   * @throws IOException the folders belong to different clusters, or have no replica that can be read
   */
  public Rescue(Folders folders, Spool spool, Consumer<String> progress) throws IOException {
    this.spool = spool;
    this.progress = progress;
    salvage = new Salvage(folders.replicas(), group -> progress.accept("Replaying %s ...".formatted(group)));
    report = new Report(salvage, folders.damage(), ClusterCheck.unproven(folders.nodes(), salvage.meta()));
    if (salvage.groups().isEmpty() && salvage.meta().isEmpty()) {
      report.damage().forEach(progress);
      boolean hasWitness = folders.replicas().stream().anyMatch(replica -> replica.peer().isWitness());
      throw new IOException("These folders have no replica that can be read, so there is nothing to salvage"
          + (hasWitness ? ". A witness stores no keys; name the folder of a data node too" : ""));
    }
  }

  /** Reads and verifies an earlier backup, and takes the ranges in which it has more than the replicas. */
  public void addBase(String name, BackupReader reader) throws IOException {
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
    base = Optional.of(new Base(name, reader.header(), reader.access()));
  }

  /** Whether the result would certainly lack keys or writes, and no base stands in for them. */
  public boolean hasLoss() {
    return base.isEmpty() && salvage.sources().stream().anyMatch(Source::isLoss);
  }

  /** What is damaged and what would be lost, in sentences. */
  public List<String> describeLoss() {
    return report.ofLoss();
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
    long revision = Math.max(Math.max(salvage.revision(), ofKeys), base.map(earlier -> earlier.header.revision()).orElse(0L));
    AccessList access = salvage.meta().map(Meta::access).or(() -> base.map(Base::access)).orElse(AccessList.EMPTY);
    try (BackupWriter writer = new BackupWriter(out, new BackupHeader(now, version, revision), access)) {
      for (Spool.Section section : sections()) {
        spool.read(section, key -> {
          writer.write(key);
          onKey.run();
        });
      }
      writer.finish();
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
