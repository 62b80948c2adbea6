package io.flotilla.backup.repository;

import io.flotilla.work.CommandContext;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Checks the packs of backups. It reads each pack once, however many backups need it. */
public final class PackCheck {
  private final Repository repository;
  private final boolean readsBytes;
  private final CommandContext context;
  private final Map<Pack, Storage.Item> stored;
  private final Map<Pack, Optional<String>> faults = new HashMap<>();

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
    long unread = sizes.keySet().stream().filter(pack -> !faults.containsKey(pack)).mapToLong(sizes::get).sum();
    Map<Pack, String> bad = new TreeMap<>(Comparator.comparing(Pack::name));
    try (Progress progress = context.progress("verifying packs", Progress.Unit.BYTES, unread)) {
      for (Map.Entry<Pack, Long> pack : sizes.entrySet()) {
        if (!faults.containsKey(pack.getKey())) {
          faults.put(pack.getKey(), faultOf(pack.getKey(), pack.getValue()));
          progress.advance(pack.getValue());
        }
        faults.get(pack.getKey()).ifPresent(fault -> bad.put(pack.getKey(), pack.getKey().name() + " " + fault));
      }
    }
    return bad;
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
    return list.isPresent() && lostAmong(list.get()).isEmpty() ? Optional.empty() : Optional.of("is damaged");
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
