package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/** Names one version of a key. Except for {@link #NULL}, the number is never used for another version of that key. */
@Since(3)
public record VersionId(long number) {
  /** The version that was written while versioning was not enabled. A key has at most one. */
  public static final VersionId NULL = new VersionId(0);

  private static final Pattern TEXT = Pattern.compile("[0-7][0-9a-f]{15}");

  /** Empty unless {@link #toString} gives this text. */
  public static Optional<VersionId> parse(String text) {
    VersionId id = TEXT.matcher(text).matches() ? new VersionId(HexFormat.fromHexDigitsToLong(text)) : NULL;
    return Optional.of(id).filter(_ -> id.toString().equals(text));
  }

  public boolean isNull() {
    return number == 0;
  }

  @Override
  public String toString() {
    return isNull() ? "null" : HexFormat.of().toHexDigits(number);
  }
}
