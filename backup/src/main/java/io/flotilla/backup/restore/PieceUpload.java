package io.flotilla.backup.restore;

import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.repository.Pack;
import io.flotilla.backup.repository.Slice;
import io.flotilla.backup.repository.SliceIndex;
import io.flotilla.backup.repository.SliceReader;
import io.flotilla.backup.repository.StoredSlice;
import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.Piece;
import io.flotilla.work.CommandContext;
import io.flotilla.work.ParallelTasks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Sends pieces from the packs of a backup to the cluster. */
public record PieceUpload(PartCalls cluster, String backup, SliceIndex index, SliceReader packs, CommandContext context) {
  /** A node takes no larger request. */
  static final int MAX_SLICES_PER_PIECE = 16;

  private static final int PIECES_PER_REQUEST = 256;
  private static final int REQUESTS_AT_ONCE = 3;

  private record Located(Piece piece, List<StoredSlice> slices) {}

  /** Returns the pieces that it could not send, each with a pack that is damaged or missing. */
  public Map<Piece, Pack> send(List<Piece> pieces) throws IOException, InterruptedException {
    Map<Piece, Pack> lost = new ConcurrentHashMap<>();
    List<Located> all = locate(pieces);
    try (ParallelTasks tasks = context.tasks(REQUESTS_AT_ONCE)) {
      for (int first = 0; first < all.size(); ) {
        List<Located> batch = all.subList(first, endOfBatch(all, first));
        tasks.start(() -> send(batch, lost));
        first += batch.size();
      }
      tasks.awaitAll();
    }
    return lost;
  }

  /** In the order of the packs, so that neighbours are read together. */
  private List<Located> locate(List<Piece> pieces) throws IOException {
    List<Located> all = new ArrayList<>();
    for (Piece piece : pieces) {
      List<StoredSlice> slices = new ArrayList<>();
      for (Piece slice : Slice.cut(piece)) {
        slices.add(index.get(index.numberOf(slice)));
      }
      all.add(new Located(piece, slices));
    }
    all.sort(Comparator.comparing(located -> located.slices.getFirst(), Comparator.<StoredSlice>comparingLong(slice -> slice.pack().run())
        .thenComparingInt(slice -> slice.pack().number()).thenComparingInt(StoredSlice::position)));
    return all;
  }

  private static int endOfBatch(List<Located> all, int first) {
    long bytes = all.get(first).piece.length();
    int end = first + 1;
    while (end < all.size() && end - first < PIECES_PER_REQUEST && bytes + all.get(end).piece.length() <= Slice.MAX_BYTES) {
      bytes += all.get(end++).piece.length();
    }
    return end;
  }

  private void send(List<Located> batch, Map<Piece, Pack> lost) throws IOException {
    List<Optional<ByteBuffer>> read = new ArrayList<>();
    packs.read(batch.stream().flatMap(located -> located.slices.stream()).toList(), (_, bytes) -> read.add(bytes));
    Iterator<Optional<ByteBuffer>> next = read.iterator();
    ByteBuffer body = ByteBuffer.allocate(batch.stream()
        .mapToInt(located -> PieceLists.PIECE_BYTES + located.piece.length()).sum());
    for (Located located : batch) {
      int start = body.position();
      PieceLists.put(body, located.piece);
      located.slices.forEach(slice -> next.next().ifPresentOrElse(body::put, () -> lost.put(located.piece, slice.pack())));
      if (lost.containsKey(located.piece)) {
        body.position(start);
      }
    }
    cluster.storePieces(backup, body.hasRemaining() ? Arrays.copyOf(body.array(), body.position()) : body.array());
  }
}
