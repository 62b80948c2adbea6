package io.flotilla.cluster.access;

import java.util.Optional;
import java.util.regex.Pattern;

/** What the id and the secret of an S3 key must be, if an administrator gives them. No message shows either. */
public final class S3KeyRules {
  /** A slash or a comma would end the id in a signature. The access list keeps the hashes of tokens beside the ids. */
  private static final Pattern ID = Pattern.compile("(?!\\p{XDigit}{64}$)[A-Za-z0-9][A-Za-z0-9._@+=-]{2,127}");
  private static final Pattern SECRET = Pattern.compile("[!-~]{16,128}");
  private static final int MIN_DIFFERENT_CHARACTERS = 8;

  private S3KeyRules() {}

  public static boolean mayBeId(String text) {
    return ID.matcher(text).matches();
  }

  public static Optional<String> problemOfId(String id) {
    return mayBeId(id) ? Optional.empty()
        : Optional.of("must be a letter or digit, followed by 2 to 127 letters, digits and . _ @ + = -, but not 64 hexadecimal digits");
  }

  /** Each presigned URL lets its reader try secrets offline, and shows the id. */
  public static Optional<String> problemOfSecret(String secret, String id) {
    boolean isStrong = SECRET.matcher(secret).matches() && secret.chars().distinct().count() >= MIN_DIFFERENT_CHARACTERS
        && !id.contains(secret);
    return isStrong ? Optional.empty() : Optional.of("must have 16 to 128 visible ASCII characters, at least %d of them different, "
        .formatted(MIN_DIFFERENT_CHARACTERS) + "and must not be a part of the id");
  }
}
