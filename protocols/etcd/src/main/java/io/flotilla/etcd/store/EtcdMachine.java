package io.flotilla.etcd.store;

import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.CodecCheck;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.IndexCache;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.UnknownEntryException;
import io.flotilla.raft.machine.layers.LayersSpilling;
import io.flotilla.raft.machine.meter.MeteredRange;
import io.flotilla.raft.machine.meter.Meters;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state machine of etcd's keys. Its commands are {@link EtcdCommand}s, its queries {@link EtcdQuery}s, and both get
 * {@link EtcdReply}s.
 */
public final class EtcdMachine implements StateMachine {
  /** Only entries save the group's time, so a restart of all nodes loses the time since the last one. */
  private static final long SAVE_TIME_MILLIS = 10_000;
  private static final int MAX_MEMBERS = 10_000;
  /** The markers of swept rows are small, so they alone would not cause the spill that frees the disk. */
  private static final long SWEPT_BYTES_FOR_A_SPILL = 64 << 20;
  private static final int CACHE_STEPS_PER_PAGE = 4;
  private static final Outcome CLOSED = new Outcome.Refused(Outcome.Reason.CLOSED);

  private final PageLimits limits;
  private final byte[] alarmCommand;
  private final LayersSpilling spilling = new RowsOnDisk();
  private MachineState state;
  private int level = Level.FIRST;
  /** Since the latest spill. Not a part of the replicated state. */
  private long sweptBytes;

  public EtcdMachine(PageLimits limits) {
    this.limits = limits;
    state = MachineState.empty(limits);
    alarmCommand = EtcdCommand.CODEC.encode(new EtcdCommand.Expire(limits.visits()));
  }

  public static MeteredRange meteredRangeOf(byte[] prefix) {
    return MeteredRange.of(Rows.index(KeySpan.ofPrefix(prefix)));
  }

  /** They are outdated after {@link #restore}. */
  public Meters meters() {
    return state.space().versions.meters;
  }

  // Commands

  @Override
  public byte[] apply(long index, long timeMillis, byte[] bytes) {
    EtcdCommand command;
    try {
      command = EtcdCommand.CODEC.decode(bytes, level);
    } catch (MalformedException malformed) {
      UnknownEntryException.throwUnlessUnchecked(index, level, malformed.getMessage());
      return refusalOf(malformed);
    }
    KeySpace space = state.space();
    space.setTime(timeMillis);
    Optional<String> refusal = Optional.empty();
    switch (command) {
      case EtcdCommand.Batch batch -> {
        return state.sessions().once(batch, timeMillis, () -> apply(batch));
      }
      case EtcdCommand.Expire(int maxChanges) -> expire(space, maxChanges);
      case EtcdCommand.HoldSweep(long id, long millis) ->
          space.use(space.compaction().holding(new Compaction.Hold(id, space.revision(), timeMillis + millis))
              .withoutHoldsEndedAt(timeMillis));
      case EtcdCommand.SweepNow _ -> space.use(space.compaction().hurried());
      case EtcdCommand.RaiseRevision(long revision) -> space.raiseTo(revision);
      case EtcdCommand.ChangeMeters(var change) -> meters().apply(change);
      case EtcdCommand.Announce(String node, String url) -> announce(node, url);
      case EtcdCommand.ImportStep step -> refusal = state.loader().apply(step);
    }
    return EtcdReply.CODEC.encode(refusal.<EtcdReply>map(EtcdReply.ImportRefused::new).orElseGet(this::describe));
  }

  private EtcdReply apply(EtcdCommand.Batch batch) {
    Writes writes = new Writes(state.space(), batch.bounds());
    List<Outcome> outcomes = new ArrayList<>();
    for (Write write : batch.writes()) {
      outcomes.add(isClosed() ? CLOSED : writes.apply(write));
    }
    return new EtcdReply.Outcomes(outcomes);
  }

  private void expire(KeySpace space, int maxChanges) {
    if (isClosed()) {
      return;
    }
    for (int work = 0; work < maxChanges;) {
      Optional<Lease> due = space.leases.nextToEnd().filter(lease -> lease.deadlineMillis() < space.timeMillis());
      if (due.isEmpty()) {
        break;
      }
      work += 1 + due.get().keys();
      space.endLease(due.get().id());
    }
    space.use(space.compaction().advancedTo(space.timeMillis()).withoutHoldsEndedAt(space.timeMillis()));
    sweptBytes += space.sweep(maxChanges);
    if (isFloorSweepDue()) {
      sweptBytes += space.sweepFloor(maxChanges, level);
    }
  }

  private boolean isFloorSweepDue() {
    return level >= FloorSweep.LEVEL && state.space().isFloorSweepDue();
  }

  private void announce(String node, String url) {
    state.members().remove(node);
    if (!url.isEmpty() && state.members().size() < MAX_MEMBERS) {
      state.members().put(node, url);
    }
  }

  private boolean isClosed() {
    return state.loader().current().isLoading();
  }

  @Override
  public Optional<Alarm> alarm() {
    KeySpace space = state.space();
    long dueMillis = Math.min(isFloorSweepDue() ? 0 : space.compaction().dueMillis(),
        space.leases.nextToEnd().map(Lease::deadlineMillis).orElse(Long.MAX_VALUE));
    return dueMillis == Long.MAX_VALUE || isClosed() ? Optional.empty()
        : Optional.of(new Alarm(Math.min(dueMillis, space.timeMillis() + SAVE_TIME_MILLIS), alarmCommand));
  }

  @Override
  public void useLevel(int next) {
    level = next;
  }

  @Override
  public CommandCheck commandCheck() {
    return new CodecCheck(EtcdCommand.CODEC, level, EtcdMachine::refusalOf);
  }

  private static byte[] refusalOf(MalformedException malformed) {
    return EtcdReply.CODEC.encode(new EtcdReply.Malformed(malformed.getMessage()));
  }

  // Queries

  @Override
  public Optional<byte[]> query(byte[] bytes) {
    try {
      return answer(EtcdQuery.CODEC.decode(bytes)).map(EtcdReply.CODEC::encode);
    } catch (MalformedException malformed) {
      return Optional.of(refusalOf(malformed));
    }
  }

  private Optional<EtcdReply> answer(EtcdQuery query) {
    KeySpace space = state.space();
    return switch (query) {
      case EtcdQuery.GetState _ -> Optional.of(describe());
      case EtcdQuery.GetMembers _ -> Optional.of(new EtcdReply.Members(space.revision(), state.members()));
      case EtcdQuery.GetMeters _ -> Optional.of(new EtcdReply.Metered(meters().readings()));
      case EtcdQuery _ when isClosed() -> Optional.of(CLOSED);
      case EtcdQuery.Scan scan -> ScanPage.answer(space, scan, limits);
      case EtcdQuery.EncodedScan scan -> ScanPage.answer(space, scan.plain(), limits).map(scan::replyOf);
      case EtcdQuery.ReadChanges changes -> ChangePage.answer(space, changes, limits);
      case EtcdQuery.Evaluate(var transaction, var bounds) -> Optional.of(transaction.mayChangeKeys()
          ? new EtcdReply.Malformed("a query must not change keys") : Execution.run(transaction, space, bounds));
      case EtcdQuery.ListLeases(long after) -> Optional.of(listLeases(space, after));
      case EtcdQuery.ListLeaseKeys(long lease, byte[] from) ->
          Optional.of(new EtcdReply.KeyPage(space.leases.keysOf(lease, from, limits.pageBytes())));
    };
  }

  private EtcdReply describe() {
    KeySpace space = state.space();
    long sweptBelow = space.compaction().swept().revision() - (isFloorSweepDue() ? 1 : 0);
    return new EtcdReply.State(space.revision(), space.compaction().floor(), sweptBelow,
        space.usage(), space.leases.count(), state.loader().current());
  }

  private EtcdReply listLeases(KeySpace space, long after) {
    return new EtcdReply.LeasePage(space.revision(), space.leases.after(after, limits.visits()).stream()
        .map(lease -> new Saved.SavedLease(lease.id(), lease.ttlSeconds(),
            Math.max(0, lease.deadlineMillis() - space.timeMillis()))).toList());
  }

  // Snapshots

  @Override
  public void offerForCheck(StateParts parts) {
    state.offerForCheck(parts);
  }

  @Override
  public SnapshotContent snapshot() {
    return state.snapshot();
  }

  /** {@inheritDoc} The old state is released first, so that two states are never in memory. */
  @Override
  public void restore(InputStream content) throws IOException {
    Optional<SnapshotFiles> ofContent = spilling.takeFiles();
    spilling.close();
    state = MachineState.empty(limits);
    state.read(content, ofContent);
  }

  @Override
  public long sizeBytes() {
    return state.space().rows.sizeBytes() + state.space().leases.sizeBytes() + state.sessions().sizeBytes();
  }

  @Override
  public Optional<Spilling> spilling() {
    return Optional.of(spilling);
  }

  private final class RowsOnDisk extends LayersSpilling implements IndexCache {
    RowsOnDisk() {
      super(() -> state.space().rows, () -> true);
    }

    @Override
    public Spilling.Usage usage() {
      Spilling.Usage rows = super.usage();
      return rows.isOnDisk() && sweptBytes >= SWEPT_BYTES_FOR_A_SPILL ? rows.needingSnapshot() : rows;
    }

    @Override
    public boolean answersFromMemory(byte[] query) {
      try {
        return switch (EtcdQuery.CODEC.decode(query)) {
          case EtcdQuery.GetState _, EtcdQuery.GetMembers _, EtcdQuery.GetMeters _ -> true;
          case EtcdQuery.Scan scan -> ScanPage.needsNoDisk(state.space(), scan);
          case EtcdQuery.EncodedScan encoded -> ScanPage.needsNoDisk(state.space(), encoded.scan());
          case EtcdQuery.ReadChanges changes -> ChangePage.needsNoDisk(state.space(), changes);
          case EtcdQuery.Evaluate _, EtcdQuery.ListLeases _, EtcdQuery.ListLeaseKeys _ -> false;
        };
      } catch (MalformedException _) {
        return false;
      }
    }

    @Override
    public boolean appliesFromMemory(byte[] command) {
      try {
        return EtcdCommand.CODEC.decode(command, level) instanceof EtcdCommand.Batch batch && needsNoDisk(batch);
      } catch (MalformedException _) {
        return false;
      }
    }

    private boolean needsNoDisk(EtcdCommand.Batch batch) {
      Writes writes = new Writes(state.space(), batch.bounds());
      for (Write write : batch.writes()) {
        if (!writes.needNoDiskFor(write)) {
          return false;
        }
      }
      return true;
    }

    @Override
    public long shrinkCacheTo(long roomBytes) {
      state.space().newest.shrinkTo(roomBytes);
      return state.space().newest.sizeBytes();
    }

    @Override
    public boolean wantsToGrowCache(long roomBytes) {
      return state.space().rows.isOnDisk() && state.space().newest.wanted(roomBytes).isPresent();
    }

    @Override
    public boolean isCacheTooSmall(long roomBytes) {
      return state.space().rows.isOnDisk() && state.space().newest.unknownOf(KeySpan.ALL).isPresent() && !wantsToGrowCache(roomBytes);
    }

    @Override
    public void growCache(long roomBytes) {
      state.space().versions.growCache(roomBytes, Math.ceilDiv(limits.visits(), CACHE_STEPS_PER_PAGE));
    }

    @Override
    public Spill freeze(RecordDatabases databases) {
      sweptBytes = 0;
      return super.freeze(databases);
    }
  }
}
