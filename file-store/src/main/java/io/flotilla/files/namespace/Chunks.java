package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.files.namespace.NamespaceReply.Share;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * The chunks and their live pieces. Three rules make it safe to copy and delete files while commands arrive late:
 *
 * <ol>
 *   <li>A command may name or pin a piece only if the piece is live, or its chunk is open. So the live pieces of a sealed chunk
 *       only become fewer.
 *   <li>A piece that loses its last name is pinned, which protects its readers.
 *   <li>A sealed chunk without live pieces leaves the namespace.
 * </ol>
 */
final class Chunks {
  private static final int CHUNK_BYTES = 250;
  private static final int PIECE_BYTES = 24;
  private static final int CHUNKS_PER_PAGE = 2_000;
  private static final int PIECES_PER_PAGE = 10_000;

  /** A piece has either names or a pin. */
  record LivePiece(int length, int names, long heldUntilMillis) {}

  final Rows<Chunk> chunks = new Rows<>(_ -> CHUNK_BYTES, Chunk::openUntilMillis);
  final Rows<LivePiece> pieces;
  final ChunkChanges changes = new ChunkChanges();
  private final Map<List<String>, Share> byChain = new HashMap<>();
  long lastId;

  Chunks(RowStore store) {
    pieces = store.newRows('p', RecordCodec.of(LivePiece.class), _ -> PIECE_BYTES, LivePiece::heldUntilMillis);
  }

  Optional<Chunk> find(long id) {
    return chunks.get(KeyBytes.of(id));
  }

  NamespaceReply state(long id) {
    return new NamespaceReply.ChunkState(find(id));
  }

  NamespaceReply open(NamespaceCommand.Open open, Moment now) {
    store(new Chunk(++lastId, open.seed(), open.chain(), 0, now.heldUntilMillis(), 0));
    return state(lastId);
  }

  NamespaceReply seal(long id) {
    find(id).map(Chunk::sealed).ifPresent(this::store);
    return state(id);
  }

  NamespaceReply join(NamespaceCommand.Join join) {
    find(join.chunk()).filter(chunk -> chunk.epoch() == join.epoch()).ifPresent(chunk -> {
      SequencedSet<String> chain = new LinkedHashSet<>(chunk.chain());
      chain.add(join.node());
      join.replaced().filter(_ -> chain.size() > join.chainSize()).ifPresent(chain::remove);
      store(chunk.withChain(List.copyOf(chain)));
    });
    return state(join.chunk());
  }

  NamespaceReply hold(NamespaceCommand.Hold hold, Moment now) {
    List<Long> sealed = new ArrayList<>();
    for (long id : hold.chunks()) {
      find(id).filter(Chunk::isOpen).ifPresentOrElse(chunk -> store(chunk.openUntil(now.heldUntilMillis())), () -> sealed.add(id));
    }
    hold.pieces().stream().filter(this::mayUse).forEach(piece -> addNames(piece, 0, now));
    return new NamespaceReply.Held(sealed);
  }

  /** Gives each piece one more name, or refuses them all. */
  void name(List<Piece> named, Moment now) {
    for (Piece piece : named) {
      if (!mayUse(piece)) {
        throw Refusal.CHUNK_SEALED.because("chunk %s was sealed while the bytes were written; send them again", piece.chunk());
      }
    }
    named.forEach(piece -> addNames(piece, 1, now));
  }

  void unname(List<Piece> unnamed, Moment now) {
    unnamed.forEach(piece -> addNames(piece, -1, now));
  }

  boolean isLive(Piece piece) {
    return pieces.get(keyOf(piece)).isPresent();
  }

  private boolean mayUse(Piece piece) {
    return pieces.get(keyOf(piece)).map(live -> live.length == piece.length())
        .orElseGet(() -> find(piece.chunk()).filter(Chunk::isOpen).isPresent());
  }

  private void addNames(Piece piece, int more, Moment now) {
    byte[] key = keyOf(piece);
    LivePiece former = pieces.get(key).orElse(new LivePiece(piece.length(), 0, Rows.NEVER));
    int names = former.names + more;
    long heldUntilMillis = names > 0 ? Rows.NEVER : Math.max(former.heldUntilMillis, now.heldUntilMillis());
    if (pieces.put(key, new LivePiece(piece.length(), names, heldUntilMillis)).isEmpty()) {
      addLive(piece.chunk(), piece.storedBytes());
    }
  }

  void endPieces(Moment now) {
    for (Rows.Row<LivePiece> row : pieces.due(now.timeMillis())) {
      Piece piece = pieceOf(row);
      pieces.remove(row.key());
      addLive(piece.chunk(), -piece.storedBytes());
    }
  }

  void sealDue(Moment now) {
    chunks.due(now.timeMillis()).forEach(row -> store(row.value().sealed()));
  }

  private void addLive(long id, long bytes) {
    find(id).ifPresent(chunk -> store(chunk.withMoreLive(bytes)));
  }

  void store(Chunk chunk) {
    byte[] key = KeyBytes.of(chunk.id());
    changes.onChanged(chunk.id());
    boolean stays = chunk.isOpen() || chunk.liveBytes() > 0;
    if (stays) {
      count(chunk, 1);
    }
    (stays ? chunks.put(key, chunk) : chunks.remove(key)).ifPresent(former -> count(former, -1));
  }

  private void count(Chunk chunk, int times) {
    if (byChain.merge(chunk.chain(), new Share(times, times * chunk.liveBytes()), Share::plus).chunks() == 0) {
      byChain.remove(chunk.chain());
    }
  }

  Map<List<String>, Share> sharesByChain() {
    return Collections.unmodifiableMap(byChain);
  }

  NamespaceReply chunksAfter(long id) {
    List<Chunk> page = chunks.page(KeyBytes.NONE, KeyBytes.of(id + 1), CHUNKS_PER_PAGE).stream().map(Rows.Row::value).toList();
    boolean hasMore = page.size() == CHUNKS_PER_PAGE;
    return new NamespaceReply.ChunkPage(page, hasMore ? page.getLast().id() : lastId, hasMore);
  }

  NamespaceReply changedAfter(long index) {
    return new NamespaceReply.ChangedChunks(changes.lastIndex(),
        changes.after(index).map(ids -> ids.stream().map(id -> new NamespaceReply.ChangedChunk(id, find(id))).toList()));
  }

  NamespaceReply piecesOf(long id, int fromOffset) {
    List<Rows.Row<LivePiece>> page = pieces.page(KeyBytes.of(id), KeyBytes.of(id, fromOffset), PIECES_PER_PAGE);
    return new NamespaceReply.PiecePage(page.stream().map(Chunks::pieceOf).toList(), page.size() == PIECES_PER_PAGE);
  }

  private static byte[] keyOf(Piece piece) {
    return KeyBytes.of(piece.chunk(), piece.offset());
  }

  static Piece pieceOf(Rows.Row<LivePiece> row) {
    ByteBuffer key = ByteBuffer.wrap(row.key());
    return new Piece(key.getLong(), key.getInt(), row.value().length);
  }
}
