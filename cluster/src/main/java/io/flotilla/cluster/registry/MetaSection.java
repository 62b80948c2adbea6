package io.flotilla.cluster.registry;

/** The state machines that share the log of {@code meta} with the registry. A tag is stored, so it never changes. */
public enum MetaSection {
  JOBS(-2, 1), ACCESS(-3, 1), S3_SECRETS(-4, 2), EPOCH(-5, 2), BACKUP_NOTES(-6, 3), PARTIAL_BACKUP(-7, 4), LAST_CHECKS(-8, 5), QUOTAS(-9, 6);

  private final byte tag;
  /** That of its machine's {@code Since}. */
  final int level;

  MetaSection(int tag, int level) {
    this.tag = (byte) tag;
    this.level = level;
  }

  public byte tag() {
    return tag;
  }

  public boolean existsAt(int clusterLevel) {
    return clusterLevel >= level;
  }
}
