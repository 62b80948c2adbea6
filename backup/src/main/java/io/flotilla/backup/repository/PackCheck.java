package io.flotilla.backup.repository;

import io.flotilla.work.CommandContext;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Checks the packs of backups. It reads each pack once, however many backups need it. */
public final class PackCheck {
  private static final int PACKS_AT_ONCE = 2;
  private static final int READ_BYTES = Slice.MAX_BYTES;

  private final Repository repository;
  private final boolean readsBytes;
  private final CommandContext context;
  private final Map<Pack, Storage.Item> stored;
  private final Map<Pack, Optional<String>> faults = new ConcurrentHashMap<>();

  /** Without {@code readsBytes}, it checks only that files exist with their sizes. */
  public PackCheck(Repository repository, boolean readsBytes, CommandContext context) throws IOException {
    this.repository = repository;
    this.readsBytes = readsBytes;
    this.context = context;
    this.stored = repository.packs();
  }

  /** A sentence for each bad pack of the backup. */
  public Map<Pack, String> badPacksOf(Manifest backup) throws IOException {
    return badAmong(backup.packSizes());
  }

  Map<Pack, String> badAmong(Map<Pack, Long> sizes) throws IOException {
    check(sizes.keySet().stream().filter(pack -> !faults.containsKey(pack)).toList(), sizes);
    Map<Pack, String> bad = new TreeMap<>(Comparator.comparing(Pack::name));
    sizes.keySet().forEach(pack -> faults.get(pack).ifPresent(fault -> bad.put(pack, pack.name() + " " + fault)));
    return bad;
  }

  private void check(List<Pack> packs, Map<Pack, Long> sizes) throws IOException {
    try (Progress progress = context.progress("verifying packs", Progress.Unit.BYTES, packs.stream().mapToLong(sizes::get).sum());
        ParallelTasks tasks = context.tasks(readsBytes ? PACKS_AT_ONCE : 1)) {
      for (Pack pack : packs) {
        tasks.start(() -> faults.put(pack, faultOf(pack, sizes.get(pack))));
        progress.advance(sizes.get(pack));
      }
      tasks.awaitAll();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private Optional<String> faultOf(Pack pack, long sizeBytes) throws IOException {
    if (!stored.containsKey(pack)) {
      return Optional.of("is missing");
    }
    if (stored.get(pack).sizeBytes() != sizeBytes) {
      return Optional.of("has %d bytes instead of %d".formatted(stored.get(pack).sizeBytes(), sizeBytes));
    }
    if (!readsBytes) {
      return Optional.empty();
    }
    Optional<List<StoredSlice>> list = PackList.read(repository.storage(), pack, sizeBytes);
    boolean isWhole = list.isPresent()
        && (repository.storage().encryption().isOn() ? canDecrypt(pack, sizeBytes) : lostAmong(list.get()).isEmpty());
    return isWhole ? Optional.empty() : Optional.of("is damaged");
  }

  /** Decryption proves each byte, and the list proves that the file is this pack. So the slices' checksums would add nothing. */
  private boolean canDecrypt(Pack pack, long sizeBytes) throws IOException {
    try {
      for (long from = 0; from < sizeBytes; from += READ_BYTES) {
        if (repository.storage().read(pack.name(), from, READ_BYTES).length != Math.min(READ_BYTES, sizeBytes - from)) {
          return false;
        }
      }
      return true;
    } catch (DamagedException | NoSuchFileException _) {
      return false;
    }
  }

  /** The numbers of the backup's slices that are lost with these packs. A bad pack may still have good slices. */
  public BitSet lostSlices(SliceIndex index, Set<Pack> bad) throws IOException {
    BitSet lost = new BitSet();
    for (int first = 0; first < index.count(); ) {
      List<StoredSlice> page = index.page(first);
      int[] suspects = IntStream.range(0, page.size()).filter(number -> bad.contains(page.get(number).pack())).toArray();
      for (int number : lostAmong(Arrays.stream(suspects).mapToObj(page::get).toList())) {
        lost.set(first + suspects[number]);
      }
      first += page.size();
    }
    return lost;
  }

  private List<Integer> lostAmong(List<StoredSlice> slices) throws IOException {
    List<Integer> lost = new ArrayList<>();
    new SliceReader(repository.storage()).read(slices, (number, bytes) -> {
      if (bytes.isEmpty()) {
        lost.add(number);
      }
    });
    return lost;
  }
}
