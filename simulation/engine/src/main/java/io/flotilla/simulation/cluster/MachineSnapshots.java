package io.flotilla.simulation.cluster;

import io.flotilla.raft.machine.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Snapshots in memory, for laws that compare state machines. */
public final class MachineSnapshots {
  private MachineSnapshots() {}

  public static byte[] of(StateMachine machine) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      machine.snapshot().writeTo(bytes);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  /** Restores the target from a snapshot of the source. They may be the same machine. */
  public static void copy(StateMachine source, StateMachine target) {
    try {
      target.restore(new ByteArrayInputStream(of(source)));
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
