package io.flotilla.kv;

import java.util.List;
import java.util.Optional;

/**
 * What a group has found for its part of a batch. It tries both branches, because the checks of other groups may select either.
 *
 * @param failedCheck the first check of this part that does not hold
 * @param then the reply to this part's operations if all checks hold
 * @param otherwise the reply if a check fails; empty if the batch has no such branch
 * @param maxBytes the limit of all values that the whole batch reads
 */
public record Findings(Positions positions, Optional<KvReply.CheckFailed> failedCheck, KvReply then, Optional<KvReply> otherwise, long maxBytes) {
  /** For each check and operation of a part, its index in the whole batch. */
  public record Positions(List<Integer> checks, List<Integer> operations, List<Integer> otherwise) {}
}
