package io.flotilla.etcd.store;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The steps of an import or a restore. Each may arrive twice or late. Until the last one, the store is closed. */
final class Loader {
  /** The TTL of a lease that had ended before it could be saved. */
  private static final long ENDED_TTL_SECONDS = 1;

  private final KeySpace space;
  private Import current = Import.NONE;

  Loader(KeySpace space) {
    this.space = space;
  }

  Import current() {
    return current;
  }

  void restore(Import stored) {
    current = stored;
  }

  /** Returns the reason if the step is refused. */
  Optional<String> apply(EtcdCommand.ImportStep step) {
    boolean isOfCurrent = step.attempt() == current.attempt();
    return switch (step) {
      case EtcdCommand.BeginImport begin when !isOfCurrent -> begin(begin);
      case EtcdCommand.GiveUpImport _ -> giveUp(isOfCurrent);
      case EtcdCommand.ImportStep _ when !isOfCurrent || current.phase() == Import.Phase.NONE ->
          Optional.of("this import has been given up, or another one has begun");
      case EtcdCommand.LoadPage page when current.isLoading() -> load(page);
      case EtcdCommand.FinishImport finish when current.isLoading() -> finish(finish);
      case EtcdCommand.ImportStep _ -> Optional.empty();
    };
  }

  /** It takes a revision, so a late copy of an earlier beginning no longer fits. */
  private Optional<String> begin(EtcdCommand.BeginImport begin) {
    if (!current.isLoading() && (space.usage().keys() > 0 || space.leases.count() > 0)) {
      return Optional.of("it has %d keys and %d leases, but must have none"
          .formatted(space.usage().keys(), space.leases.count()));
    }
    if (begin.revision() != space.revision()) {
      return Optional.of("it has changed since revision " + begin.revision());
    }
    space.clear();
    space.jumpTo(space.revision() + 1);
    current = new Import(begin.attempt(), begin.source(), Import.Phase.LOADING, 0, new byte[0], 0);
    return Optional.empty();
  }

  private Optional<String> load(EtcdCommand.LoadPage page) {
    if (page.after() + page.items().size() <= current.loaded()) {
      return Optional.empty();
    }
    if (page.after() != current.loaded()) {
      return Optional.of("the page follows item %d, but the store has %d".formatted(page.after(), current.loaded()));
    }
    Optional<String> problem = problemIn(page.items());
    if (problem.isEmpty()) {
      page.items().forEach(this::load);
    }
    return problem;
  }

  private Optional<String> problemIn(List<Saved> items) {
    Import state = current;
    for (Saved saved : items) {
      boolean isInOrder = saved instanceof Saved.SavedEntry entry
          ? Arrays.compareUnsigned(state.lastKey(), entry.key()) < 0 : state.lastKey().length == 0;
      if (saved.problem().isPresent() || !isInOrder || state.loaded() == Integer.MAX_VALUE) {
        return saved.problem()
            .or(() -> Optional.of("the leases must come first, and then at most 2 billion keys in ascending order"));
      }
      state = state.with(saved);
    }
    return Optional.empty();
  }

  /** Until the store opens, the deadline of a lease is the time that it has left. */
  private void load(Saved saved) {
    switch (saved) {
      case Saved.SavedLease(long id, long ttlSeconds, long remainingMillis) ->
          space.leases.put(new Lease(id, ttlSeconds, remainingMillis, 0, 0));
      case Saved.SavedEntry entry -> {
        if (entry.lease() != 0 && space.leases.find(entry.lease()).isEmpty()) {
          space.leases.put(new Lease(entry.lease(), ENDED_TTL_SECONDS, 0, 0, 0));
        }
        Version version = new Version(entry.createRevision(), entry.version(), entry.lease(), entry.value().length);
        space.load(new Entry(entry.key(), new Position(entry.modRevision(), (int) current.loaded()), version,
            entry.value()));
      }
    }
    current = current.with(saved);
  }

  private Optional<String> finish(EtcdCommand.FinishImport finish) {
    if (finish.items() != current.loaded()) {
      return Optional.of("the client has sent %d items, but the store has %d".formatted(finish.items(), current.loaded()));
    }
    space.leases.all().forEach(lease -> space.leases.put(lease.withDeadline(space.timeMillis() + lease.deadlineMillis())));
    space.jumpTo(Math.max(finish.revision(), Math.max(space.revision(), current.highestRevision()) + 1));
    current = current.withPhase(Import.Phase.FINISHED);
    return Optional.empty();
  }

  private Optional<String> giveUp(boolean isOfCurrent) {
    if (isOfCurrent && current.phase() == Import.Phase.FINISHED) {
      return Optional.of("this import has finished");
    }
    if (isOfCurrent && current.isLoading()) {
      space.clear();
      current = current.withPhase(Import.Phase.NONE);
    }
    return Optional.empty();
  }
}
