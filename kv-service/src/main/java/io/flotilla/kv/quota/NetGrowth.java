package io.flotilla.kv.quota;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.quota.BranchEffects.Effect;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.raft.machine.meter.Amount;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Judges a write that {@link KeyGrowth} has found, by the values that it replaces. It reads them one at a time, so it needs little memory.
 *
 * <p>They may change before the write. That does no harm if no key grows, because each key only gets back a size that it has just had.
 * But two batches could spend the room of one deletion. So a key may grow at another's cost only below twice the limits.
 */
public final class NetGrowth {
  public sealed interface Verdict {
    record Passes() implements Verdict {}

    record Refused(QuotaUse quota) implements Verdict {}

    /** The store has not answered a read. */
    record Undecided() implements Verdict {}
  }

  private static final Verdict PASSES = new Verdict.Passes();

  private final QuotaGuard quotas;
  private final KvClient store;
  private final BranchEffects branch;
  /** By prefix, because a new report may arrive between two reads. */
  private final Map<String, Sum> sums = new LinkedHashMap<>();

  private record Sum(QuotaUse quota, Amount amount) {}

  private NetGrowth(QuotaGuard quotas, KvClient store, BranchEffects branch) {
    this.quotas = quotas;
    this.store = store;
    this.branch = branch;
  }

  /** A write passes if none of its branches adds bytes or keys to a full quota. */
  public static CompletionStage<Verdict> judge(KvRequest.Write write, QuotaGuard quotas, KvClient store) {
    if (!(write instanceof KvRequest.MutateRow row) || !deletesUnnamedColumns(row.mutation())) {
      return judgeAll(BranchEffects.allOf(write, List.of()), quotas, store);
    }
    KvRequest.Scan firstColumns = new KvRequest.Scan(row.firstKey(), Optional.empty(), Optional.empty(), KvLimits.DEFAULT_SCAN_ITEMS,
        Optional.empty(), KvRequest.Consistency.LINEARIZABLE);
    return store.execute(firstColumns).thenCompose(reply -> reply instanceof KvReply.Scanned page
        ? judgeAll(BranchEffects.allOf(write, columnsOf(page)), quotas, store)
        : completedFuture(new Verdict.Undecided()));
  }

  private static boolean deletesUnnamedColumns(Mutation mutation) {
    return mutation.bothBranches().stream().anyMatch(step -> step instanceof Mutation.DeleteRow || step instanceof Mutation.DeleteFamily);
  }

  private static List<String> columnsOf(KvReply.Scanned page) {
    return page.items().stream().flatMap(item -> TableKeys.placeOf(item.key().toString()).stream()).map(TableKeys.Place::column).toList();
  }

  private static CompletionStage<Verdict> judgeAll(List<BranchEffects> branches, QuotaGuard quotas, KvClient store) {
    CompletionStage<Verdict> verdict = completedFuture(PASSES);
    for (BranchEffects branch : branches) {
      verdict = ifPassed(verdict, new NetGrowth(quotas, store, branch)::judgeBranch);
    }
    return verdict;
  }

  private static CompletionStage<Verdict> ifPassed(CompletionStage<Verdict> earlier, Supplier<CompletionStage<Verdict>> next) {
    return earlier.thenCompose(verdict -> verdict instanceof Verdict.Passes ? next.get() : completedFuture(verdict));
  }

  private CompletionStage<Verdict> judgeBranch() {
    CompletionStage<Verdict> verdict = completedFuture(PASSES);
    for (Effect effect : branch.effects()) {
      verdict = ifPassed(verdict, () -> read(effect));
    }
    return ifPassed(verdict, () -> completedFuture(judgeSums()));
  }

  private CompletionStage<Verdict> read(Effect effect) {
    List<QuotaUse> full = quotas.fullQuotasOf(QuotaScope.Kind.KEYS, effect.key().utf8());
    if (full.isEmpty()) {
      return completedFuture(PASSES);
    }
    return store.execute(new KvRequest.Get(effect.key(), KvRequest.Consistency.LINEARIZABLE)).thenApply(reply -> switch (reply) {
      case KvReply.Found found -> add(effect.differenceTo(Optional.of(found.value())), full);
      case KvReply.NotFound _ -> add(effect.differenceTo(Optional.empty()), full);
      default -> new Verdict.Undecided();
    });
  }

  private Verdict add(Amount difference, List<QuotaUse> full) {
    for (QuotaUse quota : full) {
      // So a large batch of new keys is refused after its first read.
      boolean isUnpaid = difference.keys() > 0 && !branch.hasDeletion();
      if (isUnpaid || (difference.bytes() > 0 && !isBelowTwiceItsLimits(quota))) {
        return new Verdict.Refused(quota);
      }
      sums.merge(quota.prefix(), new Sum(quota, difference), (sum, _) -> new Sum(quota, sum.amount.plus(difference)));
    }
    return PASSES;
  }

  private static boolean isBelowTwiceItsLimits(QuotaUse quota) {
    return quota.used().bytes() / 2 < quota.limits().bytes().orElse(Long.MAX_VALUE)
        && quota.used().keys() / 2 < quota.limits().keys().orElse(Long.MAX_VALUE);
  }

  private Verdict judgeSums() {
    for (Sum sum : sums.values()) {
      if (sum.amount.bytes() > 0 || !sum.quota.hasRoomFor(sum.amount)) {
        return new Verdict.Refused(sum.quota);
      }
    }
    return PASSES;
  }
}
