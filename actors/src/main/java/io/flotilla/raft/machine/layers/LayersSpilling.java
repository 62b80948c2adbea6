package io.flotilla.raft.machine.layers;

import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.Spilling;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The {@link Spilling} of a state machine whose records are all in one {@link LayeredRecords}. */
public class LayersSpilling implements Spilling {
  private final Supplier<LayeredRecords<?>> records;
  private final BooleanSupplier maySpill;
  private Optional<SnapshotFiles> files = Optional.empty();

  /** {@code records} gives the current ones, because a restore replaces them. */
  public LayersSpilling(Supplier<LayeredRecords<?>> records, BooleanSupplier maySpill) {
    this.records = records;
    this.maySpill = maySpill;
  }

  @Override
  public Spilling.Usage usage() {
    return records.get().usage(maySpill.getAsBoolean());
  }

  @Override
  public Spilling.Spill freeze(RecordDatabases databases) {
    return records.get().freeze(databases);
  }

  @Override
  public void spillNow(RecordDatabases databases) throws IOException {
    records.get().spillNow(databases);
  }

  @Override
  public void restoreWith(SnapshotFiles next) {
    files = Optional.of(next);
  }

  /** The files of the snapshot that is being restored. */
  public Optional<SnapshotFiles> takeFiles() {
    Optional<SnapshotFiles> taken = files;
    files = Optional.empty();
    return taken;
  }

  @Override
  public void close() {
    records.get().close();
  }
}
