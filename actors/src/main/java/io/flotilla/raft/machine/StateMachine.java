package io.flotilla.raft.machine;

import io.flotilla.persistence.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * The state that a Raft group replicates, as a deterministic function of the commands in its log (Raft §2).
 *
 * <p>Calls come one at a time, but not always on the same thread: {@link #restore} runs on another one, and so do the {@link #apply} calls that
 * replay the journal. The result of {@link #snapshot} is used while further calls are made.
 */
public interface StateMachine {
  /**
   * Applies one committed command. The state must not change in any other way (Raft §2, §5.3). Called once per index, in ascending order. There
   * are gaps where the log holds no command.
   *
   * <p>Report a bad command in the reply, not by an exception. If this method throws one anyway, the client gets an error, and the replica
   * continues. So the exception must depend only on the state and the command, and the state must be as it was before. Otherwise the replicas
   * would differ from then on.
   *
   * @param timeMillis the group's elapsed time in milliseconds: how long it has had a leader. It is the same on every replica, and never less
   *     than for an earlier command. Use it to let data expire
   * @param command at most {@code flotilla.raft.max-command-size} bytes, as the client sent them, not yet validated
   * @return the reply, which must have the same bytes on every replica
   */
  byte[] apply(long index, long timeMillis, byte[] command);

  /**
   * Answers a read from the current state, and changes nothing.
   *
   * @param query as the client sent it, not yet validated. Report a bad query in the reply. If this method throws, only its client gets an error
   * @return empty means "not yet": the state does not have what the query waits for. The replica asks again when the state has changed
   */
  Optional<byte[]> query(byte[] query);

  /**
   * A consistent view of the current state. This call must be quick for a state of any size. The content is written later by another thread,
   * while further commands are applied.
   */
  SnapshotContent snapshot();

  /**
   * Replaces the whole state by the content of a snapshot.
   *
   * @param content its {@code available()} is positive until the end
   * @throws IOException if the content cannot be read. The replica then stops
   */
  void restore(InputStream content) throws IOException;

  /** The approximate size of the state in memory, in bytes. It limits how much the group accepts. */
  long sizeBytes();

  /**
   * A command that the leader proposes once the group's time has passed {@code timeMillis}. It may be applied more than once. If it changes
   * the state's size or the alarm's time, and leaves an overdue alarm, that one follows at once. A time of 0 or less marks work without
   * a deadline, which gets one step per heartbeat.
   */
  record Alarm(long timeMillis, byte[] command) {}

  /** The next alarm, if something in the state expires. This call must be quick. While there is one, the group's time runs. */
  default Optional<Alarm> alarm() {
    return Optional.empty();
  }

  /**
   * Sets the group's level, which is 1 before the first call. From now on, commands must have the effect that they have
   * in a program of this level. Called by {@link LeveledStateMachine}, at the same place in the log on every replica.
   */
  default void useLevel(int level) {}

  /**
   * Sets the group's version of an application's machine, which is 1 before the first call. From now on, commands must have
   * the effect that they have in this version, and snapshots its format. The version only rises, and may skip numbers.
   *
   * <p>Called at the same place in the log on every replica, so it may convert the state. Also called before
   * {@link #restore}, if the snapshot has a higher version. If it throws, the replica stops.
   */
  default void useMachineVersion(int version) {}

  /**
   * The check for new commands at the current level. The leader answers those that it refuses, and does not append them. So if {@link #apply}
   * cannot decode a command, it may throw an {@link UnknownEntryException}, which stops the replica. This call must be quick.
   */
  default CommandCheck commandCheck() {
    return CommandCheck.NONE;
  }

  /**
   * Offers the state to a consistency check, which hashes it on each replica at the same index. By default, nothing is
   * offered. If equal states give equal snapshots, {@code parts.add("state", snapshot())} is enough. A {@code HashMap}'s
   * order can differ between replicas, and a replica with other bytes is stopped. This call must be quick.
   */
  default void offerForCheck(StateParts parts) {}

  /**
   * For Flotilla's own services, which can keep their records on disk. Other state machines keep all their state in
   * memory.
   */
  default Optional<Spilling> spilling() {
    return Optional.empty();
  }
}
