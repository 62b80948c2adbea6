package io.flotilla.files.round;

import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.Roster;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings this node's files in line with the namespace. One thread calls {@link #runOne}, so a chunk has one task at a time. */
public final class ChunkReconciler {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkReconciler.class);
  /** After this time a round ends, so that the next one finds tasks that have become more urgent. */
  private static final Duration LONGEST_ROUND = Duration.ofSeconds(30);
  private static final int PAUSES_AFTER_SETBACK = 10;
  /** The rest of such a chunk is in order, so a new try can only find that the lost pieces have ended. */
  private static final int PAUSES_AFTER_LOSS = 30;

  /** A task that has failed. It is not repeated in each round, because each try may copy the whole chunk. */
  private record Setback(long atNanos, List<Piece> unreadable, int pauses) {}

  private final FileNode node;
  private final OwnFiles files;
  private final Rebuilder rebuilder;
  private final Map<Long, Setback> setbacks = new ConcurrentSkipListMap<>();
  private final Survey survey;
  private final Map<Long, Task> tasks;
  private volatile long fileCount;
  private volatile long storedBytes;
  private volatile long endedNanos;

  public ChunkReconciler(FileNode node) {
    this.node = node;
    this.files = new OwnFiles(node);
    this.survey = new Survey(node, files);
    this.tasks = survey.tasks;
    this.rebuilder = new Rebuilder(node);
    this.endedNanos = node.threads().nanos();
  }

  public void runOne() throws IOException {
    survey.run();
    setbacks.keySet().retainAll(tasks.keySet());
    fileCount = files.count();
    storedBytes = files.storedBytes();
    long startNanos = node.threads().nanos();
    for (long id : byUrgency()) {
      if (isDue(id) && !node.threads().hasPassed(LONGEST_ROUND, startNanos)) {
        attempt(id);
      }
    }
    endedNanos = node.threads().nanos();
  }

  /** Tasks that have failed come last, in the order of their failures. Otherwise they could use up every round. */
  private List<Long> byUrgency() {
    return Stream.concat(
        tasks.keySet().stream().filter(id -> !setbacks.containsKey(id)).sorted(Comparator.comparing(tasks::get)),
        setbacks.keySet().stream().sorted(Comparator.comparingLong(id -> setbacks.get(id).atNanos - endedNanos))).toList();
  }

  private boolean isDue(long id) {
    Setback setback = setbacks.get(id);
    return setback == null || node.threads()
        .hasPassed(node.settings().roundPause().multipliedBy(setback.pauses), setback.atNanos);
  }

  /** Decides again, because earlier tasks may have taken long. */
  private void attempt(long id) {
    try {
      Optional<Chunk> chunk = node.namespace().chunk(id);
      Roster roster = node.presence().roster();
      Optional<Task> task = chunk.flatMap(latest -> Task.of(node.self(), latest, files.latestOf(latest), roster));
      if (task.isEmpty() || carryOut(task.get(), chunk.get(), roster)) {
        tasks.remove(id);
        setbacks.remove(id);
      }
    } catch (IOException failure) {
      LOG.warn("Cannot rebuild or delete chunk {}, and will try again: {}", id, failure.toString());
      setbacks.put(id, new Setback(node.threads().nanos(), List.of(), PAUSES_AFTER_SETBACK));
    }
  }

  /** Returns whether the task is done. */
  private boolean carryOut(Task task, Chunk chunk, Roster roster) throws IOException {
    return switch (task) {
      case DISCARD -> discard(chunk.id());
      case REPAIR, COMPACT -> {
        // The writer of an open chunk could add pieces that the new file would lack.
        Optional<Chunk> sealed = chunk.isOpen() ? node.namespace().seal(chunk.id()) : Optional.of(chunk);
        yield sealed.isEmpty() || rebuild(sealed.get()).unreadable().isEmpty();
      }
      case JOIN_SHORT, JOIN_FOR_DRAIN, JOIN -> {
        Rebuilder.Outcome copy = rebuild(chunk);
        yield copy.isPublished() && join(chunk, roster) && copy.unreadable().isEmpty();
      }
    };
  }

  /**
   * This node may have sent a {@code Join} before it crashed. If that arrived after the deletion, it would replace a good copy by
   * none. {@code Seal} raises the epoch, so that it fails.
   */
  private boolean discard(long id) throws IOException {
    boolean isMember = node.namespace().seal(id).filter(chunk -> chunk.chain().contains(node.self())).isPresent();
    if (!isMember) {
      files.delete(id);
    }
    return !isMember;
  }

  private boolean join(Chunk chunk, Roster roster) {
    NamespaceCommand join = new NamespaceCommand.Join(chunk.id(), chunk.epoch(), node.self(), Task.replacedIn(chunk, roster), roster.chainSize());
    return node.namespace().execute(join, NamespaceReply.ChunkState.class).chunk().stream().allMatch(after -> after.chain().contains(node.self()));
  }

  private Rebuilder.Outcome rebuild(Chunk chunk) throws IOException {
    Task.OwnFile file = files.of(chunk);
    // A full node may use its reserve for a moment, but only for a file that replaces one of at least the same size.
    if (node.disk().freeBytes() < chunk.liveBytes() || (file.storedBytes() < chunk.liveBytes() && node.local().isFull())) {
      throw new IOException("the disk is full");
    }
    List<Piece> unreadableBefore = setbacks.containsKey(chunk.id()) ? setbacks.get(chunk.id()).unreadable : List.of();
    Rebuilder.Outcome outcome = rebuilder.rebuild(chunk, file.exists(), unreadableBefore);
    if (outcome.isPublished()) {
      files.onRebuilt(chunk.id(), outcome.unreadable().isEmpty());
    }
    // If the chunk has changed, the pieces may have died or moved.
    if (!outcome.unreadable().isEmpty() && node.namespace().chunk(chunk.id()).equals(Optional.of(chunk))) {
      LOG.error("No reachable node has a good copy of {} pieces of chunk {}; its members are {}",
          outcome.unreadable().size(), chunk.id(), chunk.chain());
      setbacks.put(chunk.id(), new Setback(node.threads().nanos(), outcome.unreadable(),
          outcome.isPublished() ? PAUSES_AFTER_LOSS : PAUSES_AFTER_SETBACK));
    }
    return outcome;
  }

  /** Whether a read has failed in a chunk that no round has tried to rebuild since. Thread-safe. */
  public boolean hasUntriedSuspects() {
    return !setbacks.keySet().containsAll(node.local().suspects());
  }

  /** Thread-safe. */
  public NodeStatus.Repairs status() {
    List<Piece> unreadable = setbacks.values().stream().flatMap(setback -> setback.unreadable.stream()).toList();
    long pending = tasks.values().stream().filter(task -> task != Task.DISCARD).count();
    return new NodeStatus.Repairs(fileCount, storedBytes, pending, rebuilder.copiedBytes.sum(), rebuilder.damagedBlocks.sum(),
        unreadable.size(), unreadable.stream().limit(NodeStatus.MAX_LISTED_PIECES).toList(), node.threads().since(endedNanos));
  }
}
