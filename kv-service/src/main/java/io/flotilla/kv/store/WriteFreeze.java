package io.flotilla.kv.store;

import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.BackupQuery;
import io.flotilla.kv.BackupState.Hold;
import java.util.Optional;
import java.util.UUID;

/**
 * A group's side of a backup. The write freeze is in the log, so it outlasts a change of the leader. At the cut, each replica
 * keeps a view of its keys. The view is not a part of the replicated state: a replica may lack it, or drop it.
 */
final class WriteFreeze {
  private static final String NOT_IN_SNAPSHOT = "its leader has started from a snapshot since the backup began";
  private static final String TOO_LARGE = "the values that clients have replaced since then took a tenth of a node's heap";

  private final Store store;
  private final ViewBudget budget;
  private Optional<Hold> hold = Optional.empty();
  private Optional<CutView> view = Optional.empty();
  private String whyNoView = NOT_IN_SNAPSHOT;

  WriteFreeze(Store store, ViewBudget budget) {
    this.store = store;
    this.budget = budget;
  }

  Optional<Hold> current() {
    return hold;
  }

  void apply(BackupCommand command, long index) {
    switch (command) {
      case BackupCommand.HoldWrites request -> onHold(request, index);
      case BackupCommand.Cut cut -> onCut(cut);
      case BackupCommand.EndBackup(var id) -> {
        if (isCurrent(id)) {
          set(Optional.empty());
        }
      }
    }
  }

  /** A repetition does not extend the write freeze. Otherwise writes could wait for longer than its time. */
  private void onHold(BackupCommand.HoldWrites request, long index) {
    if (hold.isEmpty()) {
      set(Optional.of(new Hold(request.id(), request.owner(), index, false, nowMillis() + request.millis())));
    }
  }

  /** The index proves that the write freeze has stood all the time. After it had expired, a late copy could have begun it again. */
  private void onCut(BackupCommand.Cut cut) {
    if (!isCurrent(cut.id()) || hold.orElseThrow().index() != cut.index()) {
      return;
    }
    if (!hold.orElseThrow().isCut()) {
      keepView(cut.id());
    }
    set(Optional.of(hold.orElseThrow().asCut(nowMillis() + cut.millis())));
  }

  private void keepView(UUID id) {
    CutView kept = new CutView(store);
    view = Optional.of(kept);
    store.records.store().observe((key, former, record) -> {
      long bytes = kept.sizeIfKept(key, former) - kept.sizeIfKept(key, record);
      if (bytes != 0 && !budget.add(id, bytes)) {
        dropView(TOO_LARGE);
      }
    });
  }

  private void dropView(String reason) {
    view.ifPresent(CutView::close);
    view = Optional.empty();
    whyNoView = reason;
    store.records.store().observe(TreeStore.Observer.NONE);
  }

  void set(Optional<Hold> next) {
    hold = next;
    store.keyLocks.setHeld(next.isPresent() && !next.get().isCut());
    if (next.filter(Hold::isCut).isEmpty()) {
      dropView(NOT_IN_SNAPSHOT);
    }
  }

  void expire() {
    if (dueMillis() < nowMillis()) {
      set(Optional.empty());
    }
  }

  /** {@link Long#MAX_VALUE} if there is no write freeze. */
  long dueMillis() {
    return hold.isPresent() ? hold.get().untilMillis() : Long.MAX_VALUE;
  }

  BackupQuery.Page read(BackupQuery.ReadCut query) {
    if (!isCurrent(query.id())) {
      return new BackupQuery.NoView("it has ended the backup, because no page was read for too long, or another attempt began");
    }
    return view.isPresent() ? view.get().read(query.range(), query.from()) : new BackupQuery.NoView(whyNoView);
  }

  /** A store on disk drops its trees with each spill, so only the view keeps them in memory. */
  long sizeBytes() {
    return view.isPresent() && store.records.store().isOnDisk() ? view.get().treeBytes() : 0;
  }

  private boolean isCurrent(UUID id) {
    return hold.isPresent() && hold.get().id().equals(id);
  }

  private long nowMillis() {
    return store.revisions.timeMillis();
  }
}
