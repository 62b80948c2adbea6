package io.flotilla.testkit;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reports the replies of a state machine, and the exceptions that its replica would only log. Like an embedded node, it
 * accepts a null reply, and a snapshot that closes its stream.
 */
final class ReportingMachine extends ForwardingMachine {
  private final PeerId peer;
  private final Outcomes outcomes;

  ReportingMachine(StateMachine machine, PeerId peer, Outcomes outcomes) {
    super(machine);
    this.peer = peer;
    this.outcomes = outcomes;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    byte[] reply = null;
    try {
      reply = reporting(() -> Objects.requireNonNullElse(super.apply(index, timeMillis, command), new byte[0]));
      return reply;
    } finally {
      outcomes.onApplied(peer, index, Optional.ofNullable(reply));
    }
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return reporting(() -> Objects.requireNonNull(super.query(query), "query() has returned null"));
  }

  @Override
  public SnapshotContent snapshot() {
    SnapshotContent content = Objects.requireNonNull(super.snapshot(), "snapshot() has returned null");
    return out -> out.write(reporting(() -> bytesOf(content)));
  }

  @Override
  public CommandCheck commandCheck() {
    CommandCheck check = super.commandCheck();
    return command -> reporting(() -> check.refusalOf(command));
  }

  private static byte[] bytesOf(SnapshotContent content) {
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      content.writeTo(bytes);
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private <T> T reporting(Supplier<T> call) {
    try {
      return call.get();
    } catch (RuntimeException | Error thrown) {
      outcomes.onThrown(peer, thrown);
      throw thrown;
    }
  }
}
