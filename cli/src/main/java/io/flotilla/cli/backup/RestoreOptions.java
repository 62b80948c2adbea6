package io.flotilla.cli.backup;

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
      List.of("--backup", "--tokens", "--without", "--accept-loss", "--s3-endpoint", "--s3-cacert");

  @Mixin
  private PlaceOptions places;

  @Option(names = "--backup", paramLabel = "ID", description = "this backup of the repository (default: the newest)")
  private String id;

  @Option(names = "--tokens",
      description = "also restore the access tokens and S3 keys, even those that were revoked after the backup")
  boolean withTokens;

  @Option(names = "--without", split = ",", paramLabel = "PART", converter = Parts.Converter.class,
      description = "leave out " + Parts.HELP)
  Set<String> without = new TreeSet<>();

  @Option(names = "--accept-loss", description = "skip the objects whose packs are damaged or missing, and name them")
  boolean acceptsLoss;

  OpenedBackup open(String place) throws IOException {
    return id != null || places.isRepository(place) ? OpenedBackup.of(places.existingAt(place), Optional.ofNullable(id))
        : OpenedBackup.ofFile(places.fileAt(place));
  }
}
