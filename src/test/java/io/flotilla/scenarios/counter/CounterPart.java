package io.flotilla.scenarios.counter;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.codec.RecordCodec;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The counter in a backup: one record with its value. */
record CounterPart(CounterService counter) implements BackupPart {
  /** Backups keep it, so it must never change. */
  record SavedCount(long value) {
    static final RecordCodec<SavedCount> CODEC = RecordCodec.of(SavedCount.class);
  }

  @Override
  public String name() {
    return "counter";
  }

  @Override
  public Set<String> groupIds() {
    return Set.of(CounterService.GROUP);
  }

  @Override
  public CompletionStage<Boolean> hasData() {
    return completedFuture(true);
  }

  @Override
  public CompletionStage<Pages> save(UUID id) {
    return state().thenApply(count -> {
      Iterator<List<byte[]>> pages = List.of(List.of(SavedCount.CODEC.encode(new SavedCount(count.value())))).iterator();
      return () -> completedFuture(pages.hasNext() ? pages.next() : List.of());
    });
  }

  @Override
  public CompletionStage<Loaded> load(Load load) {
    CompletionStage<?> sent = load.records().isEmpty() ? completedFuture(null)
        : counter.restore(load.backup(), PartRefusal.decode(SavedCount.CODEC, load.records().getFirst()).value());
    return sent.thenCompose(_ -> state()).thenApply(count -> {
      if (!count.isRestorable(load.backup())) {
        throw PartRefusal.lasting("the counter is in use");
      }
      boolean isDone = count.latestIds().contains(load.backup());
      if (load.isLast() && !isDone) {
        throw silence();
      }
      return new Loaded(isDone ? 1 : 0, isDone, List.of());
    });
  }

  private CompletionStage<CounterMachine.Count> state() {
    return counter.state().thenApply(state -> state.orElseThrow(CounterPart::silence));
  }

  private static PartRefusal silence() {
    return PartRefusal.temporary("the counter's group does not answer");
  }
}
