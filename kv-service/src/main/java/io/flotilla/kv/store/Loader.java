package io.flotilla.kv.store;

import io.flotilla.kv.BackupState;
import io.flotilla.kv.BackupState.Phase;
import io.flotilla.kv.BackupState.Restore;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.StoredLease;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A group's side of a restore. While the group is closed, only this class changes its keys. */
final class Loader {
  private final Store store;

  Loader(Store store) {
    this.store = store;
  }

  void apply(RestoreCommand command, BackupState state) {
    switch (command) {
      case RestoreCommand.CloseForRestore(var revision, var backup) -> {
        if (isFree(state) && !state.hasSeen(revision)) {
          closeAfterCaches(new Restore(revision, backup, Phase.CLOSED));
        }
      }
      case RestoreCommand.AbandonRestore(var revision) -> {
        boolean isBeforeClosing = !state.isClosed() && !state.hasSeen(revision);
        if (isBeforeClosing || (state.isClosedFor(revision) && state.contents().keys() == 0)) {
          store.setRestore(new Restore(revision, "", Phase.ABANDONED));
        }
      }
      case RestoreCommand.LoadKeys(var revision, var keys) -> {
        if (state.isClosedFor(revision)) {
          keys.forEach(key -> load(key, revision));
        }
      }
      case RestoreCommand.OpenAfterRestore(var revision) -> {
        if (state.isClosedFor(revision)) {
          open(revision);
        }
      }
    }
  }

  /** A group without shards would never be opened. A held group must not get keys before its cut. */
  private boolean isFree(BackupState state) {
    boolean isIdle = !state.isClosed() && !state.contents().isMoving() && !store.keyLocks.isHeld();
    return isIdle && state.contents().isUnused() && !state.served().isEmpty();
  }

  /** A near-cache may know that a key is absent. Once the group is closed, a cache can read nothing until the end. */
  private void closeAfterCaches(Restore closed) {
    Footprint all = Footprint.writing(Spans.ALL);
    if (store.cacheHolds.block(all)) {
      store.cacheHolds.want(all);
      store.keyLocks.reserve(new Claim(new UUID(1, closed.revision()), 0, false), all, false);
    } else {
      store.setRestore(closed);
    }
  }

  private void load(SavedKey saved, long restoreRevision) {
    if (store.ranges.of(saved.key().utf8()).isServed()) {
      Optional<LeaseId> lease = saved.lease().map(former -> load(saved.key(), former, restoreRevision));
      store.records.restore(saved.key(),
          new Versioned(saved.value(), saved.version(), saved.revision(), saved.createdRevision(), lease));
    }
  }

  /** The lease gets a new id, so that its former holder cannot renew it. Its deadline counts from the opening. */
  private LeaseId load(Key key, SavedKey.Lease former, long restoreRevision) {
    LeaseId id = new LeaseId(key.unit(), former.number() + restoreRevision, former.owner());
    store.leases.put(new StoredLease(id, former.ttl(), former.left().toMillis(), List.of()));
    return id;
  }

  private void open(long revision) {
    store.leases.reschedule(Spans.ALL, store.revisions.timeMillis());
    store.raiseRevision(revision);
    store.setRestore(store.restore().orElseThrow().withPhase(Phase.OPENED));
  }
}
