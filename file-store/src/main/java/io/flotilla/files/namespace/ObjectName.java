package io.flotilla.files.namespace;

/** The name of an object. The constructor throws an {@link IllegalArgumentException} with the rule that a name breaks. */
public record ObjectName(String bucket, String key) {
  public static final String SCHEME = "s3://";
  public static final int MAX_KEY_BYTES = 1024;

  public ObjectName {
    checkBucket(bucket);
    if (key.isEmpty() || key.indexOf('\0') >= 0 || KeyBytes.of(key).length > MAX_KEY_BYTES) {
      throw new IllegalArgumentException("a key must have 1 to %d bytes, and none may be NUL".formatted(MAX_KEY_BYTES));
    }
  }

  /** Only what the namespace itself needs. S3 has stricter rules for new buckets. */
  static void checkBucket(String bucket) {
    if (bucket.isEmpty() || bucket.indexOf('/') >= 0) {
      throw new IllegalArgumentException("a bucket's name must not be empty or contain a slash");
    }
  }

  /** A rename and a snapshot take such a name for all objects whose keys begin with it. */
  public boolean isFolder() {
    return key.endsWith("/");
  }

  @Override
  public String toString() {
    return SCHEME + bucket + "/" + key;
  }
}
