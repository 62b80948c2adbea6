package io.flotilla.files.namespace;

import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.CodecCheck;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.UnknownEntryException;
import io.flotilla.raft.machine.layers.LayersSpilling;
import io.flotilla.raft.machine.meter.MeteredRange;
import io.flotilla.raft.machine.meter.Meters;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Supplier;

/** The state machine of the group {@code files_1}, without its sessions. */
public final class NamespaceMachine implements StateMachine {
  private static final int LEVEL_OF_NEEDS_UPGRADE = 3;
  /** The parts of an aborted upload have no readers, so they need no pin. */
  private static final byte[] EXPIRE = Proposal.CODEC.encode(new Proposal(0, 0, new NamespaceCommand.Expire()));

  private Namespace namespace = new Namespace();
  private int level = Level.FIRST;
  private final LayersSpilling spilling =
      new LayersSpilling(() -> namespace.store.records, () -> level >= Namespace.LEVEL_ON_DISK) {
        @Override
        public void close() {
          namespace.pins.closeViews();
          super.close();
        }
      };

  public static MeteredRange meteredRangeOf(String bucket) {
    return MeteredRange.of(BucketMeters.spanOf(bucket));
  }

  /** They are outdated after {@link #restore}. */
  public Meters meters() {
    return namespace.meters.meters;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] bytes) {
    try {
      Proposal proposal = Proposal.CODEC.decode(bytes, level);
      return replyOf(() -> namespace.apply(index, timeMillis, proposal, level));
    } catch (MalformedException malformed) {
      UnknownEntryException.throwUnlessUnchecked(index, level, malformed.getMessage());
      return refusalOf(malformed, level);
    }
  }

  @Override
  public Optional<byte[]> query(byte[] bytes) {
    try {
      NamespaceQuery query = NamespaceQuery.CODEC.decode(bytes);
      return Optional.of(replyOf(() -> namespace.answer(query)));
    } catch (MalformedException malformed) {
      return Optional.of(refusalOf(malformed, level));
    }
  }

  private byte[] replyOf(Supplier<NamespaceReply> step) {
    try {
      return NamespaceReply.CODEC.encode(step.get());
    } catch (StoreException refused) {
      return NamespaceReply.CODEC.encode(new NamespaceReply.Refused(refused.refusal(), refused.getMessage()));
    } finally {
      namespace.store.closeViews();
    }
  }

  /** A node of release 1.0.0 could not decode {@link Refusal#NEEDS_UPGRADE}. */
  private static byte[] refusalOf(MalformedException malformed, int level) {
    Refusal refusal = level >= LEVEL_OF_NEEDS_UPGRADE ? Refusal.NEEDS_UPGRADE : Refusal.UNAVAILABLE;
    return NamespaceReply.CODEC.encode(new NamespaceReply.Refused(refusal, "the table cannot read the request: " + malformed.getMessage()));
  }

  @Override
  public Optional<Alarm> alarm() {
    long timeMillis = namespace.nextDeadlineMillis();
    return timeMillis == Long.MAX_VALUE ? Optional.empty() : Optional.of(new Alarm(timeMillis, EXPIRE));
  }

  @Override
  public void offerForCheck(StateParts parts) {
    new CheckedParts(namespace).offer(parts);
  }

  @Override
  public SnapshotContent snapshot() {
    return TableSnapshot.contentOf(namespace);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    Optional<SnapshotFiles> files = spilling.takeFiles();
    spilling.close();
    namespace = new Namespace();
    TableSnapshot.read(content, files, namespace);
    namespace.store.closeViews();
  }

  /** Until it can spill, the namespace counts as release 1.0.0 does. Otherwise an upgrade could make it full. */
  @Override
  public long sizeBytes() {
    return level < Namespace.LEVEL_ON_DISK ? namespace.countedBytes() : namespace.sizeBytes();
  }

  @Override
  public Optional<Spilling> spilling() {
    return Optional.of(spilling);
  }

  @Override
  public void useLevel(int next) {
    level = next;
  }

  @Override
  public CommandCheck commandCheck() {
    int checkedLevel = level;
    return new CodecCheck(Proposal.CODEC, checkedLevel, malformed -> refusalOf(malformed, checkedLevel));
  }
}
