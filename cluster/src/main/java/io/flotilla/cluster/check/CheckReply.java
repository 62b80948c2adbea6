package io.flotilla.cluster.check;

import io.flotilla.cluster.admin.ClusterAdmin;
import java.util.SortedMap;

/** Where a consistency check stands. */
public sealed interface CheckReply {
  /** {@code index} is that of the check's entry in the log. {@code hashedBytes} is by node. */
  record Running(long index, SortedMap<String, Long> hashedBytes) implements CheckReply {}

  record Ended(CheckVerdict verdict) implements CheckReply {}

  /** The group does not exist, or {@code meta} does not reply. */
  record Refused(ClusterAdmin.AdminReply reason) implements CheckReply {}
}
