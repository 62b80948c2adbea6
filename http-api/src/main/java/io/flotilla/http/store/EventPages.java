package io.flotilla.http.store;

import io.flotilla.http.Json;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.kv.watch.WatchReply;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Encodes pages of events once for all their streams, and keeps them while they are being sent. If the pages need too much memory, the oldest are
 * dropped. Their streams are slow, and read them again from the history. Thread-safe.
 */
final class EventPages {
  /** The server holds a few pieces for each client that does not read, so they must be small. */
  private static final int PIECE_BYTES = 8 * 1024;
  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

  /** A part of a stream. {@code id} is where the stream continues after it; empty if it ends inside an event. */
  record Piece(byte[] bytes, Optional<WatchId> id) {}

  /** An encoded page. */
  static final class Encoded {
    private final List<Piece> pieces = new ArrayList<>();
    private int readers;

    private long sizeBytes() {
      return pieces.stream().mapToLong(piece -> piece.bytes.length).sum();
    }
  }

  private final Set<Encoded> kept = new LinkedHashSet<>();
  /** Has only the latest page, because the hub passes a page to all its watchers in a row. */
  private final IdentityHashMap<WatchReply.Page, Encoded> latest = new IdentityHashMap<>(1);
  private long keptBytes;

  /** The caller must {@link #release} the result. */
  synchronized Encoded take(WatchReply.Page page) {
    if (!latest.containsKey(page)) {
      latest.clear();
      dropOldest();
      latest.put(page, encode(page));
    }
    Encoded encoded = latest.get(page);
    encoded.readers++;
    keptBytes += kept.add(encoded) ? encoded.sizeBytes() : 0;
    return encoded;
  }

  private void dropOldest() {
    while (keptBytes > MAX_BYTES) {
      Encoded oldest = kept.iterator().next();
      forget(oldest);
      oldest.pieces.clear();
    }
  }

  /** Empty after the last piece, or if the page was dropped. */
  synchronized Optional<Piece> piece(Encoded page, int index) {
    return index < page.pieces.size() ? Optional.of(page.pieces.get(index)) : Optional.empty();
  }

  synchronized void release(Encoded page) {
    if (--page.readers == 0) {
      forget(page);
    }
  }

  private void forget(Encoded page) {
    keptBytes -= kept.remove(page) ? page.sizeBytes() : 0;
  }

  private static Encoded encode(WatchReply.Page page) {
    Encoded encoded = new Encoded();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (WatchEvent event : page.events()) {
      text.writeBytes(("id: " + event.id().text() + "\nevent: change\ndata: ").getBytes(StandardCharsets.US_ASCII));
      text.writeBytes(Json.write(CoordinationJson.of(event)));
      text.writeBytes("\n\n".getBytes(StandardCharsets.US_ASCII));
      boolean isLast = event.revision() == page.events().getLast().revision();
      if (isLast || text.size() > PIECE_BYTES / 2) {
        addPieces(encoded, text.toByteArray(), isLast ? page.next() : event.id());
        text.reset();
      }
    }
    return encoded;
  }

  /** Each piece is a copy. A slice would keep the whole text in memory. */
  private static void addPieces(Encoded encoded, byte[] text, WatchId id) {
    for (int from = 0; from < text.length; from += PIECE_BYTES) {
      int length = Math.min(PIECE_BYTES, text.length - from);
      encoded.pieces.add(new Piece(Arrays.copyOfRange(text, from, from + length), from + length == text.length ? Optional.of(id) : Optional.empty()));
    }
  }
}
