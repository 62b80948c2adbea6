package io.flotilla.cluster.host;

import java.util.SortedMap;
import java.util.SortedSet;

/** The record that a founder has once its cluster is founded, for tools that write data folders. */
public final class InitialRecord {
  private InitialRecord() {}

  /**
   * Encodes the record of the founder {@code self}.
   *
   * @param founders the first nodes of the cluster, with the ids of their data folders
   * @param addresses by node, {@code host:port} of its actor system
   */
  public static byte[] of(String self, SortedMap<String, String> founders,
      SortedMap<String, SortedSet<String>> votersByGroup, SortedMap<String, String> addresses) {
    return NodeRecord.CODEC.encode(NodeRecord.blank(founders.get(self))
        .foundedBy(founders, Reconciliation.founding(self, votersByGroup))
        .withAddresses(addresses));
  }
}
