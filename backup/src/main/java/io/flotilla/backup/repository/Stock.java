package io.flotilla.backup.repository;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a new backup can use again: the slices of the newest one, and the packs of commands that have stopped since. */
public final class Stock implements Closeable {
  /** Each has the list of one pack in memory. */
  private static final int MAX_RUNS = 8;

  private final Storage storage;
  private final Optional<SliceIndex> newest;
  private final Map<Pack, Long> sizes;
  private final List<List<Pack>> unfinished;
  private final Map<Pack, Long> liveBytes = new HashMap<>();

  private Stock(Storage storage, Optional<SliceIndex> newest, Map<Pack, Long> sizes, List<List<Pack>> unfinished) {
    this.storage = storage;
    this.newest = newest;
    this.sizes = sizes;
    this.unfinished = unfinished;
  }

  public static Stock none(Repository repository) {
    return new Stock(repository.storage(), Optional.empty(), Map.of(), List.of());
  }

  /** The caller must have its mark. A prune that began before that mark may still delete the packs that no backup names. */
  public static Stock of(Repository repository, Consumer<String> notes) throws IOException {
    Storage storage = repository.storage();
    boolean isPruned = RunMark.hasPrune(storage);
    Map<Pack, Storage.Item> packs = repository.packs();
    Optional<Storage.Item> last = repository.manifests().stream().max(Comparator.comparing(Storage.Item::name));
    Map<Pack, Long> sizes = new HashMap<>();
    Optional<SliceIndex> index = Optional.empty();
    if (last.isPresent()) {
      try {
        Manifest manifest = repository.manifest(Manifest.idOf(last.get().name()));
        index = Optional.of(repository.index(manifest));
        sizes.putAll(manifest.packSizes());
        sizes.entrySet().removeIf(pack -> !packs.containsKey(pack.getKey())
            || packs.get(pack.getKey()).sizeBytes() != pack.getValue());
      } catch (DamagedException damaged) {
        notes.accept(damaged.getMessage() + ", so all files are copied again.");
      }
    }
    Instant since = last.map(Storage.Item::modified).orElse(Instant.EPOCH);
    List<List<Pack>> unfinished = isPruned ? List.of() : runsAfter(since, packs);
    unfinished.forEach(run -> run.forEach(pack -> sizes.put(pack, packs.get(pack).sizeBytes())));
    return new Stock(storage, index, sizes, unfinished);
  }

  private static List<List<Pack>> runsAfter(Instant since, Map<Pack, Storage.Item> packs) {
    return packs.keySet().stream().filter(pack -> packs.get(pack).modified().isAfter(since))
        .sorted(Comparator.comparingInt(Pack::number)).collect(Collectors.groupingBy(Pack::run)).values().stream()
        .sorted(Comparator.comparingInt(run -> -run.size())).limit(MAX_RUNS).toList();
  }

  /** Begins a pass over all slices. */
  public KnownSlices slices() {
    return new KnownSlices(Stream.concat(newest.stream().map(Stock::sourceOf), unfinished.stream().map(this::sourceOf))
        .toList());
  }

  private static KnownSlices.Source sourceOf(SliceIndex index) {
    AtomicInteger next = new AtomicInteger();
    return () -> {
      List<StoredSlice> page = index.page(next.get());
      next.addAndGet(page.size());
      return page;
    };
  }

  private KnownSlices.Source sourceOf(List<Pack> run) {
    Iterator<Pack> packs = run.iterator();
    return () -> {
      Optional<List<StoredSlice>> list = Optional.empty();
      while (list.isEmpty() && packs.hasNext()) {
        Pack pack = packs.next();
        list = PackList.read(storage, pack, sizes.get(pack));
      }
      return list.orElse(List.of());
    };
  }

  /** In a first pass, call this for each copy of each slice of the new backup. */
  public void countAsLive(StoredSlice copy) {
    liveBytes.merge(copy.pack(), (long) copy.piece().length() + StoredSlice.BYTES, Long::sum);
  }

  /** A pack that is less than half alive is not used, so that a prune can delete it. */
  public boolean isWorthUsing(Pack pack) {
    return sizes.containsKey(pack) && 2 * liveBytes.getOrDefault(pack, 0L) >= sizes.get(pack);
  }

  public long sizeOf(Pack pack) {
    return sizes.get(pack);
  }

  @Override
  public void close() throws IOException {
    if (newest.isPresent()) {
      newest.get().close();
    }
  }
}
