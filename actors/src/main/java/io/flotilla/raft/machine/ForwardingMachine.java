package io.flotilla.raft.machine;

import io.flotilla.persistence.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Passes each call on to another state machine. A subclass overrides the methods that it observes. */
public abstract class ForwardingMachine implements StateMachine {
  private final StateMachine machine;

  protected ForwardingMachine(StateMachine machine) {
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
  public void useMachineVersion(int version) {
    machine.useMachineVersion(version);
  }

  @Override
  public CommandCheck commandCheck() {
    return machine.commandCheck();
  }
}
