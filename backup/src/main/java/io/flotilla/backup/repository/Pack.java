package io.flotilla.backup.repository;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of a file with slices. {@code run} is the random number of the command that wrote it. */
public record Pack(long run, int number) {
  static final String FOLDER = "packs/";

  private static final Pattern NAME = Pattern.compile(FOLDER + "([0-9a-f]{16})-([0-9]{6,9})\\.pack");

  /** Empty for a file that is not ours. */
  static Optional<Pack> parse(String name) {
    return Optional.of(NAME.matcher(name)).filter(Matcher::matches)
        .map(found -> new Pack(HexFormat.fromHexDigitsToLong(found.group(1)), Integer.parseInt(found.group(2))));
  }

  public String name() {
    return String.format(Locale.ROOT, "%s%016x-%06d.pack", FOLDER, run, number);
  }
}
