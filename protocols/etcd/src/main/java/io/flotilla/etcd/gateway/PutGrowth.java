package io.flotilla.etcd.gateway;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.etcd.store.Condition;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import java.util.List;

/**
 * Finds the puts that a full quota forbids. Each put adds a version, even if its value is shorter. But Kubernetes updates a pod, a
 * namespace or an object with finalizers before it deletes it. So a compare-and-set of an existing key gets a margin above the size.
 */
record PutGrowth(QuotaGuard quotas) {
  /** The margin is a tenth of the size. */
  private static final int MARGIN_DIVISOR = 10;

  boolean isAnyQuotaFull() {
    return quotas.hasFull(QuotaScope.Kind.ETCD);
  }

  boolean hasForbiddenPut(Transaction transaction) {
    return isAnyQuotaFull() && transaction.has(operation -> operation instanceof Transaction level
        && (hasForbiddenPut(level.then(), level.conditions()) || hasForbiddenPut(level.otherwise(), List.of())));
  }

  private boolean hasForbiddenPut(List<Operation> branch, List<Condition> holding) {
    for (Operation operation : branch) {
      if (operation instanceof Operation.Put put && isForbidden(put, holding)) {
        return true;
      }
    }
    return false;
  }

  private boolean isForbidden(Operation.Put put, List<Condition> holding) {
    List<QuotaUse> full = quotas.fullQuotasOf(QuotaScope.Kind.ETCD, put.key());
    if (full.isEmpty()) {
      return false;
    }
    boolean isUpdate = holding.stream().anyMatch(condition -> condition.needsKey(put.key()));
    return !isUpdate || !full.stream().allMatch(PutGrowth::hasMargin);
  }

  private static boolean hasMargin(QuotaUse quota) {
    long limit = quota.limits().bytes().orElse(Long.MAX_VALUE);
    return !quota.allowsOnlyDeletions() && quota.used().bytes() - limit < limit / MARGIN_DIVISOR;
  }
}
