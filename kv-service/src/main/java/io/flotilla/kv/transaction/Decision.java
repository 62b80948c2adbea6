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
public sealed interface Decision {
  /** The reply may be a refusal, such as a failed check. Then the transaction is committed without any write. */
  record Commit(KvReply reply) implements Decision {}

  record Abort(KvResult cause) implements Decision {}

  /** A vote is missing. It may be a yes, so the transaction may be committed. */
  record Unknown() implements Decision {}

  /**
   * Decides for any votes, and never throws. Otherwise the keys would stay locked, because each resolver would fail alike.
   *
   * @param votes a vote is empty if its group has not answered
   */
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
    if (findings.size() < votes.size()) {
      return new Unknown();
    }
    return new Commit(fitTogether(findings) ? replyOf(findings) : new KvReply.Failed());
  }

  /** Only a faulty client can prepare parts that do not belong to one batch. */
  private static boolean fitTogether(List<Findings> parts) {
    return parts.stream().map(part -> part.otherwise().isPresent()).distinct().count() == 1 && parts.stream().allMatch(part ->
        part.failedCheck().stream().allMatch(check -> isIndexOf(check.index(), part.positions().checks()))
            && (part.failedCheck().isPresent() || fits(part.then(), part.positions().operations()))
            && part.otherwise().stream().allMatch(reply -> fits(reply, part.positions().otherwise())));
  }

  private static boolean fits(KvReply reply, List<Integer> at) {
    return switch (reply) {
      case KvReply.BatchApplied applied -> applied.replies().size() == at.size();
      case KvReply.ConditionFailed failed -> isIndexOf(failed.failedWrite(), at);
      default -> true;
    };
  }

  private static boolean isIndexOf(int index, List<Integer> positions) {
    return index >= 0 && index < positions.size();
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
        case KvReply _ when at.isEmpty() -> { } // The part's other branch has read too much, but this one has nothing to refuse.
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
