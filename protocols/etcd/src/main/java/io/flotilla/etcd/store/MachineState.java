package io.flotilla.etcd.store;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.PartWriter;
import io.flotilla.raft.machine.SnapshotParts;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.meter.Readings;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Everything that the group replicates, and its snapshot. */
record MachineState(KeySpace space, Loader loader, Sessions sessions, SortedMap<String, String> members) {
  private static final RecordCodec<Part> PARTS = RecordCodec.of(Part.class);

  /** A snapshot has the rows, unless they are in its files, then the leases, and then the rest. */
  sealed interface Part permits RowPart, LeasePart, LastPart, FloorSweep, MetersPart {}

  record RowPart(byte[] key, byte[] row) implements Part {}

  record LeasePart(Lease lease) implements Part {}

  @Since(6)
  record MetersPart(Readings readings) implements Part {}

  record LastPart(boolean hasFiles, long revision, long timeMillis, Usage usage, Compaction compaction, Import latestImport,
      List<Sessions.Session> sessions, SortedMap<String, String> members) implements Part {}

  static MachineState empty(PageLimits limits) {
    KeySpace space = new KeySpace(limits);
    return new MachineState(space, new Loader(space), new Sessions(), new TreeMap<>());
  }

  SnapshotContent snapshot() {
    SnapshotParts<Part> parts = new SnapshotParts<>(PARTS);
    if (!space.rows.isOnDisk()) {
      parts.addAll(space.rows.allInMemory(), RowPart::new);
    }
    if (!space.floorSweep().equals(FloorSweep.NONE)) {
      parts.add(space.floorSweep());
    }
    space.versions.meters.ifUsed().map(MetersPart::new).ifPresent(parts::add);
    return parts.addAll(space.leases.view(), (_, lease) -> new LeasePart(lease))
        .endWith(lastPart(space.rows.isOnDisk()));
  }

  private LastPart lastPart(boolean hasFiles) {
    return new LastPart(hasFiles, space.revision(), space.timeMillis(), space.usage(),
        space.compaction(), loader.current(), sessions.all(), new TreeMap<>(members));
  }

  /** Each step of the sweep is a command, so all replicas also have the same old versions. */
  void offerForCheck(StateParts parts) {
    parts.add("counters and sessions", PartWriter.contentOf(List.<Part>of(space.floorSweep(), lastPart(false)), PARTS::encode));
    parts.add("leases", PartWriter.contentOf(space.leases.view(), lease -> PARTS.encode(new LeasePart(lease))));
    space.versions.meters.offerForCheck(parts);
    space.rows.offerForCheck(parts, "keys", Rows.ALL);
  }

  /** Fills an empty state. */
  void read(InputStream content, Optional<SnapshotFiles> files) throws IOException {
    SnapshotParts.Reader<Part> parts = new SnapshotParts.Reader<>(PARTS, content);
    while (true) {
      switch (parts.next()) {
        case RowPart(byte[] key, byte[] row) -> space.rows.put(key, row);
        case LeasePart(Lease lease) -> space.leases.put(lease);
        case FloorSweep floorSweep -> space.use(floorSweep);
        case MetersPart(var readings) -> space.versions.meters.restore(readings);
        case LastPart last -> {
          parts.verify("etcd's keys");
          read(last, files);
          return;
        }
      }
    }
  }

  private void read(LastPart last, Optional<SnapshotFiles> files) throws IOException {
    if (last.hasFiles()) {
      space.rows.open(files.orElseThrow(() -> new IOException("the snapshot of etcd's keys lacks its files")).open());
    }
    space.restore(last.revision(), last.usage());
    space.setTime(last.timeMillis());
    space.use(last.compaction());
    loader.restore(last.latestImport());
    last.sessions().forEach(sessions::add);
    members.putAll(last.members());
  }
}
