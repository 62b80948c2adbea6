package io.flotilla.cluster.machines;

import io.flotilla.cluster.machines.MachineCommand.Alarmed;
import io.flotilla.cluster.machines.MachineCommand.ForgetSessions;
import io.flotilla.cluster.machines.MachineCommand.Guarded;
import io.flotilla.cluster.machines.MachineCommand.RaiseVersion;
import io.flotilla.cluster.machines.MachineCommand.Stamped;
import io.flotilla.cluster.machines.MachineCommand.Versioned;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application's state machine with sessions around it, so that a repeated command is applied only once.
 *
 * <p>A query is the byte 0, followed by the application's bytes. A snapshot is the {@link MachineHeader}, the length
 * of the sessions as four bytes, the sessions, and the application's snapshot.
 */
public final class SessionMachine implements StateMachine {
  static final int MAX_REPLY_BYTES = 1 << 20;
  /** The query for the group's version, whose answer is four bytes. */
  static final byte VERSION_QUERY = 1;

  private static final Logger LOG = LoggerFactory.getLogger(SessionMachine.class);
  private static final int MAX_EXCEPTION_CHARS = 1_000;
  private static final byte[] FORGET_SESSIONS = MachineCommand.CODEC.encode(new ForgetSessions());

  private final String name;
  private final long generation;
  private final StateMachine machine;
  private final MachineHost host;
  private MachineHeader header = MachineHeader.FIRST;
  private MachineSessions sessions = new MachineSessions();
  private int level;
  private boolean mayHaveData;

  public SessionMachine(String name, StateMachine machine) {
    this(name, machine, () -> { });
  }

  /** {@code onThrow} runs when a command has thrown an exception, which it may not have done on other replicas. */
  public SessionMachine(String name, StateMachine machine, Runnable onThrow) {
    this(name, 0, machine, new MachineHost(MachineService.FIRST_VERSION, onThrow, _ -> { }));
  }

  /** Refuses the commands that were sent to a group before this generation. */
  SessionMachine(String name, long generation, StateMachine machine, MachineHost host) {
    this.name = name;
    this.generation = generation;
    this.machine = machine;
    this.host = host;
  }

  static byte[] wrapQuery(byte[] query) {
    return ByteBuffer.allocate(1 + query.length).put((byte) 0).put(query).array();
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] bytes) {
    sessions.forgetExpired(timeMillis);
    try {
      return switch (MachineCommand.CODEC.decode(bytes)) {
        case Stamped stamped -> runOnce(index, timeMillis, stamped);
        case Guarded(_, var maxSessionBytes, var stamped) -> sessions.hasRoomFor(stamped.sessionId(), maxSessionBytes, level)
            ? runOnce(index, timeMillis, stamped) : MachineReply.CODEC.encode(new MachineReply.SessionsFull());
        case Alarmed(var command) -> MachineReply.CODEC.encode(run(index, timeMillis, command));
        case ForgetSessions _ -> new byte[0];
        case Versioned(_, var command) -> apply(index, timeMillis, command);
        case RaiseVersion raise -> {
          maybeRaiseTo(raise.version());
          yield new byte[0];
        }
      };
    } catch (MalformedException malformed) {
      UnknownEntryException.throwUnlessUnchecked(index, level, malformed.getMessage());
      return MachineReply.CODEC.encode(new MachineReply.Malformed());
    }
  }

  /** Old code must not continue. It could give later commands another effect than the other replicas do. */
  private void maybeRaiseTo(int next) {
    if (next > host.codeVersion()) {
      throw new UnknownEntryException(("the state machine %s is at version %d, but this program has only version %d; "
          + "start the program that the other nodes run").formatted(name, next, host.codeVersion()));
    }
    if (next > version()) {
      try {
        machine.useMachineVersion(next);
      } catch (Exception | AssertionError | StackOverflowError thrown) {
        throw new LocalError("the state machine %s threw %s at its change to version %d".formatted(name, thrown, next), thrown);
      }
      header = header.withVersion(next);
      host.onVersion().accept(next);
    }
  }

  int version() {
    return header.version();
  }

  int codeVersion() {
    return host.codeVersion();
  }

  private byte[] runOnce(long index, long timeMillis, Stamped stamped) {
    mayHaveData = true;
    return sessions.once(stamped, timeMillis, level, () -> run(index, timeMillis, stamped.command()));
  }

  /** The session keeps an exception like any reply. Otherwise a late copy could succeed after its sender saw the failure. */
  private MachineReply run(long index, long timeMillis, byte[] command) {
    try {
      return replyOf(machine.apply(index, timeMillis, command));
    } catch (UnknownEntryException unknown) {
      throw unknown;
    } catch (AssertionError | StackOverflowError local) {
      throw new LocalError("the state machine %s threw %s at index %d".formatted(name, local, index), local);
    } catch (Exception thrown) { // Other JVM languages also throw checked exceptions.
      LOG.warn("The state machine {} threw an exception at index {}", name, index, thrown);
      noteThrowAt(index);
      return replyOf(thrown);
    }
  }

  /** The snapshots of lower levels have no digest. So a replica that has started from one could not count their throws. */
  private void noteThrowAt(long index) {
    if (level >= MachineHeader.LEVEL) {
      header = header.withThrowAt(index);
      host.onThrow().run();
    }
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    if (query.length > 0 && query[0] == VERSION_QUERY) {
      return Optional.of(ByteBuffer.allocate(Integer.BYTES).putInt(version()).array());
    }
    try {
      return machine.query(Arrays.copyOfRange(query, 1, query.length)).map(SessionMachine::replyOf).map(MachineReply.CODEC::encode);
    } catch (Exception | AssertionError | StackOverflowError thrown) {
      LOG.warn("The state machine {} threw an exception at a query", name, thrown);
      return Optional.of(MachineReply.CODEC.encode(replyOf(thrown)));
    }
  }

  static MachineReply replyOf(byte[] returned) {
    byte[] bytes = returned == null ? new byte[0] : returned;
    return bytes.length > MAX_REPLY_BYTES ? new MachineReply.Oversized(bytes.length) : new MachineReply.Returned(bytes);
  }

  static MachineReply replyOf(Throwable thrown) {
    StringBuilder text = new StringBuilder();
    thrown.toString().codePoints().limit(MAX_EXCEPTION_CHARS).forEach(text::appendCodePoint);
    return new MachineReply.Threw(text.toString());
  }

  @Override
  public CommandCheck commandCheck() {
    return new MachineCheck(machine.commandCheck(), generation, level, version(), host.codeVersion());
  }

  @Override
  public SnapshotContent snapshot() {
    return snapshotWith(header, sessions.view());
  }

  /** It has no digest and no checksums, so a group of any level can restore version 1. */
  SnapshotContent snapshotForBackup() {
    return snapshotWith(header.withoutThrows(), sessions.view().withoutChecksums());
  }

  private SnapshotContent snapshotWith(MachineHeader frozen, MachineSessions.Saved saved) {
    SnapshotContent content = machine.snapshot();
    return out -> {
      frozen.writeTo(out);
      byte[] bytes = MachineSessions.Saved.CODEC.encode(saved);
      out.write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
      out.write(bytes);
      content.writeTo(new StayingOpen(out));
    };
  }

  @Override
  public void restore(InputStream content) throws IOException {
    restoreUpTo(Integer.MAX_VALUE, content);
  }

  /** For a new machine. It reads the backup at the backup's version, and then gets the group's, which must never fall. */
  void restoreBackup(InputStream content, int groupVersion) throws IOException {
    try {
      restoreUpTo(groupVersion, content);
      maybeRaiseTo(groupVersion);
    } catch (LocalError failure) { // Otherwise a backup that cannot be converted would stop all replicas, at each replay.
      if (failure.getCause() instanceof Exception thrown) {
        throw new IOException(failure.getMessage(), thrown);
      }
      throw failure;
    }
  }

  private void restoreUpTo(int maxVersion, InputStream content) throws IOException {
    PushbackInputStream start = new PushbackInputStream(content, Integer.BYTES);
    MachineHeader saved = MachineHeader.readFrom(start);
    if (saved.version() > maxVersion) {
      throw new IOException("the snapshot has version %d, and its group only %d".formatted(saved.version(), maxVersion));
    }
    maybeRaiseTo(saved.version());
    header = saved;
    int length = new DataInputStream(start).readInt();
    sessions = MachineSessions.of(MachineSessions.Saved.CODEC.decode(content.readNBytes(length)));
    machine.restore(content);
    mayHaveData = true;
  }

  /** Two versions of an application may write one state in different ways. So their parts get different names. */
  @Override
  public void offerForCheck(StateParts parts) {
    MachineHeader frozen = header;
    parts.add("exceptions", out -> new DataOutputStream(out).writeLong(frozen.thrownDigest()));
    parts.add("sessions", sessions.view()::writeStampsTo);
    if (MachineService.isOfApplication(GroupKinds.firstGroupOf(name))) {
      parts.add("version", out -> new DataOutputStream(out).writeInt(frozen.version()));
      parts.add("code-v" + host.codeVersion(), _ -> { });
      machine.offerForCheck(parts.within(MachineService.PARTS_OF_APPLICATION + "-v" + host.codeVersion()));
    } else {
      machine.offerForCheck(parts);
    }
  }

  /** Only for queries, because a replica that has started from a snapshot cannot know. */
  boolean mayHaveData() {
    return mayHaveData;
  }

  @Override
  public long sizeBytes() {
    return sessions.sizeBytes() + Math.max(0, machine.sizeBytes());
  }

  /** Sessions need an alarm, because a node that they have filled refuses all other commands. */
  @Override
  public Optional<Alarm> alarm() {
    long expiryMillis = sessions.nextExpiryMillis();
    return machine.alarm().filter(own -> own.timeMillis() <= expiryMillis)
        .map(own -> new Alarm(own.timeMillis(), MachineCommand.CODEC.encode(new Alarmed(own.command()))))
        .or(() -> expiryMillis == Long.MAX_VALUE ? Optional.empty() : Optional.of(new Alarm(expiryMillis, FORGET_SESSIONS)));
  }

  @Override
  public Optional<Spilling> spilling() {
    return machine.spilling();
  }

  @Override
  public void useLevel(int next) {
    level = next;
    machine.useLevel(next);
  }

  /**
   * Stops the replica after an error that depends on the JVM's options, or a failed change of version. If the replica
   * skipped the entry, it could differ from the others.
   */
  private static final class LocalError extends Error {
    private static final long serialVersionUID = 1L;

    LocalError(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** Many serializers close the stream that they write to. */
  private static final class StayingOpen extends FilterOutputStream {
    StayingOpen(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() {}
  }
}
