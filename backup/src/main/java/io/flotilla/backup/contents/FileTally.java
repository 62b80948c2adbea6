package io.flotilla.backup.contents;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.PartRecord;
import io.flotilla.codec.MalformedException;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.files.namespace.Version;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Counts the buckets and versions of a backup, as its records pass. */
public final class FileTally {
  private final List<String> publicBuckets = new ArrayList<>();
  private long buckets;
  private long objects;
  private long oldVersions;
  private long bytes;

  /** For messages. */
  public static String nameOf(String bucket, SavedRecord.SavedVersion saved) {
    return Printable.line("s3://" + bucket + "/" + saved.key())
        + (saved.version().hasId() ? " (version " + saved.version().id() + ")" : "");
  }

  /** Empty for a record of another part. */
  public static Optional<SavedRecord> decode(PartRecord record) throws BadFileException {
    try {
      return record.part().equals(Parts.FILES) ? Optional.of(SavedRecord.CODEC.decode(record.data())) : Optional.empty();
    } catch (MalformedException malformed) {
      throw new BadFileException("a record of the files cannot be read (%s); use a newer version of Flotilla"
          .formatted(malformed.getMessage()));
    }
  }

  public void add(SavedRecord record) {
    switch (record) {
      case SavedRecord.SavedPiece _ -> { }
      case SavedRecord.SavedBucket saved -> {
        buckets++;
        if (saved.isPublic()) {
          publicBuckets.add(saved.name());
        }
      }
      case SavedRecord.SavedVersion saved -> {
        if (saved.replacedMillis().isEmpty() && saved.version() instanceof Version.StoredVersion) {
          objects++;
        } else {
          oldVersions++;
        }
        bytes += Piece.lengthOf(saved.pieces());
      }
    }
  }

  public List<String> publicBuckets() {
    return List.copyOf(publicBuckets);
  }

  public long bytes() {
    return bytes;
  }

  /** Such as "3 objects and 1 old version (2.0 MiB) in 1 bucket". Delete markers count as old versions. */
  public String describe() {
    return "%s%s (%s) in %s".formatted(Quantities.count(objects, "object"),
        oldVersions == 0 ? "" : " and " + Quantities.count(oldVersions, "old version"), Quantities.bytes(bytes),
        Quantities.count(buckets, "bucket"));
  }

  public ObjectNode toJson() {
    return JsonNodeFactory.instance.objectNode().put("buckets", buckets).put("objects", objects).put("oldVersions", oldVersions)
        .put("bytes", bytes);
  }
}
