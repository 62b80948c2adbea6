package io.flotilla.files.namespace;

import java.util.List;
import java.util.Optional;

/** The bytes of a new object or part. All members of their chunks have synced them. */
public record Content(List<Piece> pieces, String etag, Optional<Checksum> checksum) {

  public Content {
    pieces = List.copyOf(pieces);
  }

  public long sizeBytes() {
    return Piece.lengthOf(pieces);
  }
}
