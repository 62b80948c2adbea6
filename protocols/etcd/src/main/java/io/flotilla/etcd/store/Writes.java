package io.flotilla.etcd.store;

import io.flotilla.etcd.store.Outcome.Reason;
import java.util.List;

/** Applies the writes of one command. */
record Writes(KeySpace space, Bounds bounds) {
  Outcome apply(Write write) {
    return switch (write) {
      case Transaction transaction -> Execution.run(transaction, space, bounds);
      case Write.Restricted ofUser -> runIfPermitted(ofUser.transaction(), ofUser.permitted());
      case Write.Compact compact   -> compact(compact);
      case Write.Grant grant       -> grant(grant);
      case Write.Revoke revoke     -> revoke(revoke);
      case Write.Renew(long id)    -> renew(id);
      case Write.Inspect(long id)  -> describe(id);
    };
  }

  /** Whether {@link #apply} is certain to need no disk. */
  boolean needNoDiskFor(Write write) {
    return switch (write) {
      case Transaction transaction -> !transaction.isHeavy() && !transaction.has(this::needsDisk);
      case Write.Restricted ofUser -> !ofUser.transaction().namesLease(_ -> true) && needNoDiskFor(ofUser.transaction());
      case Write.Revoke _ -> false;
      case Write.Compact _, Write.Grant _, Write.Renew _, Write.Inspect _ -> true;
    };
  }

  /** The operation must name single keys. */
  private boolean needsDisk(Operation operation) {
    return switch (operation) {
      case Operation.Put put -> needsDisk(put.key(), put.keepsValue());
      case Operation.Delete(var keys) -> needsDisk(keys.start(), false);
      case Operation.Read _ -> false;
      case Transaction nested -> needsDisk(nested.conditions());
    };
  }

  private boolean needsDisk(List<Condition> conditions) {
    for (Condition condition : conditions) {
      if (needsDisk(condition.keys().start(), condition.subject() == Condition.Subject.VALUE)) {
        return true;
      }
    }
    return false;
  }

  private boolean needsDisk(byte[] key, boolean withValue) {
    return !(withValue ? space.versions.findsValueInMemory(key, space.end()) : space.versions.findsInMemory(key, space.end()));
  }

  private Outcome runIfPermitted(Transaction transaction, List<KeySpan> permitted) {
    if (transaction.namesLease(lease -> space.leases.hasKeyOutside(lease, permitted))) {
      return new Outcome.Refused(Reason.NOT_PERMITTED);
    }
    return apply(transaction);
  }

  private Outcome compact(Write.Compact compact) {
    if (compact.revision() <= space.compaction().floor()) {
      return new Outcome.Refused(Reason.COMPACTED);
    }
    if (compact.revision() > space.revision()) {
      return new Outcome.Refused(Reason.FUTURE_REVISION);
    }
    space.use(space.compaction().raisedTo(compact.revision(), space.timeMillis(), compact.delayMillis()));
    return new Outcome.Accepted(space.revision());
  }

  private Outcome grant(Write.Grant grant) {
    if (space.leases.find(grant.lease()).isPresent()) {
      return new Outcome.Refused(Reason.LEASE_EXISTS);
    }
    if (space.leases.count() >= bounds.maxLeases()) {
      return new Outcome.Refused(Reason.TOO_MANY_LEASES);
    }
    space.leases.put(new Lease(grant.lease(), grant.ttlSeconds(), 0, 0, 0).renewedAt(space.timeMillis()));
    return new Outcome.Accepted(space.revision());
  }

  private Outcome revoke(Write.Revoke revoke) {
    if (space.leases.find(revoke.lease()).isEmpty()) {
      return new Outcome.Refused(Reason.LEASE_NOT_FOUND);
    }
    if (space.leases.hasKeyOutside(revoke.lease(), revoke.permitted())) {
      return new Outcome.Refused(Reason.NOT_PERMITTED);
    }
    space.endLease(revoke.lease());
    return new Outcome.Accepted(space.revision());
  }

  private Outcome renew(long id) {
    space.leases.find(id).ifPresent(lease -> space.leases.put(lease.renewedAt(space.timeMillis())));
    return describe(id);
  }

  private Outcome describe(long id) {
    return space.leases.find(id)
        .<Outcome>map(lease -> new Outcome.LeaseFound(space.revision(), lease.ttlSeconds(),
            Math.max(0, lease.deadlineMillis() - space.timeMillis())))
        .orElse(new Outcome.LeaseMissing(space.revision()));
  }
}
