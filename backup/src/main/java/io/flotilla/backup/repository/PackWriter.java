package io.flotilla.backup.repository;

import io.flotilla.work.CommandFailedException;
import io.flotilla.work.ParallelTasks;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the slices of one command into packs. It stores one pack while the next is filled. One thread uses it. */
public final class PackWriter implements Closeable {
  public static final int PACK_BYTES = 64 << 20;

  private record OpenPack(Pack pack, LocalFile draft, OutputStream out, List<StoredSlice> slices) {}

  private final Storage storage;
  private final long run;
  private final int packBytes;
  private final ParallelTasks stores;
  private final Map<Pack, Long> sizes = new HashMap<>();
  private Optional<OpenPack> open = Optional.empty();
  private int filled;

  PackWriter(Storage storage, long run, int packBytes, ParallelTasks stores) {
    this.storage = storage;
    this.run = run;
    this.packBytes = packBytes;
    this.stores = stores;
  }

  /** Slices must come in the order of their places. The bytes must have an array. */
  public StoredSlice add(Slice slice, ByteBuffer bytes, byte[] sha256) throws IOException, InterruptedException {
    if (open.isEmpty()) {
      LocalFile draft = storage.newDraft();
      open = Optional.of(new OpenPack(new Pack(run, sizes.size()), draft, draft.write(), new ArrayList<>()));
    }
    OpenPack pack = open.get();
    StoredSlice stored = new StoredSlice(slice, pack.pack, filled, sha256);
    pack.out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    pack.slices.add(stored);
    filled += bytes.remaining();
    if (filled >= packBytes || pack.slices.size() == PackList.MAX_SLICES) {
      storeOpenPack();
    }
    return stored;
  }

  private void storeOpenPack() throws IOException, InterruptedException {
    OpenPack pack = open.orElseThrow();
    byte[] list = PackList.write(pack.slices);
    pack.out.write(list);
    pack.out.close();
    sizes.put(pack.pack, (long) filled + list.length);
    open = Optional.empty();
    filled = 0;
    stores.start(() -> {
      try (LocalFile draft = pack.draft) {
        storage.store(draft, pack.pack.name());
      }
    });
  }

  /** Returns the sizes of all packs, once they are stored. */
  public Map<Pack, Long> finish() throws IOException, InterruptedException {
    if (open.isPresent()) {
      storeOpenPack();
    }
    stores.awaitAll();
    return Map.copyOf(sizes);
  }

  @Override
  public void close() throws IOException {
    stores.close();
    if (open.isPresent()) {
      open.get().draft.close();
      try {
        open.get().out.close();
      } catch (CommandFailedException _) {
        // The failure that has ended the work is already on its way.
      }
    }
  }
}
