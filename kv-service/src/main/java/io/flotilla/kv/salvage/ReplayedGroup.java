package io.flotilla.kv.salvage;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOError;
import java.io.IOException;

/** The state machine of a service's group, at the end of a replica's log. Commands change only its memory. */
public final class ReplayedGroup implements AutoCloseable {
  /** Reads what it needs of the group. An exception lets the next best replica stand in. */
  public interface Reader<T> {
    T read(ReplayedGroup group) throws IOException;
  }

  private final Election election;
  private final StateMachine machine;
  private long index;
  private long timeMillis;

  private ReplayedGroup(Election election, StateMachine machine) {
    this.election = election;
    this.machine = machine;
  }

  /** Replays the winner's log into a new machine. */
  public static <T> T read(Election election, StateMachine machine, Reader<T> reader) throws IOException {
    try (ReplayedGroup group = new ReplayedGroup(election, machine)) {
      EntryLog end = election.winner().replay(machine, _ -> { });
      group.index = end.lastIndex();
      group.timeMillis = end.lastTimeMillis();
      return reader.read(group);
    } catch (IOError unreadable) {
      throw Replica.failureOf(unreadable);
    }
  }

  public Election election() {
    return election;
  }

  /** The group's time stands still. */
  public byte[] apply(byte[] command) {
    return machine.apply(++index, timeMillis, command);
  }

  public byte[] query(byte[] query) {
    return machine.query(query).orElseThrow();
  }

  @Override
  public void close() {
    machine.spilling().ifPresent(Spilling::close);
  }
}
