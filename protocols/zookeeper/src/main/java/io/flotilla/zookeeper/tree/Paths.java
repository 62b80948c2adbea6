package io.flotilla.zookeeper.tree;

import java.nio.charset.StandardCharsets;
import java.util.Set;

/** ZooKeeper's rules for paths, and the key under which a znode is stored. */
public final class Paths {
  public static final String ROOT = "/";

  public static final String RESERVED = "/zookeeper";
  public static final String QUOTA = "/zookeeper/quota";
  static final String CONFIG = "/zookeeper/config";
  static final Set<String> BUILT_IN = Set.of(ROOT, RESERVED, QUOTA, CONFIG);

  private Paths() {}

  /** Whether every tree has this znode. It cannot be deleted. */
  public static boolean isBuiltIn(String path) {
    return BUILT_IN.contains(path);
  }

  /** Whether the path is valid, and neither the root nor in {@code /zookeeper}. */
  public static boolean isOfApplication(String path) {
    return isValid(path) && !path.equals(ROOT) && !isWithin(path, RESERVED);
  }

  /** Whether the path is that of {@code top} or of a descendant. */
  public static boolean isWithin(String path, String top) {
    return (path + "/").startsWith(withoutRoot(top) + "/");
  }

  /** A malformed path has no parent that could be looked up. */
  static boolean isMalformed(String path) {
    return path.indexOf('/') < 0 || path.indexOf('\0') >= 0;
  }

  /** Whether a znode may have this path. */
  public static boolean isValid(String path) {
    if (!path.startsWith(ROOT) || hasForbiddenCharacter(path)) {
      return false;
    }
    String closed = path + "/";
    return path.equals(ROOT) || !(closed.contains("//") || closed.contains("/./") || closed.contains("/../"));
  }

  private static boolean hasForbiddenCharacter(String path) {
    for (int i = 0; i < path.length(); i++) {
      if (isForbidden(path.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isForbidden(int character) {
    return Character.isISOControl(character) || (character >= 0xD800 && character <= 0xF8FF) || character >= 0xFFF0;
  }

  /** The text before the last slash, or the root. The path must have a slash. */
  public static String parentOf(String path) {
    int slash = path.lastIndexOf('/');
    return slash == 0 ? ROOT : path.substring(0, slash);
  }

  /**
   * The path with a zero byte for its last slash, so that the children of a znode lie together. The key of the root is empty. As in
   * ZooKeeper, the empty path also means the root.
   */
  static byte[] keyOf(String path) {
    byte[] key = withoutRoot(path).getBytes(StandardCharsets.UTF_8);
    for (int i = key.length - 1; i >= 0; i--) {
      if (key[i] == '/') {
        key[i] = 0;
        break;
      }
    }
    return key;
  }

  static String pathOf(byte[] key) {
    return key.length == 0 ? ROOT : new String(key, StandardCharsets.UTF_8).replace('\0', '/');
  }

  /** What the keys of a znode's children begin with. */
  static byte[] childPrefixOf(String path) {
    return (withoutRoot(path) + '\0').getBytes(StandardCharsets.UTF_8);
  }

  /** What the keys of its further descendants begin with. */
  static byte[] grandchildPrefixOf(String path) {
    return (withoutRoot(path) + '/').getBytes(StandardCharsets.UTF_8);
  }

  private static String withoutRoot(String path) {
    return path.equals(ROOT) ? "" : path;
  }
}
