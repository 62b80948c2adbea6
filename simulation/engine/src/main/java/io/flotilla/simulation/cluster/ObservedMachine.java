package io.flotilla.simulation.cluster;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** A state machine that lets laws see its commands and queries. A subclass overrides the methods that it observes. */
public abstract class ObservedMachine implements StateMachine {
  private final StateMachine machine;

  protected ObservedMachine(StateMachine machine) {
    this.machine = machine;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    return machine.apply(index, timeMillis, command);
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return machine.query(query);
  }

  @Override
  public SnapshotContent snapshot() {
    return machine.snapshot();
  }

  @Override
  public void restore(InputStream content) throws IOException {
    machine.restore(content);
  }

  @Override
  public void offerForCheck(StateParts parts) {
    machine.offerForCheck(parts);
  }

  @Override
  public long sizeBytes() {
    return machine.sizeBytes();
  }

  @Override
  public Optional<Spilling> spilling() {
    return machine.spilling();
  }

  @Override
  public Optional<Alarm> alarm() {
    return machine.alarm();
  }

  @Override
  public void useLevel(int level) {
    machine.useLevel(level);
  }

  @Override
  public CommandCheck commandCheck() {
    return machine.commandCheck();
  }
}
