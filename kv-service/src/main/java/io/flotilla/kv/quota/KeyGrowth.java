package io.flotilla.kv.quota;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.TableKeys;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the requests that may add data under a full quota, without a read. {@link NetGrowth} decides about these. A batch is judged
 * as a whole before it is sent, so none is half applied.
 */
public final class KeyGrowth {
  /** No key has this revision. REST uses the condition for a branch that must fail. */
  static final KvRequest.Condition NEVER = new KvRequest.Condition.RevisionIs(0);

  private KeyGrowth() {}

  public static Optional<QuotaUse> obstacleTo(KvRequest request, QuotaGuard quotas) {
    return quotas.hasFull(QuotaScope.Kind.KEYS) ? obstacleTo(growingKeysOf(request), quotas) : Optional.empty();
  }

  public static Optional<QuotaUse> obstacleTo(String table, String row, Mutation mutation, QuotaGuard quotas) {
    return quotas.hasFull(QuotaScope.Kind.KEYS) ? obstacleTo(growingKeysOf(table, row, mutation), quotas) : Optional.empty();
  }

  private static Optional<QuotaUse> obstacleTo(Stream<byte[]> keys, QuotaGuard quotas) {
    return keys.flatMap(key -> quotas.obstacleToKey(QuotaScope.Kind.KEYS, key).stream()).findFirst();
  }

  /** Leases and locks are no records, and no quota counts them. */
  private static Stream<byte[]> growingKeysOf(KvRequest request) {
    return switch (request) {
      case KvRequest.Delete _ -> Stream.empty();
      case KvRequest.KeyWrite write -> write.condition().equals(NEVER) ? Stream.empty() : Stream.of(write.key().utf8());
      case KvRequest.Batch batch -> batch.bothBranches().stream().flatMap(KeyGrowth::growingKeysOf);
      case KvRequest.MutateRow row -> growingKeysOf(row.table(), row.row(), row.mutation());
      case KvRequest.Read _, KvRequest.DeleteRange _, KvRequest.DeleteRangeUpTo _, KvRequest.Grant _, KvRequest.KeepAlive _,
          KvRequest.LeaseWrite _, KvRequest.Join _ -> Stream.empty();
    };
  }

  private static Stream<byte[]> growingKeysOf(String table, String row, Mutation mutation) {
    return mutation.bothBranches().stream().flatMap(KeyGrowth::growingColumnOf)
        .map(column -> TableKeys.ofColumn(table, row, column).getBytes(UTF_8));
  }

  static Stream<String> growingColumnOf(Mutation.RowStep step) {
    if (step instanceof Mutation.SetCell set) {
      return Stream.of(set.column());
    }
    return step instanceof Mutation.IncrementCell increment ? Stream.of(increment.column()) : Stream.empty();
  }
}
