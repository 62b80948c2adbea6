package io.flotilla.kv.salvage;

import io.flotilla.kv.KvCommand;
import io.flotilla.persistence.SavedHistory;
import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.SnapshotHeader;
import io.flotilla.raft.machine.LeveledStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A group's state machine with its log. A replica has any beginning of that log. */
final class Journal {
  private static final PeerId SELF = PeerId.of("n1");
  private static final Membership ALONE = Membership.ofVoters(List.of(SELF));
  private static final Membership ONE_OF_THREE = Membership.ofVoters(List.of(SELF, PeerId.of("n2"), PeerId.of("n3")));

  /** A history in memory. */
  record Saved(Optional<StreamedSnapshot> snapshot, List<RaftLogEvent> events) implements SavedHistory {
    @Override
    public void forEachEvent(Consumer<Object> reader) {
      events.forEach(reader);
    }
  }

  record Bytes(byte[] bytes) implements StoredContent {
    @Override
    public long sizeBytes() {
      return bytes.length;
    }

    @Override
    public InputStream open(long offsetBytes) {
      return new ByteArrayInputStream(bytes, (int) offsetBytes, bytes.length);
    }
  }

  final GroupId id;
  private final StateMachine machine;
  private final List<LogEntry> log = new ArrayList<>();
  /** By the last index in them. */
  private final NavigableMap<Integer, Bytes> snapshots = new TreeMap<>();

  Journal(GroupId id, StateMachine machine) {
    this.id = id;
    this.machine = new LeveledStateMachine(machine);
    log.add(new LogEntry.NoOp(1, 1));
  }

  byte[] apply(byte[] command) {
    long index = log.size() + 1L;
    log.add(new LogEntry.Command(index, 1, index, command));
    return machine.apply(index, index, command);
  }

  byte[] apply(KvCommand command) {
    return apply(KvCommand.CODEC.encode(command));
  }

  byte[] query(byte[] query) {
    return machine.query(query).orElseThrow();
  }

  int length() {
    return log.size();
  }

  void takeSnapshot() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      machine.snapshot().writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    snapshots.put(log.size(), new Bytes(out.toByteArray()));
  }

  /** The only voter, with the whole log. */
  Replica majority() {
    return replica(log.size(), ALONE);
  }

  /** One of three voters, with this many entries. */
  Replica minority(int length) {
    return replica(length, ONE_OF_THREE);
  }

  private Replica replica(int length, Membership membership) {
    Optional<Map.Entry<Integer, Bytes>> latest = Optional.ofNullable(snapshots.floorEntry(length));
    List<RaftLogEvent> events =
        new ArrayList<>(latest.isEmpty() ? List.of(new RaftLogEvent.Bootstrapped(membership)) : List.of());
    for (LogEntry entry : log.subList(latest.map(Map.Entry::getKey).orElse(0), length)) {
      events.add(new RaftLogEvent.Appended(1, Optional.empty(), Math.max(0, entry.index() - 2), List.of(entry)));
    }
    Optional<StreamedSnapshot> snapshot = latest.map(saved -> new StreamedSnapshot(
        new SnapshotHeader(1, Optional.empty(), saved.getKey(), 1, membership, saved.getKey(), List.of()),
            saved.getValue()));
    return new Replica("n1", id, SELF, true, new Saved(snapshot, events));
  }
}
