package io.flotilla.cluster.registry;

import java.util.Optional;
import java.util.stream.Stream;

/** The state machines that share the log of {@code meta} with the registry. A tag is stored, so it never changes. */
public enum MetaSection {
  JOBS(-2), ACCESS(-3), S3_SECRETS(-4), EPOCH(-5), BACKUP_NOTES(-6), PARTIAL_BACKUP(-7), LAST_CHECKS(-8), QUOTAS(-9);

  private final byte tag;

  MetaSection(int tag) {
    this.tag = (byte) tag;
  }

  /** The section of a command or a query to {@code meta}. Empty if it is for the registry. */
  public static Optional<MetaSection> of(byte[] payload) {
    return Stream.of(values()).filter(section -> payload.length > 0 && payload[0] == section.tag).findFirst();
  }

  public byte tag() {
    return tag;
  }
}
