package io.flotilla.backup.restore;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.FileTally;
import io.flotilla.backup.contents.Parts;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Outline;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A backup that has been read to its end. Each part of a restore reads it again. */
public record VerifiedBackup(OpenedBackup source, Options options, Contents contents, Outline outline) {
  static final String GIVE_UP = "To give it up, stop the nodes, delete their data folders, and restore into a new cluster.";

  /** What the user has asked for. {@code without} has the names of parts. */
  public record Options(Set<String> without, boolean withTokens, boolean acceptsLoss) {}

  public static VerifiedBackup of(OpenedBackup source, Options options, CommandContext context) throws IOException {
    try (BackupReader reader = BackupReader.open(source.file().read("verifying", context))) {
      BackupHeader header = reader.header();
      Parts.requireKnown(options.without, Stream.concat(header.parts().stream(), header.lacks().stream()).toList());
      FileTally files = Contents.readParts(reader, _ -> { });
      Outline.Builder outline = new Outline.Builder();
      for (Optional<SavedKey> saved = reader.next(); saved.isPresent(); saved = reader.next()) {
        outline.add(saved.get());
      }
      Set<String> leftOut = new TreeSet<>(options.without);
      if (!options.withTokens) {
        leftOut.add(Parts.S3_KEYS);
      }
      return new VerifiedBackup(source, options, new Contents(reader.summary(), files, leftOut),
          outline.build(reader.summary().sha256(), header.time(), header.revision()));
    }
  }

  /** For the restore of a whole cluster. It also looks for the bytes of the objects. */
  public static VerifiedBackup withFiles(OpenedBackup source, Options options, CommandContext context) throws IOException {
    VerifiedBackup verified = of(source, options, context);
    if (verified.contents.has(Parts.FILES) && source.packs().isPresent()) {
      source.requireFiles(!options.acceptsLoss, context);
    }
    return verified;
  }

  BackupSummary summary() {
    return contents.summary();
  }

  BackupHeader header() {
    return summary().header();
  }
}
