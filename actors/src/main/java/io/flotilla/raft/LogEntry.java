package io.flotilla.raft;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** One entry of the replicated log (§5.3). A payload must not be changed once it is in an entry. */
public sealed interface LogEntry {
  /** Position in the log, from 1, without gaps. */
  long index();

  /** The leader's term when it created the entry. */
  long term();

  /** The approximate size of the entry in memory, on the wire and on disk, in bytes. */
  int sizeBytes();

  /** The entry as a witness gets it. */
  default LogEntry withoutPayload() {
    return this instanceof Command(var index, var term, var timeMillis, _) ? new Command(index, term, timeMillis, new byte[0]) : this;
  }

  /**
   * A state machine command.
   *
   * @param timeMillis the group's elapsed time, never less than that of an earlier command
   * @param payload the client's bytes, which Raft does not interpret
   */
  record Command(long index, long term, long timeMillis, byte[] payload) implements LogEntry {
    @Override
    public int sizeBytes() {
      return payload.length + OVERHEAD_BYTES;
    }

    /** Compares the payload by content, so that an entry read from the wire or from disk equals the one that was sent. */
    @Override
    public boolean equals(Object other) {
      return other instanceof Command command && index == command.index && term == command.term
          && timeMillis == command.timeMillis && Arrays.equals(payload, command.payload);
    }

    @Override
    public int hashCode() {
      return Objects.hash(index, term, timeMillis, Arrays.hashCode(payload));
    }

    @Override
    public String toString() {
      return "Command[index=%d, term=%d, payload=%d bytes]".formatted(index, term, payload.length);
    }
  }

  /** The first entry of a new leader. It lets the leader commit the entries of its predecessors (§8). State machines never see it. */
  record NoOp(long index, long term) implements LogEntry {
    @Override
    public int sizeBytes() {
      return OVERHEAD_BYTES;
    }
  }

  /** A membership. It is in force as soon as the entry is in the log, committed or not (§6). */
  record Reconfiguration(long index, long term, Membership membership) implements LogEntry {
    @Override
    public int sizeBytes() {
      return OVERHEAD_BYTES * (1 + membership.members().size());
    }
  }

  /** The size of an entry's index, term, time and framing, and of the objects that hold it in memory. */
  int OVERHEAD_BYTES = 32;

  /** The sum of {@link #sizeBytes}. */
  static long sizeOf(List<LogEntry> entries) {
    long bytes = 0;
    for (LogEntry entry : entries) {
      bytes += entry.sizeBytes();
    }
    return bytes;
  }
}
