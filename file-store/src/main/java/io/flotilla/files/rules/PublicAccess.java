package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.util.List;

/**
 * What everybody may read of a bucket.
 *
 * @param policy the document as the user wrote it
 * @param keys the objects whose current versions are public
 * @param prefixes those that a listing may ask for
 */
@Since(3)
public record PublicAccess(String policy, List<KeyPattern> keys, List<KeyPattern> prefixes, boolean showsLocation)
    implements BucketSetting {
  /** Matches this text, and with {@code isPrefix} all that begin with it. */
  @Since(3)
  public record KeyPattern(String text, boolean isPrefix) {
    boolean matches(String key) {
      return isPrefix ? key.startsWith(text) : key.equals(text);
    }
  }

  public boolean mayRead(String key) {
    return keys.stream().anyMatch(pattern -> pattern.matches(key));
  }

  public boolean mayList(String prefix) {
    return prefixes.stream().anyMatch(pattern -> pattern.matches(prefix));
  }

  /** Whether a listing could show that this key is missing. */
  public boolean mayListKey(String key) {
    return prefixes.stream().anyMatch(pattern -> key.startsWith(pattern.text));
  }

  public boolean maySeeBucket() {
    return showsLocation || mayList("");
  }
}
