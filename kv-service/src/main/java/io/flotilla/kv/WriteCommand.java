package io.flotilla.kv;

/**
 * A write in the Raft log. It contains the configured limits, because nodes may be configured differently. If each replica used its own limits,
 * replicas could diverge. The time that sessions depend on is not in the command, but in its log entry.
 *
 * @param stamp identifies the write, so that a retry is recognised
 * @param firstOutstanding the session's lowest sequence number without a reply. Replies to earlier writes may be dropped (thesis §6.3). At most
 *     the stamp's own sequence number
 * @param bounds the limits configured at the client that sent the write
 */
public record WriteCommand(SessionStamp stamp, long firstOutstanding, Bounds bounds, KvRequest.Write write) implements KvCommand {
  /** The same stamp and limits, for a part of the write. */
  public WriteCommand with(KvRequest.Write part) {
    return new WriteCommand(stamp, firstOutstanding, bounds, part);
  }

  /**
   * The limits that the state machine uses when it applies the command.
   *
   * @param maxValueBytes limit of a value, including values that grow by appends
   * @param sessionTimeoutMillis a session without writes expires after this time, measured by the group's clock
   * @param maxSessionBytes limit of all sessions together
   * @param maxHistoryBytes limit of the changes that the group keeps for watchers
   */
  public record Bounds(long maxValueBytes, long sessionTimeoutMillis, long maxSessionBytes, long maxHistoryBytes) {
    public Bounds withHistory(long bytes) {
      return new Bounds(maxValueBytes, sessionTimeoutMillis, maxSessionBytes, bytes);
    }
  }
}
