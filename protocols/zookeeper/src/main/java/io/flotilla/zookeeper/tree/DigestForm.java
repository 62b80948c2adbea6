package io.flotilla.zookeeper.tree;

import io.flotilla.codec.Since;
import io.flotilla.zookeeper.wire.Identity;

/**
 * What a digest shows without its password. The length narrows down the algorithm, which ZooKeeper's {@code digestAlg} has chosen.
 *
 * @param hashLength in characters of Base64
 */
@Since(DigestForm.LEVEL)
public record DigestForm(String user, int hashLength) {
  static final int LEVEL = 8;

  /** The id is {@code USER:HASH}. */
  public static DigestForm of(Identity digest) {
    int colon = digest.id().indexOf(':');
    return new DigestForm(digest.id().substring(0, Math.max(0, colon)), digest.id().length() - colon - 1);
  }

  /** An alias without a hash. It tells the tree that the caller has no aliases for this user. */
  public Identity placeholder() {
    return new Identity(Identity.DIGEST_ALIAS, user + ":");
  }

  /** No login has an empty hash, but an imported ACL may have one. */
  static boolean lacksHash(Identity named) {
    return named.id().endsWith(":") && (named.scheme().equals(Identity.DIGEST) || named.scheme().equals(Identity.DIGEST_ALIAS));
  }
}
