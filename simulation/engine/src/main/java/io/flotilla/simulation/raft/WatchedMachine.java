package io.flotilla.simulation.raft;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.SlowWork;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.world.Slowdown;
import io.flotilla.simulation.world.Slowdowns;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Wraps a state machine and computes a digest of everything that it applied and answered. The digest must be the same on every replica.
 * Snapshots contain the digest, so a replica that installed a snapshot is checked too.
 */
public final class WatchedMachine extends ForwardingMachine implements SlowWork {
  /** A snapshot has so many bytes before the content of the real machine. */
  public static final int HEADER_BYTES = 3 * Long.BYTES;

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
  /** {@link BoundedHeap} adds up all unapplied entries, so it is checked only at some indexes. */
  private static final int HEAP_STRIDE = 8;

  /** {@link SameHashes} reads the whole state. It is also checked at both ends of each snapshot. */
  private static final int HASH_STRIDE = 16;

  private final PeerId peer;
  private final GroupWatch watch;
  private final RaftGroupSettings settings;
  private final Slowdowns slowdowns;
  private long index;
  private long position;
  private long digest;

  public WatchedMachine(StateMachine machine, PeerId peer, GroupWatch watch, RaftGroupSettings settings,
      Slowdowns slowdowns) {
    super(machine);
    this.peer = peer;
    this.watch = watch;
    this.settings = settings;
    this.slowdowns = slowdowns;
    watch.onMachine(peer, 0, 0, 0);
    watch.hashes().onCreated(peer, this);
  }

  /** That of the latest command. */
  long index() {
    return index;
  }

  @Override
  public byte[] apply(long commandIndex, long timeMillis, byte[] command) {
    byte[] result = applied(commandIndex, timeMillis, command);
    index = commandIndex;
    position++;
    digest = mix(mix(mix(mix(digest, commandIndex), timeMillis), Arrays.hashCode(command)), Arrays.hashCode(result));
    watch.onApplied(peer, index, position, command, digest);
    if (index % HEAP_STRIDE == 0) {
      spilling().map(Spilling::usage).filter(Spilling.Usage::isOnDisk).ifPresent(records -> watch.onRecords(peer, index, records, settings));
    }
    if (index % HASH_STRIDE == 0) {
      watch.hashes().compare(peer, this);
    }
    return result;
  }

  /** The replica survives an exception, but it is a bug, so the run must fail. */
  private byte[] applied(long commandIndex, long timeMillis, byte[] command) {
    try {
      return super.apply(commandIndex, timeMillis, command);
    } catch (PlannedFailure planned) {
      throw planned;
    } catch (RuntimeException bug) {
      watch.onMachineFailed(peer, commandIndex, bug);
      throw bug;
    }
  }

  private static long mix(long value, long more) {
    return (Long.rotateLeft(value, 23) ^ more) * MULTIPLIER;
  }

  /** Only a blocking call can take virtual time. */
  @Override
  public boolean isSlowCommand(byte[] command) {
    return slowdowns.has(Slowdown.Part.APPLY);
  }

  @Override
  public boolean isSlowQuery(byte[] query) {
    return false;
  }

  @Override
  public SnapshotContent snapshot() {
    watch.hashes().compare(peer, this);
    SnapshotContent content = super.snapshot();
    long ofIndex = index;
    long ofPosition = position;
    long ofDigest = digest;
    return out -> {
      DataOutputStream header = new DataOutputStream(out);
      header.writeLong(ofIndex);
      header.writeLong(ofPosition);
      header.writeLong(ofDigest);
      header.flush();
      content.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream content) throws IOException {
    DataInputStream header = new DataInputStream(content);
    index = header.readLong();
    position = header.readLong();
    digest = header.readLong();
    super.restore(content);
    watch.onMachine(peer, index, position, digest);
    watch.hashes().compare(peer, this);
  }
}
