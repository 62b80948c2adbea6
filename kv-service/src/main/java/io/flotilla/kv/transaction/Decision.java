package io.flotilla.kv.transaction;

import io.flotilla.kv.Findings;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Vote;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** How a transaction ends. It is a pure function of the votes, so any number of coordinators and resolvers decide alike. */
sealed interface Decision {
  /** The reply may be a refusal, such as a failed check. Then the transaction is committed without any write. */
  record Commit(KvReply reply) implements Decision {}

  record Abort(KvResult cause) implements Decision {}

  /** A vote is missing. It may be a yes, so the transaction may be committed. */
  record Unknown() implements Decision {}

  /** A vote is empty if its group has not answered. */
  static Decision of(List<Optional<Vote>> votes) {
    List<Findings> findings = new ArrayList<>();
    List<KvResult> causes = new ArrayList<>();
    for (Vote vote : votes.stream().flatMap(Optional::stream).toList()) {
      switch (vote) {
        case Vote.Committed(var reply) -> {
          return new Commit(reply);
        }
        case Vote.Yes yes -> findings.add(yes.findings());
        case Vote.No no -> causes.add(no.cause());
      }
    }
    if (!causes.isEmpty()) {
      return new Abort(causes.stream().filter(cause -> !(cause instanceof KvResult.Busy)).findFirst().orElse(causes.getFirst()));
    }
    return findings.size() == votes.size() ? new Commit(replyOf(findings)) : new Unknown();
  }

  private static KvReply replyOf(List<Findings> parts) {
    Optional<KvReply.CheckFailed> failed = parts.stream()
        .flatMap(part -> part.failedCheck().stream()
            .map(check -> new KvReply.CheckFailed(part.positions().checks().get(check.index()), check.version(), check.revision())))
        .min(Comparator.comparingInt(KvReply.CheckFailed::index));
    return failed.isPresent() && parts.getFirst().otherwise().isEmpty() ? failed.get() : replyOf(parts, failed.isEmpty());
  }

  private static KvReply replyOf(List<Findings> parts, boolean checksHeld) {
    SortedMap<Integer, KvReply> results = new TreeMap<>();
    NavigableMap<Integer, KvReply> refusals = new TreeMap<>();
    for (Findings part : parts) {
      List<Integer> at = checksHeld ? part.positions().operations() : part.positions().otherwise();
      switch (checksHeld ? part.then() : part.otherwise().orElseThrow()) {
        case KvReply.BatchApplied(_, var replies) -> IntStream.range(0, at.size()).forEach(i -> results.put(at.get(i), replies.get(i)));
        case KvReply.ConditionFailed(var version, var revision, var i) -> refusals.put(at.get(i), new KvReply.ConditionFailed(version, revision, at.get(i)));
        case KvReply refusal -> refusals.put(at.getLast(), refusal);
      }
    }
    if (!refusals.isEmpty()) {
      return refusals.firstEntry().getValue();
    }
    KvReply.BatchApplied applied = new KvReply.BatchApplied(checksHeld, List.copyOf(results.values()));
    long maxBytes = parts.getFirst().maxBytes();
    return applied.readBytes() > maxBytes ? new KvReply.TooLarge(applied.readBytes(), maxBytes) : applied;
  }
}
