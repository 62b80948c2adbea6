package io.flotilla.backup.create;

import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.repository.IndexWriter;
import io.flotilla.backup.repository.KnownSlices;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.PackWriter;
import io.flotilla.backup.repository.Sha256;
import io.flotilla.backup.repository.Slice;
import io.flotilla.backup.repository.Stock;
import io.flotilla.backup.repository.StoredSlice;
import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.work.CommandContext;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;

/** Copies the pieces of one backup that a repository lacks, and writes the backup's index. */
final class PieceCopy {
  private static final int RECORD_BYTES = PieceLists.PIECE_BYTES + Long.BYTES;
  private static final int SLICES_PER_BATCH = 2_000;
  private static final int BATCHES_AHEAD = 3;

  private interface SliceAction {
    void run(Slice slice) throws IOException, InterruptedException;
  }

  /** A slice, and its copy in the repository if there is one to use. */
  private record Wanted(Slice slice, Optional<StoredSlice> copy) {}

  private record Fetched(ByteBuffer bytes, byte[] sha256) {}

  private record Batch(List<Wanted> slices, Future<List<Fetched>> fetched) {}

  private final PartCalls cluster;
  private final PackWriter packs;
  private final IndexWriter index;
  private final CommandContext context;
  private final Deque<Batch> ahead = new ArrayDeque<>();
  private List<Wanted> open = new ArrayList<>();
  private long openBytes;
  private long totalBytes;

  PieceCopy(PartCalls cluster, PackWriter packs, IndexWriter index, CommandContext context) {
    this.cluster = cluster;
    this.packs = packs;
    this.index = index;
    this.context = context;
  }

  /** The form of a piece in the list that {@link #run} reads. */
  static byte[] recordOf(SavedRecord.SavedPiece saved) {
    return PieceLists.put(ByteBuffer.allocate(RECORD_BYTES), saved.piece()).putLong(saved.seed()).array();
  }

  void run(LocalFile list, Stock stock) throws IOException, InterruptedException {
    KnownSlices counted = stock.slices();
    forEachSlice(list, slice -> {
      totalBytes += slice.piece().length();
      counted.copiesOf(slice).forEach(stock::countAsLive);
    });
    KnownSlices known = stock.slices();
    try (Progress progress = context.progress("saving files", Progress.Unit.BYTES, totalBytes)) {
      forEachSlice(list, slice -> add(new Wanted(slice,
          known.copiesOf(slice).stream().filter(copy -> stock.isWorthUsing(copy.pack())).findFirst()), progress));
      fetchOpenBatch();
      writeUntil(0, progress);
    } finally {
      ahead.forEach(batch -> batch.fetched.cancel(true));
    }
  }

  private static void forEachSlice(LocalFile list, SliceAction action) throws IOException, InterruptedException {
    try (InputStream in = list.read()) {
      for (byte[] record = in.readNBytes(RECORD_BYTES); record.length > 0; record = in.readNBytes(RECORD_BYTES)) {
        ByteBuffer bytes = ByteBuffer.wrap(record);
        Piece piece = PieceLists.take(bytes);
        long seed = bytes.getLong();
        for (Piece slice : Slice.cut(piece)) {
          action.run(new Slice(slice, seed));
        }
      }
    }
  }

  private void add(Wanted wanted, Progress progress) throws IOException, InterruptedException {
    int bytes = wanted.copy.isPresent() ? 0 : wanted.slice.piece().length();
    if (openBytes + bytes > Slice.MAX_BYTES || open.size() == SLICES_PER_BATCH) {
      fetchOpenBatch();
      writeUntil(BATCHES_AHEAD - 1, progress);
    }
    open.add(wanted);
    openBytes += bytes;
  }

  private void fetchOpenBatch() {
    List<Piece> lacking = open.stream().filter(wanted -> wanted.copy.isEmpty()).map(wanted -> wanted.slice.piece())
        .toList();
    ahead.add(new Batch(open, context.inBackground(() -> lacking.isEmpty() ? List.of() : fetch(lacking))));
    open = new ArrayList<>();
    openBytes = 0;
  }

  private List<Fetched> fetch(List<Piece> slices) throws IOException {
    byte[] all = cluster.bytesOf(slices);
    List<Fetched> fetched = new ArrayList<>();
    int from = 0;
    for (Piece slice : slices) {
      ByteBuffer bytes = ByteBuffer.wrap(all, from, slice.length());
      fetched.add(new Fetched(bytes, Sha256.of(bytes)));
      from += slice.length();
    }
    return fetched;
  }

  private void writeUntil(int remaining, Progress progress) throws IOException, InterruptedException {
    while (ahead.size() > remaining) {
      Batch batch = ahead.removeFirst();
      Iterator<Fetched> fetched = ParallelTasks.resultOf(batch.fetched).iterator();
      for (Wanted wanted : batch.slices) {
        index.add(wanted.copy.isPresent() ? wanted.copy.get() : store(wanted.slice, fetched.next()));
        progress.advance(wanted.slice.piece().length());
      }
    }
  }

  private StoredSlice store(Slice slice, Fetched fetched) throws IOException, InterruptedException {
    return packs.add(slice, fetched.bytes, fetched.sha256);
  }
}
