package io.flotilla.cluster.access;

import io.flotilla.cluster.sharding.KeyRange;
import java.util.List;
import java.util.Optional;

/**
 * What a name may do. {@code admin} includes everything else.
 *
 * @param read prefixes of keys and locks
 * @param write includes reading, because a failed condition reveals what is stored
 */
public record Permissions(List<String> read, List<String> write, boolean operate, boolean jobs, boolean admin) {
  public static final Permissions NONE = new Permissions(List.of(), List.of(), false, false, false);
  public static final Permissions ALL = new Permissions(List.of(), List.of(), false, false, true);
  /** For a caller without a credential. It can neither run code, nor bypass a znode's ACL or the signature of S3. */
  public static final Permissions ORDINARY = new Permissions(List.of(), List.of("", "etcd://"), true, true, false);

  /** Whether the name may write this key, and thus all keys that begin with it. */
  public boolean mayWrite(String key) {
    return admin || beginsWithOne(write, key);
  }

  public boolean mayRead(String key) {
    return mayWrite(key) || beginsWithOne(read, key);
  }

  /** The range must lie within one prefix. Results are not filtered, because a partial list would look complete. */
  public boolean mayRead(KeyRange range) {
    return mayWrite(range) || isWithinOne(read, range);
  }

  /** The range must lie within one prefix. */
  public boolean mayWrite(KeyRange range) {
    return admin || isWithinOne(write, range);
  }

  private static boolean beginsWithOne(List<String> prefixes, String key) {
    for (String prefix : prefixes) {
      if (key.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isWithinOne(List<String> prefixes, KeyRange range) {
    return prefixes.contains("")
        || prefixes.stream().anyMatch(prefix -> KeyRange.prefix(prefix).intersect(range).equals(Optional.of(range)));
  }
}
