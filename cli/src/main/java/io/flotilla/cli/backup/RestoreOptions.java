package io.flotilla.cli.backup;

import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.backup.restore.VerifiedBackup;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code backup restore} and {@code up --restore} share. */
public final class RestoreOptions {
  /** Their names, and those of the mixin. */
  static final List<String> NAMES =
      List.of("--backup", "--tokens", "--without", "--accept-loss", "--s3-endpoint", "--s3-cacert", "--key-file");

  @Mixin
  private PlaceOptions places;

  @Option(names = "--backup", paramLabel = "ID", description = "this backup of the repository (default: the newest, unless it is partial)")
  private String id;

  @Option(names = "--tokens",
      description = "also restore the access tokens and S3 keys, even those that were revoked after the backup")
  boolean withTokens;

  @Option(names = "--without", split = ",", paramLabel = "PART", converter = PartName.class,
      description = "exclude " + Parts.HELP)
  Set<String> without = new TreeSet<>();

  @Option(names = "--accept-loss", description = "skip the objects whose packs are damaged or missing, and list them")
  boolean acceptsLoss;

  OpenedBackup open(String place) throws IOException {
    return places.backupAt(place, Optional.ofNullable(id));
  }

  /** For the restore of a whole cluster. */
  VerifiedBackup verifyWhole(OpenedBackup backup, CommandContext context) throws IOException {
    if (id == null) {
      backup.throwIfPartial(without);
    }
    return VerifiedBackup.withFiles(backup, chosen(), context);
  }

  VerifiedBackup.Options chosen() {
    return new VerifiedBackup.Options(without, withTokens, acceptsLoss);
  }
}
