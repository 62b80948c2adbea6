package io.flotilla.zookeeper.tree;

import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CodecCheck;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.SlowWork;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The state machine of the tree's group. */
public final class TreeStateMachine implements StateMachine, SlowWork {
  /** How much of the latest changes a replica remembers. */
  public static final long HISTORY_BYTES = 16 << 20;

  /** Only entries save the group's time, so a restart of all nodes loses the time since the last one. */
  private static final long SAVE_TIME_MILLIS = 10_000;
  private static final int VIEW_HEAP_SHARE = 10;
  private static final int ANSWER_HEAP_SHARE = 32;
  private static final int LEVEL_THAT_LIMITS_ANSWERS = 3;
  /** Fewer writes take only a few seconds to replay. */
  private static final int SLOW_WRITES = 100_000;
  /** To replay a small write takes about as long as to restore this much of a tree. */
  private static final int BYTES_PER_WRITE = 1024;
  private static final byte[] SWEEP = TreeCommand.CODEC.encode(new TreeCommand.Sweep());

  /**
   * Only the simulation lowers these.
   *
   * @param sessionAnswerBytes for the large answers that all sessions keep. It is a part of the stored format, because old logs are replayed
   */
  public record Limits(long historyBytes, long sessionAnswerBytes) {
    public static final Limits USUAL = new Limits(HISTORY_BYTES, 8 << 20);

    public Limits withHistoryBytes(long bytes) {
      return new Limits(bytes, sessionAnswerBytes);
    }
  }

  private final Limits limits;
  private final long viewBytes;
  private final BackupView view;
  private final LargeAnswers largeAnswers = new LargeAnswers(Runtime.getRuntime().maxMemory() / ANSWER_HEAP_SHARE);
  private Tree tree = Tree.initial();
  private ChangeLog changes;
  private int level = Level.FIRST;
  /** At the latest snapshot. Not a part of the replicated state. */
  private long snapshotZxid;

  public TreeStateMachine(long historyBytes) {
    this(Limits.USUAL.withHistoryBytes(historyBytes));
  }

  public TreeStateMachine(Limits limits) {
    this(limits, Runtime.getRuntime().maxMemory() / VIEW_HEAP_SHARE);
  }

  /** {@code viewBytes} limits the old znodes that only a backup or a check still needs. */
  TreeStateMachine(Limits limits, long viewBytes) {
    this.limits = limits;
    this.viewBytes = viewBytes;
    view = new BackupView(viewBytes);
    changes = new ChangeLog(limits.historyBytes(), tree.zxid());
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] bytes) {
    try {
      TreeCommand command = TreeCommand.CODEC.decode(bytes, level);
      tree.setTime(timeMillis);
      changes.noteTreeSize(tree.znodes.sizeBytes(), timeMillis);
      byte[] reply = TreeReply.CODEC.encode(apply(index, command));
      changes.noteTreeSize(tree.znodes.sizeBytes(), timeMillis);
      changes.addAll(tree.commit(), timeMillis);
      return reply;
    } catch (MalformedException malformed) {
      UnknownEntryException.throwUnlessUnchecked(index, level, malformed.getMessage());
      return refusalOf(malformed);
    } finally {
      // After a commit there is nothing to take back. After an exception, the command must have no effect.
      tree.rollBack(0);
    }
  }

  private TreeReply apply(long index, TreeCommand command) {
    return switch (command) {
      case TreeCommand.Open open     -> new Lifecycle(tree).open(index, index, open);
      case TreeCommand.OpenAt at     -> new Lifecycle(tree).open(index, Math.max(index, at.wallMicros()), at.open());
      case TreeCommand.Attach attach -> new Lifecycle(tree).attach(index, attach);
      case TreeCommand.Renew renew   -> new Lifecycle(tree).renew(renew);
      case TreeCommand.Close close   -> new Lifecycle(tree).close(close);
      case TreeCommand.Sweep _       -> new Lifecycle(tree).sweep();
      case TreeCommand.RaiseZxid(long zxid) -> {
        new Lifecycle(tree).endSessionsAndRaise(zxid);
        yield summary();
      }
      case TreeCommand.Write write   -> write(write, OptionalInt.empty(), Optional.empty());
      case TreeCommand.WriteAndRead(var write, int maxReadBytes) -> write(write, OptionalInt.of(maxReadBytes), Optional.empty());
      case TreeCommand.WriteWithinQuotas within ->
          write(within.write(), within.maxReadBytes().map(OptionalInt::of).orElseGet(OptionalInt::empty), Optional.of(within));
      case TreeCommand.ImportStep step   -> new Imports(tree).apply(step, level);
      case TreeCommand.KeepView(long token)    -> view.keep(tree, token);
      case TreeCommand.ReleaseView(long token) -> view.release(token);
    };
  }

  private TreeReply write(TreeCommand.Write write, OptionalInt maxReadBytes, Optional<TreeCommand.WriteWithinQuotas> withinQuotas) {
    TreeReply reply = Writes.apply(tree, level, write, maxReadBytes, withinQuotas);
    if (level >= LEVEL_THAT_LIMITS_ANSWERS) {
      tree.forgetAnswersAbove(limits.sessionAnswerBytes());
    }
    return reply;
  }

  @Override
  public Optional<byte[]> query(byte[] bytes) {
    try {
      return answer(TreeQuery.CODEC.decode(bytes)).map(TreeReply.CODEC::encode);
    } catch (MalformedException malformed) {
      return Optional.of(refusalOf(malformed));
    }
  }

  private Optional<TreeReply> answer(TreeQuery query) {
    return switch (query) {
      case TreeQuery.Read(var run)              -> Optional.of(Reads.answer(tree, level, run));
      case TreeQuery.ReadPiece read             -> Optional.of(largeAnswers.read(tree, level, read));
      case TreeQuery.ChangesAfter(var position) -> changes.after(position, tree.zxid());
      case TreeQuery.Summarize _                -> Optional.of(summary());
      case TreeQuery.DescribeImport _           -> Optional.of(new Imports(tree).state());
      case TreeQuery.ReadView read              -> Optional.of(view.read(read));
      case TreeQuery.Describe(var path)         -> Optional.of(new Browsing(tree).describe(path));
      case TreeQuery.GetData(var path)          -> Optional.of(new Browsing(tree).data(path));
      case TreeQuery.ListChildren list          -> Optional.of(new Browsing(tree).children(list));
      case TreeQuery.ListOldestChildren list    -> Optional.of(new Browsing(tree).oldestChildren(list));
      case TreeQuery.ListSessions list          -> Optional.of(new Browsing(tree).sessions(list));
      case TreeQuery.ListEphemerals list        -> Optional.of(new Browsing(tree).ephemerals(list));
    };
  }

  private TreeReply summary() {
    return new TreeReply.Summary(tree.zxid(), tree.znodes.count(), tree.znodes.ephemeralCount(), tree.sessions.count(),
        tree.counters().expiredSessions(), sizeBytes());
  }

  @Override
  public boolean isSlowCommand(byte[] command) {
    return SlowRequests.isSlowCommand(tree, command);
  }

  @Override
  public boolean isSlowQuery(byte[] query) {
    return SlowRequests.isSlowQuery(tree, query);
  }

  @Override
  public boolean isReplaySlow() {
    return tree.zxid() - snapshotZxid >= Math.max(SLOW_WRITES, sizeBytes() / BYTES_PER_WRITE);
  }

  @Override
  public Optional<Alarm> alarm() {
    OptionalLong dueMillis = new Lifecycle(tree).dueMillis();
    return dueMillis.isEmpty() ? Optional.empty()
        : Optional.of(new Alarm(Math.min(dueMillis.getAsLong(), tree.timeMillis() + SAVE_TIME_MILLIS), SWEEP));
  }

  @Override
  public void offerForCheck(StateParts parts) {
    TreeSnapshot.offerForCheck(tree, parts, viewBytes);
  }

  @Override
  public SnapshotContent snapshot() {
    snapshotZxid = tree.zxid();
    return TreeSnapshot.contentOf(tree);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    view.clear();
    tree = Tree.initial(); // Otherwise the heap would hold two trees.
    tree = TreeSnapshot.read(content);
    snapshotZxid = tree.zxid();
    if (level >= Quotas.LEVEL) {
      var _ = tree.useQuotas();
    }
    changes = new ChangeLog(limits.historyBytes(), tree.zxid());
  }

  @Override
  public long sizeBytes() {
    long importedBytes = tree.imported.sizeBytes() * (tree.subtree.isPresent() ? StagedSubtree.MEMORY_FACTOR : 1);
    return tree.znodes.sizeBytes() + importedBytes + tree.sessions.sizeBytes();
  }

  @Override
  public void useLevel(int next) {
    if (level < Quotas.LEVEL && next >= Quotas.LEVEL) {
      tree.useQuotas().recountAll();
      var _ = tree.commit();
    }
    level = next;
  }

  @Override
  public CommandCheck commandCheck() {
    return new CodecCheck(TreeCommand.CODEC, level, TreeStateMachine::refusalOf);
  }

  private static byte[] refusalOf(MalformedException malformed) {
    return TreeReply.CODEC.encode(new TreeReply.Malformed(malformed.getMessage()));
  }
}
