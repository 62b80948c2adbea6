package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;
import java.util.Optional;
import java.util.regex.Pattern;

/** An object, a folder or a glob in the file store: {@code s3://BUCKET/KEY}. The bucket is never a glob. */
@Since(2)
public record ObjectPlace(String bucket, String key) {
  private static final Pattern FROM_FIRST_WILDCARD = Pattern.compile("[*?\\[{\\\\].*", Pattern.DOTALL);

  /** Empty if the text names something else. */
  public static Optional<ObjectPlace> of(String text) {
    if (!text.startsWith(JobSpec.OBJECTS)) {
      return Optional.empty();
    }
    String[] parts = text.substring(JobSpec.OBJECTS.length()).split("/", 2);
    return Optional.of(new ObjectPlace(parts[0], parts.length == 2 ? parts[1] : ""));
  }

  /** The prefix of all keys that this glob matches. */
  public ObjectPlace beforeWildcards() {
    return new ObjectPlace(bucket, FROM_FIRST_WILDCARD.matcher(key).replaceFirst(""));
  }

  /** Whether this is a whole bucket, or ends with a slash. */
  public boolean isFolder() {
    return key.isEmpty() || key.endsWith("/");
  }

  /** The prefix of all keys in the folder with this name. */
  public ObjectPlace asFolder() {
    return isFolder() ? this : new ObjectPlace(bucket, key + "/");
  }

  public ObjectPlace resolve(String name) {
    return new ObjectPlace(bucket, asFolder().key + name);
  }

  @Override
  public String toString() {
    return JobSpec.OBJECTS + bucket + "/" + key;
  }
}
