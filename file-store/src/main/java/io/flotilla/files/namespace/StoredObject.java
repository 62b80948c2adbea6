package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import java.util.List;

/** An object in the tree of names. */
public record StoredObject(ObjectInfo info, List<Piece> pieces, int appends) {
  static final RecordCodec<StoredObject> CODEC = RecordCodec.of(StoredObject.class);
}
