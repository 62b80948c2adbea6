package io.flotilla.simulation.scenario.etcd;

import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.IndexCache;
import io.flotilla.raft.machine.Spilling;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** Keeps the cache of a replica complete, partial or shrinking. The few keys of a scenario would always fit into the node's room. */
final class LimitedCache implements Spilling, IndexCache {
  /** About three blocks. */
  private static final int PARTIAL_BYTES = 640;

  private enum Kind { COMPLETE, PARTIAL, SHRINKING }

  private final Spilling spilling;
  private final IndexCache cache;
  private final RandomGenerator random;
  private final Kind kind;
  private long limitBytes;

  LimitedCache(Spilling spilling, RandomGenerator random) {
    this.spilling = spilling;
    this.cache = (IndexCache) spilling;
    this.random = random;
    kind = Kind.values()[random.nextInt(Kind.values().length)];
    onCommand();
  }

  void onCommand() {
    limitBytes = switch (kind) {
      case COMPLETE -> Long.MAX_VALUE;
      case PARTIAL -> PARTIAL_BYTES;
      case SHRINKING -> random.nextInt(2 * PARTIAL_BYTES);
    };
  }

  @Override
  public long shrinkCacheTo(long roomBytes) {
    return cache.shrinkCacheTo(Math.min(roomBytes, limitBytes));
  }

  @Override
  public boolean wantsToGrowCache(long roomBytes) {
    return cache.wantsToGrowCache(Math.min(roomBytes, limitBytes));
  }

  @Override
  public boolean isCacheTooSmall(long roomBytes) {
    return cache.isCacheTooSmall(Math.min(roomBytes, limitBytes));
  }

  @Override
  public void growCache(long roomBytes) {
    cache.growCache(Math.min(roomBytes, limitBytes));
  }

  @Override
  public Usage usage() {
    return spilling.usage();
  }

  @Override
  public boolean answersFromMemory(byte[] query) {
    return spilling.answersFromMemory(query);
  }

  @Override
  public boolean appliesFromMemory(byte[] command) {
    return spilling.appliesFromMemory(command);
  }

  @Override
  public Spill freeze(RecordDatabases databases) {
    return spilling.freeze(databases);
  }

  @Override
  public void spillNow(RecordDatabases databases) throws IOException {
    spilling.spillNow(databases);
  }

  @Override
  public void restoreWith(SnapshotFiles files) {
    spilling.restoreWith(files);
  }

  @Override
  public void close() {
    spilling.close();
  }
}
