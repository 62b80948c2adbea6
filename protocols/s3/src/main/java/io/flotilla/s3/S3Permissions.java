package io.flotilla.s3;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.files.namespace.ObjectName;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a name may do with buckets and objects. Only prefixes that begin with {@code s3://} count, so the permission to
 * write all keys of the key-value store gives no files. A bucket's name must not contain a slash.
 */
public record S3Permissions(Permissions permissions) {
  public static final String SCHEME = ObjectName.SCHEME;

  public static String urlOf(String bucket, String key) {
    return SCHEME + bucket + "/" + key;
  }

  /** Whether the name may write and delete this key, and thus all keys that begin with it. */
  public boolean mayWrite(String bucket, String key) {
    return permissions.admin() || covers(permissions.write(), urlOf(bucket, key));
  }

  /**
   * Whether the name may read this key, and list the keys that begin with it. Listings are not filtered, because a partial
   * list would look complete.
   */
  public boolean mayRead(String bucket, String key) {
    return mayWrite(bucket, key) || covers(permissions.read(), urlOf(bucket, key));
  }

  public boolean mayCreateOrDelete(String bucket) {
    return mayWrite(bucket, "");
  }

  /** Any permission in a bucket shows that the bucket exists. */
  public boolean maySee(String bucket) {
    String url = urlOf(bucket, "");
    return mayRead(bucket, "")
        || Stream.concat(permissions.read().stream(), permissions.write().stream()).anyMatch(prefix -> prefix.startsWith(url));
  }

  private static boolean covers(List<String> prefixes, String url) {
    for (String prefix : prefixes) {
      if (prefix.startsWith(SCHEME) && url.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
